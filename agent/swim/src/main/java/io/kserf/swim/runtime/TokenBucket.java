package io.kserf.swim.runtime;

/**
 * Limits a rate. The bucket holds the budget of one second. While anything is left, a caller may
 * spend more than that; then the bucket stays empty for longer.
 */
public final class TokenBucket {
  private static final long SECOND_NANOS = 1_000_000_000;

  private final int perSecond;

  /** When the bucket would be full again. */
  private long fullAtNanos;

  /**
   * @param perSecond 0 for nothing at all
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
