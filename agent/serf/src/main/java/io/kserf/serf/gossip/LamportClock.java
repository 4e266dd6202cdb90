package io.kserf.serf.gossip;

import io.kserf.serf.runtime.SerfContext;
import io.kserf.swim.MalformedMessageException;

/**
 * A logical clock. It is ahead of every time that it has witnessed, and only {@link
 * #dropImplausible} sets it back. Leslie Lamport, "Time, Clocks, and the Ordering of Events in a
 * Distributed System", 1978.
 *
 * <p>Members distinguish new events from old ones by their time. If a clock could not advance any
 * further, the cluster would drop all new events. A forged message can contain any time, even the
 * highest. Therefore <b>a time is accepted only up to the number of microseconds since 1970</b>: to
 * reach that without forged messages, a cluster would need a million events a second, all the time.
 * A clock that a forged message has advanced to this limit still has room for a million events each
 * second. The limit is the same for all members. If it were relative to each member's own clock,
 * some members would reject times that others have accepted.
 */
public final class LamportClock {
  /** Serf counts the start of a member as an event, so that 0 can mean "never". */
  private long time = 1;

  /** Whether a cluster can have reached this time without forged messages. */
  public static boolean isPlausible(long time, SerfContext context) {
    return time >= 0 && time <= context.epochMicros();
  }

  /**
   * Checks a time from another member. Call it before the time is used.
   *
   * @throws MalformedMessageException if no cluster can have reached this time
   */
  public static void requirePlausible(long time, SerfContext context) {
    if (!isPlausible(time, context)) {
      throw implausible(time);
    }
  }

  public static MalformedMessageException implausible(long time) {
    return new MalformedMessageException(
        "the Lamport time %d is too high for any cluster (is this host's clock right? if so, packets are forged: set an encryption key)"
            .formatted(time));
  }

  /** The time of the next event. A caller that uses it must {@link #witness} it. */
  public long time() {
    return time;
  }

  /** An event of this time was seen: the next events get a later one. */
  public void witness(long seen) {
    time = Math.max(time, seen + 1);
  }

  /**
   * If this clock is beyond the limit, sets it back to the time just after the limit. While a
   * host's clock is ahead, its member accepts forged times that others reject. After the host's
   * clock was corrected, the others would reject all messages of this member.
   */
  public void dropImplausible(SerfContext context) {
    time = Math.min(time, context.epochMicros() + 1);
  }
}
