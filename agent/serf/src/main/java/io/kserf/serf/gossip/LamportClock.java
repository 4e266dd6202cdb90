package io.kserf.serf.gossip;

import io.kserf.serf.runtime.SerfContext;
import io.kserf.swim.MalformedMessageException;

/**
 * A logical clock that is ahead of every time it has witnessed. Only {@link #dropImplausible} sets
 * it back. See Leslie Lamport, "Time, Clocks, and the Ordering of Events in a Distributed System",
 * 1978.
 *
 * <p>Members use the time to distinguish new events from old ones. A forged message can carry the
 * highest possible time, after which no clock could advance and the cluster would drop all new
 * events. Therefore <b>a time is accepted only up to the number of microseconds since 1970</b>. A
 * cluster would need a constant million events per second to reach this limit, and a clock that a
 * forged message has pushed to the limit can still advance at that rate. The limit is absolute: if
 * it were relative to each member's clock, some members would reject times that others accept.
 */
public final class LamportClock {
  /** Serf counts the start of a member as an event, so that 0 can mean "never". */
  private long time = 1;

  /** Returns whether a cluster could have reached this time without forged messages. */
  public static boolean isPlausible(long time, SerfContext context) {
    return time >= 0 && time <= context.epochMicros();
  }

  /**
   * Validates a time from another member. Call this before using the time.
   *
   * @throws MalformedMessageException if no cluster could have reached the time
   */
  public static void requirePlausible(long time, SerfContext context) {
    if (!isPlausible(time, context)) {
      throw implausible(time);
    }
  }

  public static MalformedMessageException implausible(long time) {
    return new MalformedMessageException(
        "the Lamport time %d is too high for any cluster (check this host's clock; if it is correct, packets are being forged, so set an encryption key)"
            .formatted(time));
  }

  /** Returns the time for the next event. A caller that uses the time must {@link #witness} it. */
  public long time() {
    return time;
  }

  /** Advances the clock past a time that was seen. */
  public void witness(long seen) {
    time = Math.max(time, seen + 1);
  }

  /**
   * Sets the clock back if it is beyond the limit. While a host's wall clock is ahead, its member
   * accepts forged times that others reject. Without this reset, the others would keep rejecting
   * the member's messages after the wall clock is corrected.
   */
  public void dropImplausible(SerfContext context) {
    time = Math.min(time, context.epochMicros() + 1);
  }
}
