package io.kserf.cli.doctor;

import io.kserf.daemon.os.Libc;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.Locale;
import java.util.Optional;

/**
 * Whether the Linux kernel's clock is synchronised, and its maximum error, according to {@code
 * adjtimex(2)}.
 */
record KernelClock(boolean isSynchronised, long maxErrorMicros) {
  private static final int STRUCT_BYTES = 208;
  private static final long MAX_ERROR_OFFSET = 24;
  private static final long STATUS_OFFSET = 40;
  private static final int STA_UNSYNC = 0x40;
  private static final int TIME_ERROR = 5;

  /** Returns nothing on other systems, or if a sandbox forbids the system call. */
  static Optional<KernelClock> read() {
    boolean isLinux = System.getProperty("os.name", "").toLowerCase(Locale.ROOT).equals("linux");
    if (!isLinux || ValueLayout.ADDRESS.byteSize() != Long.BYTES) {
      return Optional.empty();
    }
    try (Arena arena = Arena.ofConfined()) {
      var adjtimex =
          Libc.function(
              "adjtimex", FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.ADDRESS));
      // The first field selects the values to change, so a zeroed struct makes the call read-only.
      MemorySegment timex = arena.allocate(STRUCT_BYTES, Long.BYTES);
      int state = (int) adjtimex.invokeExact(timex);
      if (state < 0) {
        return Optional.empty();
      }
      int status = timex.get(ValueLayout.JAVA_INT, STATUS_OFFSET);
      return Optional.of(
          new KernelClock(
              state != TIME_ERROR && (status & STA_UNSYNC) == 0,
              timex.get(ValueLayout.JAVA_LONG, MAX_ERROR_OFFSET)));
    } catch (Throwable e) {
      return Optional.empty(); // Either libc lacks the function, or native access is denied.
    }
  }
}
