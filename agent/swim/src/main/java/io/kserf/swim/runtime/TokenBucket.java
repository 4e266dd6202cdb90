package io.kserf.swim.runtime;

/**
 * A rate limiter that holds the budget for one second. While any budget remains, a caller may
 * overspend it, and the bucket then stays empty for longer.
 */
public final class TokenBucket {
  private static final long SECOND_NANOS = 1_000_000_000;

  private final int perSecond;

  /** The time at which the bucket is full again. */
  private long fullAtNanos;

  /**
   * @param perSecond the budget per second. A value of 0 allows nothing
   */
  public TokenBucket(int perSecond, long nowNanos) {
    this.perSecond = perSecond;
    this.fullAtNanos = nowNanos;
  }

  public boolean hasAny(long nowNanos) {
    return perSecond > 0 && fullAtNanos - nowNanos < SECOND_NANOS;
  }

  public void spend(int amount, long nowNanos) {
    long refillNanos = amount * SECOND_NANOS / perSecond;
    fullAtNanos = Math.max(fullAtNanos, nowNanos) + refillNanos;
  }
}
