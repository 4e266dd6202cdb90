package io.kserf.swim.membership;

import io.kserf.swim.MalformedMessageException;
import io.kserf.swim.runtime.Timers;
import io.kserf.swim.table.Invariant;
import io.kserf.swim.table.Member;

/**
 * This member's incarnation: a counter that only this member may raise, to overrule the claims of
 * other members about it (SWIM §4.2). It is an unsigned 32-bit number that never decreases.
 *
 * <p>A member starts at 1 and adds 1 for each change and each refutation. A forged message can
 * claim any number. If members accepted every claim, one message near 2^32 would leave no higher
 * number, and the affected member could no longer refute, change its tags or leave. A limit
 * relative to the known incarnation would not help: members know different incarnations, so some
 * would reject the refutation of a claim that others had accepted.
 *
 * <p>All members therefore use the same limit, which grows with time: <b>an incarnation is accepted
 * up to the number of seconds since 1970.</b> Honest members never reach this limit, because they
 * would have to change every second for decades. A member that forged messages have pushed to the
 * limit can still raise its incarnation once per second.
 */
public final class Incarnation {
  /** The time in which the limit grows by 1. */
  static final long RETRY_NANOS = 1_000_000_000;

  private static final long MICROS_PER_SECOND = 1_000_000;

  private final Timers timers;
  private long current;

  public Incarnation(Timers timers) {
    this.timers = timers;
  }

  /** Returns the highest incarnation that is currently accepted for any member. */
  static long limit(Timers timers) {
    return Math.min(Member.MAX_INCARNATION, timers.epochMicros() / MICROS_PER_SECOND);
  }

  /**
   * Returns whether a claim is within the limit. A known incarnation stays valid even if the clock
   * is set back.
   */
  static boolean isPlausible(long claimed, Member known, Timers timers) {
    return claimed <= known.incarnation() || claimed <= limit(timers);
  }

  /**
   * @throws MalformedMessageException if the claim is above the limit
   */
  static void requirePlausible(long claimed, Member known, Timers timers) {
    if (!isPlausible(claimed, known, timers)) {
      throw new MalformedMessageException(
          "'%s' cannot be at incarnation %d: it was at %d (check this host's clock; if it is correct, packets are being forged, so set an encryption key)"
              .formatted(known.name(), claimed, known.incarnation()));
    }
  }

  /**
   * Continues above the incarnation of an earlier run, so that old messages about that run are
   * ignored.
   *
   * @param last the highest incarnation that the earlier run may have announced, or 0 if there was
   *     no earlier run
   */
  void resume(long last) {
    Invariant.check(current == 0, "an earlier run is resumed before the first announcement");
    current = Math.min(last, limit(timers) - 1);
  }

  long current() {
    return current;
  }

  /**
   * Returns whether the limit allows an incarnation above both the claimed and the current value.
   */
  boolean canRaiseAbove(long claimed) {
    return Math.max(current, claimed) < limit(timers);
  }

  /** Raises the incarnation for the next announcement and returns it. The first value is 1. */
  long next() {
    return raiseAbove(current);
  }

  /** Raises the incarnation above both the claimed and the current value, and returns it. */
  long raiseAbove(long claimed) {
    Invariant.check(canRaiseAbove(claimed), "the next incarnation is within the limit");
    current = Math.max(current, claimed) + 1;
    return current;
  }
}
