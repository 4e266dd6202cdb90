package io.kserf.swim.runtime;

/**
 * The instance's only source of time. The shell implements it with a real clock on an event loop,
 * or with virtual time. Tasks run on the instance's thread, and never inside the call that
 * schedules them.
 */
public interface Timers {
  /**
   * Returns monotonic time in nanoseconds from an arbitrary origin. The value is never negative.
   */
  long nowNanos();

  /**
   * Returns the wall clock time in microseconds since 1970. This clock can be wrong and can jump,
   * so it is used only for plausibility checks of incarnations and Lamport times.
   */
  long epochMicros();

  /** Runs {@code task} once after a non-negative delay, unless it is cancelled first. */
  ScheduledTask after(long delayNanos, Runnable task);

  /** A task that has been scheduled. */
  interface ScheduledTask {
    /** Cancels the task. Has no effect if the task has already run or been cancelled. */
    void cancel();
  }
}
