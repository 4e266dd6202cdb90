package io.kserf.serf;

import io.kserf.swim.runtime.Timers;
import java.time.Duration;

/** A wait that ends once: by a call of {@link #complete()}, or by its timeout. */
final class WaitWithTimeout {
  private final Timers.ScheduledTask timeout;
  private final Runnable onComplete;
  private boolean isOver;

  WaitWithTimeout(SerfContext context, Duration timeout, Runnable onComplete, Runnable onTimeout) {
    this.onComplete = onComplete;
    this.timeout = context.after(timeout, () -> end(onTimeout));
  }

  /** Ends the wait successfully. Has no effect after the timeout. */
  void complete() {
    timeout.cancel();
    end(onComplete);
  }

  private void end(Runnable then) {
    if (!isOver) {
      isOver = true;
      then.run();
    }
  }
}
