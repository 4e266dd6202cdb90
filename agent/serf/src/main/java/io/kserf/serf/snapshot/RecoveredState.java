package io.kserf.serf.snapshot;

import io.kserf.swim.Address;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.function.LongPredicate;

/**
 * The state of the previous run, as recovered from its snapshot.
 *
 * @param alive the members that were alive when the run ended, in recorded order. This may include
 *     the local member
 * @param clock the last recorded Lamport time of intents, or 0. {@code eventClock} and {@code
 *     queryClock} are the same for user events and queries
 * @param incarnation the highest incarnation that the previous run may have announced, or 0
 * @param size the number of bytes up to the end of the last complete line. Any further bytes come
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

  /** Returns the state of a member that has no snapshot yet. */
  public static RecoveredState nothing() {
    return new RecoveredState(new LinkedHashMap<>(), 0, 0, 0, 0, 0);
  }
}
