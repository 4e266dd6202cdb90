package io.kserf.daemon.log;

import io.kserf.daemon.os.Libc;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Calls libc's {@code syslog}, which reconnects after the syslog daemon restarts. A process can
 * have only one instance. Not thread-safe.
 */
final class LibcSyslog implements Syslog {
  /** Where HashiCorp's agent looks for a daemon. */
  private static final List<Path> SOCKETS =
      List.of(Path.of("/dev/log"), Path.of("/var/run/syslog"), Path.of("/var/run/log"));

  private static final int LOG_PID = 1;
  private static final int LOG_NDELAY = 8;

  /** {@code syslog} is variadic after its first two parameters, the priority and the format. */
  private static final int FIXED_PARAMETERS = 2;

  private final MethodHandle syslog;
  private final MemorySegment format = Arena.global().allocateFrom("%s");

  private LibcSyslog(MethodHandle syslog) {
    this.syslog = syslog;
  }

  /**
   * @param tag the prefix of each line
   * @throws IOException with Serf's message if this machine has no syslog daemon
   */
  static LibcSyslog open(String tag, Facility facility) throws IOException {
    if (SOCKETS.stream().noneMatch(LibcSyslog::isSocket)) {
      throw new IOException(
          "Unix syslog delivery error (no syslog daemon listens at /dev/log: start one, or omit -syslog)");
    }
    MethodHandle openlog =
        Libc.function(
            "openlog",
            FunctionDescriptor.ofVoid(
                ValueLayout.ADDRESS, ValueLayout.JAVA_INT, ValueLayout.JAVA_INT));
    MethodHandle syslog =
        Libc.function(
            "syslog",
            FunctionDescriptor.ofVoid(
                ValueLayout.JAVA_INT, ValueLayout.ADDRESS, ValueLayout.ADDRESS),
            Linker.Option.firstVariadicArg(FIXED_PARAMETERS));
    // libc keeps the pointer to the tag as long as the process lives.
    MemorySegment lastingTag = Arena.global().allocateFrom(tag);
    try {
      openlog.invokeExact(lastingTag, LOG_PID | LOG_NDELAY, facility.bits());
    } catch (Throwable e) {
      throw new IOException("openlog failed: " + e, e);
    }
    return new LibcSyslog(syslog);
  }

  private static boolean isSocket(Path path) {
    return Files.exists(path) && !Files.isDirectory(path) && !Files.isRegularFile(path);
  }

  @Override
  public void write(int severity, String text) {
    try (Arena arena = Arena.ofConfined()) {
      // A NUL character would truncate the C string.
      MemorySegment line = arena.allocateFrom(text.replace('\0', '?'));
      syslog.invokeExact(severity, format, line);
    } catch (Throwable e) {
      throw new IllegalStateException("syslog failed", e);
    }
  }
}
