package io.kserf.swim.membership;

import io.kserf.swim.MalformedMessageException;
import io.kserf.swim.runtime.Timers;
import io.kserf.swim.table.Invariant;
import io.kserf.swim.table.Member;

/**
 * This member's own incarnation: a counter that only this member may raise, to overrule what others
 * claim about it (SWIM §4.2). Unsigned 32 bit; it never decreases.
 *
 * <p>A member starts at 1, and adds one with each change and each refutation. A forged message can
 * claim any number. If members accepted every claim, one message near 2^32 would leave no higher
 * number: its member could no longer refute, change its tags or leave. A limit relative to the
 * known incarnation would not help. Members know different ones, so some would reject the
 * refutation of a claim that others have accepted.
 *
 * <p>So all members use the same limit, which grows with time: <b>an incarnation is accepted up to
 * the number of seconds since 1970.</b> Honest members never reach it: they would have to change
 * every second for decades. A member that forged messages have raised to the limit can still add
 * one each second.
 */
public final class Incarnation {
  /** The limit grows by one in this time. */
  static final long RETRY_NANOS = 1_000_000_000;

  private static final long MICROS_PER_SECOND = 1_000_000;

  private final Timers timers;
  private long current;

  public Incarnation(Timers timers) {
    this.timers = timers;
  }

  /** The highest incarnation that is accepted now, for any member. */
  static long limit(Timers timers) {
    return Math.min(Member.MAX_INCARNATION, timers.epochMicros() / MICROS_PER_SECOND);
  }

  /** Whether a claim is within the limit. What is known stays valid if the clock is set back. */
  static boolean isPlausible(long claimed, Member known, Timers timers) {
    return claimed <= known.incarnation() || claimed <= limit(timers);
  }

  /**
   * @throws MalformedMessageException if the claim is above the limit
   */
  static void requirePlausible(long claimed, Member known, Timers timers) {
    if (!isPlausible(claimed, known, timers)) {
      throw new MalformedMessageException(
          "'%s' cannot be at incarnation %d: it was at %d (is this host's clock right? if so, packets are forged: set an encryption key)"
              .formatted(known.name(), claimed, known.incarnation()));
    }
  }

  /**
   * Continues above the incarnation of an earlier run, so that old messages about that run do not
   * count.
   *
   * @param last the highest incarnation that the earlier run may have announced, 0 for none
   */
  void resume(long last) {
    Invariant.check(current == 0, "an earlier run is resumed before the first announcement");
    current = Math.min(last, limit(timers) - 1);
  }

  long current() {
    return current;
  }

  /** Whether the limit allows an incarnation above both the claimed and the current one. */
  boolean canRaiseAbove(long claimed) {
    return Math.max(current, claimed) < limit(timers);
  }

  /** The incarnation of the next announcement; the first one of a member is 1. */
  long next() {
    return raiseAbove(current);
  }

  /**
   * Raises the incarnation above the claimed one and every one announced before, and returns it.
   */
  long raiseAbove(long claimed) {
    Invariant.check(canRaiseAbove(claimed), "the next incarnation is within the limit");
    current = Math.max(current, claimed) + 1;
    return current;
  }
}
