package io.kserf.cli.terminal;

import io.kserf.daemon.os.Signals;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Ctrl-C of this process. By default the JVM would exit with 130. Here the command is notified, and
 * {@code CliMain} ends the process with the command's exit code as soon as it has returned. Other
 * signals end the process as they end {@code serf}.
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
    Runtime.getRuntime().exit(INTERRUPTED); // Not halt: shutdown hooks must clean up.
  }
}
