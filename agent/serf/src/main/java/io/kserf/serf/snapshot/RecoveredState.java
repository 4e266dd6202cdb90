package io.kserf.serf.snapshot;

import io.kserf.swim.Address;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.function.LongPredicate;

/**
 * The state of the last run, as recovered from its snapshot.
 *
 * @param alive the members that were alive when it ended, perhaps including this one, in the order
 *     recorded
 * @param clock the last Lamport time of members that was recorded, 0 for none; likewise {@code
 *     eventClock} and {@code queryClock}
 * @param incarnation the highest incarnation that the last run may have announced, 0 for none
 * @param size bytes from the start to the end of the last complete line: the bytes after it are
 *     from an incomplete write
 */
public record RecoveredState(
    SequencedMap<String, Address> alive,
    long clock,
    long eventClock,
    long queryClock,
    long incarnation,
    long size) {
  public RecoveredState {
    alive = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(alive));
  }

  RecoveredState withoutClocks(LongPredicate isImplausible) {
    return new RecoveredState(
        alive,
        isImplausible.test(clock) ? 0 : clock,
        isImplausible.test(eventClock) ? 0 : eventClock,
        isImplausible.test(queryClock) ? 0 : queryClock,
        incarnation,
        size);
  }

  /** The state of a member that has no snapshot yet. */
  public static RecoveredState nothing() {
    return new RecoveredState(new LinkedHashMap<>(), 0, 0, 0, 0, 0);
  }
}
