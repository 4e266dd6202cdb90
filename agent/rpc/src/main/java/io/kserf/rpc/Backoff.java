package io.kserf.rpc;

import java.time.Duration;
import java.util.random.RandomGenerator;

/**
 * Exponential backoff with jitter. Each pause is a random time between half of the current step and
 * the whole step, so that clients that lost their connections together do not reconnect together.
 * Not thread-safe.
 */
public final class Backoff {
  private final Duration min;
  private final Duration max;
  private final RandomGenerator random;
  private Duration step;

  /**
   * @param min the first step; each later step is twice as long as the previous one
   * @param max the longest step
   */
  public Backoff(Duration min, Duration max, RandomGenerator random) {
    this.min = min;
    this.max = max;
    this.random = random;
    this.step = min;
  }

  /** Returns the upper bound of the next pause. */
  Duration step() {
    return step;
  }

  /** Goes back to the first step. */
  public void reset() {
    step = min;
  }

  /** Returns the next pause, and doubles the step. */
  public Duration next() {
    long nanos = step.toNanos();
    Duration doubled = step.multipliedBy(2);
    step = doubled.compareTo(max) < 0 ? doubled : max;
    return Duration.ofNanos(nanos - random.nextLong(nanos / 2 + 1));
  }
}
