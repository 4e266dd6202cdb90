package io.kserf.operator.healing;

import io.kserf.swim.runtime.Timers.ScheduledTask;
import java.time.Duration;

/** Schedules the reconciliations of one object, one at a time, as the SDK does. */
final class SimulatedQueue {
  private final SimulatedProcess process;
  private final Runnable reconciler;
  private ScheduledTask next;
  private boolean isBusy;
  private boolean isDirty;

  /**
   * @param reconciler calls {@link #finish} when it is done, unless the object needs no further run
   */
  SimulatedQueue(SimulatedProcess process, Runnable reconciler) {
    this.process = process;
    this.reconciler = reconciler;
    next = process.after(Duration.ZERO, this::run);
  }

  void trigger() {
    isDirty = true;
    if (!isBusy) {
      finish(Duration.ZERO);
    }
  }

  void finish(Duration pause) {
    isBusy = false;
    next.cancel();
    next = process.after(isDirty ? Duration.ZERO : pause, this::run);
  }

  private void run() {
    isDirty = false;
    isBusy = true;
    reconciler.run();
  }
}
