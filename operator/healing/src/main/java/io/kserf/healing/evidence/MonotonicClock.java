package io.kserf.healing.evidence;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.function.LongSupplier;

/**
 * A clock for measuring ages. When the system clock is set, this clock adjusts gradually. Otherwise
 * all Leases could become overdue at once, or no failure would last long enough. Thread-safe.
 */
public final class MonotonicClock extends Clock {
  /** While the clock adjusts, it runs at most 1% too fast or too slow. */
  private static final int ADJUSTMENT_DIVISOR = 100;

  private final InstantSource systemClock;
  private final LongSupplier nanoTime;
  private Instant lastInstant; // guarded by this
  private long lastNanoTime; // guarded by this

  /**
   * @param systemClock the clock to follow
   * @param nanoTime a monotonic time source in nanoseconds
   */
  public MonotonicClock(InstantSource systemClock, LongSupplier nanoTime) {
    this.systemClock = systemClock;
    this.nanoTime = nanoTime;
    this.lastInstant = systemClock.instant();
    this.lastNanoTime = nanoTime.getAsLong();
  }

  @Override
  public synchronized Instant instant() {
    long previousNanoTime = lastNanoTime;
    lastNanoTime = nanoTime.getAsLong();
    var passed = Duration.ofNanos(lastNanoTime - previousNanoTime);
    var unadjusted = lastInstant.plus(passed);
    var difference = Duration.between(unadjusted, systemClock.instant());
    var maxAdjustment = passed.dividedBy(ADJUSTMENT_DIVISOR);
    lastInstant =
        unadjusted.plus(
            difference.abs().compareTo(maxAdjustment) <= 0
                ? difference
                : difference.isNegative() ? maxAdjustment.negated() : maxAdjustment);
    return lastInstant.truncatedTo(ChronoUnit.MILLIS);
  }

  @Override
  public ZoneId getZone() {
    return ZoneOffset.UTC;
  }

  @Override
  public Clock withZone(ZoneId zone) {
    return ((InstantSource) this::instant).withZone(zone);
  }
}
