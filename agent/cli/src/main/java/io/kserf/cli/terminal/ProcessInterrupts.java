package io.kserf.cli.terminal;

import io.kserf.daemon.os.Signals;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Handles Ctrl-C for this process. By default the JVM would exit with code 130. Instead, the
 * command is notified and has two seconds to return its own exit code. Other signals stop the
 * process, as they stop {@code serf}.
 */
public final class ProcessInterrupts implements Interrupts {
  private static final int INTERRUPTED = 130;
  private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(2);

  @Override
  public void onInterrupt(Runnable action) {
    Signals.handle("INT", () -> interrupt(action));
  }

  private static void interrupt(Runnable action) {
    action.run();
    long deadline = System.nanoTime() + TIMEOUT_NANOS;
    for (long left = TIMEOUT_NANOS; left > 0; left = deadline - System.nanoTime()) {
      LockSupport.parkNanos(left);
    }
    Runtime.getRuntime().exit(INTERRUPTED); // Unlike halt, exit runs the shutdown hooks.
  }
}
