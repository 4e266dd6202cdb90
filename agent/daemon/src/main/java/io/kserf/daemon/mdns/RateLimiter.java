package io.kserf.daemon.mdns;

/** Allows a fixed number of operations per second. Not thread-safe. */
final class RateLimiter {
  private static final long SECOND_NANOS = 1_000_000_000;

  private final int perSecond;
  private long second = Long.MIN_VALUE;
  private int count;

  RateLimiter(int perSecond) {
    this.perSecond = perSecond;
  }

  /** Counts one operation; false if this second's limit is exceeded. */
  boolean tryAcquire(long nowNanos) {
    long now = nowNanos / SECOND_NANOS;
    if (now != second) {
      second = now;
      count = 0;
    }
    count++;
    return count <= perSecond;
  }
}
