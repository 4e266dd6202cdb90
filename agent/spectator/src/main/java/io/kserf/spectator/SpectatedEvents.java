package io.kserf.spectator;

import io.kserf.serf.ClusterEvent;
import io.kserf.serf.event.EventRing;
import io.kserf.serf.wire.PastEvents;
import io.kserf.serf.wire.PastEvents.PastEvent;
import io.kserf.serf.wire.PushPullState;
import io.kserf.swim.Address;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.NavigableMap;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds new user events in push/pull answers, and reports each once, in Lamport order.
 *
 * <p>Lamport times start again when a whole cluster restarts without snapshots. An answer then
 * contradicts the known history, but so does the answer of a member that lags, or that restarted on
 * its own and has not joined yet. The history is therefore replaced only if the answer lists most
 * members, and if either the same member was further ahead before or {@link
 * SpectatedCluster#PATIENCE} answers in a row contradict the history.
 */
final class SpectatedEvents {
  private static final int MAX_PEERS = 1024;

  private final Consumer<ClusterEvent> listener;
  private final NavigableMap<Long, List<ClusterEvent.User>> waiting = new TreeMap<>();
  private final SequencedMap<Address, Position> positions = new LinkedHashMap<>();
  private @Nullable Position furthest;
  private EventRing seen = new EventRing();
  private int contradictions;
  private int answersWaited;

  /** Events before this time are not reported. */
  private long firstTime;

  /** The time of the next event, unless an event is lost. */
  private long nextTime;

  /** How far a member has come: its event clock, and the time and hash of its newest event. */
  private record Position(long clock, long newestTime, int newestHash) {
    static Position of(PushPullState state) {
      return state.events().stream()
          .filter(past -> !past.events().isEmpty())
          .max(Comparator.comparingLong(PastEvents::lamportTime))
          .map(
              past ->
                  new Position(
                      state.eventTime(), past.lamportTime(), past.events().getFirst().hashCode()))
          .orElse(new Position(state.eventTime(), -1, 0));
    }

    boolean isContradictedBy(PushPullState state) {
      return state.eventTime() < clock
          || state.events().stream()
              .filter(past -> past.lamportTime() == newestTime)
              .anyMatch(
                  past ->
                      past.events().stream().noneMatch(event -> event.hashCode() == newestHash));
    }
  }

  SpectatedEvents(Consumer<ClusterEvent> listener) {
    this.listener = listener;
  }

  /** Returns whether further answers are needed to order events or to confirm a restart. */
  boolean isUncertain() {
    return !waiting.isEmpty() || contradictions > 0;
  }

  /**
   * @param listsMostMembers whether the peer lists more than half of the live members
   */
  void onAnswer(Address peer, PushPullState state, boolean listsMostMembers) {
    if (furthest == null) {
      firstTime = state.eventTime();
      nextTime = firstTime;
      accept(peer, state);
    } else if (!furthest.isContradictedBy(state)) {
      accept(peer, state);
    } else if (listsMostMembers
        && (hasGoneBack(peer, state) || ++contradictions >= SpectatedCluster.PATIENCE)) {
      restart(state);
      accept(peer, state);
    }
    report(++answersWaited > SpectatedCluster.PATIENCE);
  }

  private boolean hasGoneBack(Address peer, PushPullState state) {
    Position before = positions.get(peer);
    return before != null && before.isContradictedBy(state);
  }

  /** Replaces the known history. Events that both histories contain are not reported again. */
  private void restart(PushPullState state) {
    report(true);
    firstTime =
        state.events().stream().mapToLong(PastEvents::lamportTime).min().orElse(state.eventTime());
    nextTime = firstTime;
    state.events().forEach(this::collect);
    seen = new EventRing();
    for (PastEvents past : state.events()) {
      past.events()
          .forEach(event -> seen.remember(past.lamportTime(), event.name(), event.payload()));
    }
    positions.clear();
    nextTime = state.eventTime();
  }

  private void accept(Address peer, PushPullState state) {
    contradictions = 0;
    furthest = Position.of(state);
    positions.putLast(peer, furthest);
    if (positions.size() > MAX_PEERS) {
      positions.pollFirstEntry();
    }
    state.events().stream()
        .filter(past -> !seen.isForgotten(past.lamportTime()))
        .forEach(this::collect);
  }

  private void collect(PastEvents past) {
    long time = past.lamportTime();
    for (PastEvent event : past.events()) {
      if (seen.remember(time, event.name(), event.payload()) && time >= firstTime) {
        byte[] payload = SpectatedCluster.orEmpty(event.payload());
        waiting
            .computeIfAbsent(time, _ -> new ArrayList<>())
            .add(new ClusterEvent.User(time, event.name(), payload, false));
      }
    }
  }

  /**
   * Members gossip their newest events first, so an event waits for gaps before it to be filled.
   */
  private void report(boolean skipGaps) {
    while (!waiting.isEmpty() && (skipGaps || waiting.firstKey() <= nextTime)) {
      var earliest = waiting.pollFirstEntry();
      nextTime = Math.max(nextTime, earliest.getKey() + 1);
      earliest.getValue().forEach(listener);
    }
    if (waiting.isEmpty()) {
      answersWaited = 0;
    }
  }
}
