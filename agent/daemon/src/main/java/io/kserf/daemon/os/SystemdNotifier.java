package io.kserf.daemon.os;

import io.kserf.swim.Log;
import io.kserf.swim.Log.Level;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.foreign.ValueLayout;

/** Notifies systemd that the agent is ready, for units with {@code Type=notify}. */
public final class SystemdNotifier {
  private static final int KEEP_ENVIRONMENT = 0;

  private SystemdNotifier() {}

  /** Does nothing if systemd does not wait for this process. */
  @SuppressWarnings("restricted")
  public static void notifyReady(Log log) {
    if (System.getenv("NOTIFY_SOCKET") == null) {
      return;
    }
    try (Arena arena = Arena.ofConfined()) {
      SymbolLookup systemd = SymbolLookup.libraryLookup("libsystemd.so.0", arena);
      var notify =
          Linker.nativeLinker()
              .downcallHandle(
                  systemd.findOrThrow("sd_notify"),
                  FunctionDescriptor.of(
                      ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.ADDRESS));
      MemorySegment state = arena.allocateFrom("READY=1");
      int result = (int) notify.invokeExact(KEEP_ENVIRONMENT, state);
      if (result < 0) {
        throw new IllegalStateException("error " + -result);
      }
    } catch (Throwable e) {
      log.log(Level.WARN, () -> "agent: Failed to notify systemd that the agent is ready: " + e);
    }
  }
}
