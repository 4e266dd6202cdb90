package io.kserf.daemon.os;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.ValueLayout;
import sun.misc.Signal;
import sun.misc.SignalHandler;

/** Sets the signal handlers of this process. */
public final class Signals {
  private static final long SIG_DFL = 0;

  private Signals() {}

  /**
   * Handles a signal even if the process started with that signal ignored, as Serf does. Background
   * jobs in scripts ignore SIGINT, and {@code nohup} ignores SIGHUP.
   *
   * @param name the signal's name without the prefix, such as {@code INT}
   * @param action runs on a new thread for each signal
   */
  public static void handle(String name, Runnable action) {
    var signal = new Signal(name);
    SignalHandler handler = _ -> action.run();
    // Java sets no handler for an ignored SIGINT, SIGTERM or SIGHUP.
    if (Signal.handle(signal, handler) == SignalHandler.SIG_IGN) {
      restoreDefaultAction(signal);
      Signal.handle(signal, handler);
    }
  }

  private static void restoreDefaultAction(Signal signal) {
    var setAction =
        Libc.function(
            "signal",
            FunctionDescriptor.of(
                ValueLayout.JAVA_LONG, ValueLayout.JAVA_INT, ValueLayout.JAVA_LONG));
    try {
      long _ = (long) setAction.invokeExact(signal.getNumber(), SIG_DFL);
    } catch (Throwable e) {
      throw new IllegalStateException(e);
    }
  }
}
