package io.kserf.simulation;

import java.time.Duration;

/**
 * A host's uplink: it sends one packet after the other at a limited rate, and drops those that
 * would wait for too long.
 */
final class BandwidthLimit {
  private static final long NANOS_PER_SECOND = Duration.ofSeconds(1).toNanos();

  /** About what the buffers of a network card and a switch hold. */
  private static final long MAX_QUEUE_NANOS = Duration.ofMillis(250).toNanos();

  private long bytesPerSecond;
  private long freeAtNanos;

  /** Sets the limit from now on; 0 means none. */
  void setBytesPerSecond(long limit) {
    bytesPerSecond = limit;
  }

  /** Time until the packet has left the host, or -1 if the queue is full. */
  long queue(int bytes, long now) {
    if (bytesPerSecond == 0) {
      return 0;
    }
    long start = Math.max(now, freeAtNanos);
    if (start - now > MAX_QUEUE_NANOS) {
      return -1;
    }
    freeAtNanos = start + bytes * NANOS_PER_SECOND / bytesPerSecond;
    return freeAtNanos - now;
  }
}
