package io.kserf.swim.runtime;

/**
 * The instance's only source of time. Implemented by the shell: a real clock on an event loop, or
 * virtual time. A task runs on the instance's thread, never inside the call that sets it.
 */
public interface Timers {
  /** Monotonic time in nanoseconds, from an arbitrary origin, never negative. */
  long nowNanos();

  /**
   * Microseconds since 1970 as the machine's clock has them. That clock may be wrong and may jump:
   * it is for plausibility only, see {@code Incarnation} and Serf's Lamport clocks.
   */
  long epochMicros();

  /**
   * Runs {@code task} once, {@code delayNanos} (at least 0) from now, unless the timer is cancelled
   * before.
   */
  ScheduledTask after(long delayNanos, Runnable task);

  /** A task that waits for its time. */
  interface ScheduledTask {
    /** Cancels the task. Has no effect if it has run or was cancelled before. */
    void cancel();
  }
}
