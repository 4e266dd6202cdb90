package io.kserf.operator.cluster.status;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Limits each object to one write per interval on average, and allows a burst after a pause.
 * Changes that occur before the next write are written together. Only recently written objects are
 * remembered. Thread-safe.
 */
final class WriteRateLimiter {
  private final long interval;
  private final long burst;
  private final LongSupplier nanoTime;

  /**
   * For each UID, when the next write would be due if all writes had been evenly spaced. Guarded by
   * this.
   */
  private final Map<String, Long> nextSlot = new HashMap<>();

  /**
   * @param burst the number of writes that may follow each other without delay, at least 1
   */
  WriteRateLimiter(Duration interval, int burst, LongSupplier nanoTime) {
    this.interval = interval.toNanos();
    this.burst = (burst - 1) * this.interval;
    this.nanoTime = nanoTime;
  }

  /** The time until the object may be written; zero if it may be written now. */
  synchronized Duration waitingTime(HasMetadata object) {
    long now = nanoTime.getAsLong();
    nextSlot.values().removeIf(until -> until - now <= 0);
    var until = nextSlot.get(object.getMetadata().getUid());
    return until == null ? Duration.ZERO : Duration.ofNanos(Math.max(0, until - now - burst));
  }

  synchronized void recordWrite(HasMetadata object) {
    long now = nanoTime.getAsLong();
    nextSlot.merge(
        object.getMetadata().getUid(),
        now + interval,
        (until, _) -> until - now <= 0 ? now + interval : until + interval);
  }
}
