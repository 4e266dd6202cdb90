package io.kserf.operator.agents;

import java.util.Collections;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The responses to a query so far.
 *
 * @param expected the alive members that matched when the query was sent, as the sending agent saw
 *     them
 * @param acked the members that have acknowledged the query
 * @param answered the members that have answered
 * @param answers the answers that were kept, by member
 * @param truncated whether some answers were dropped
 */
public record QueryProgress(
    State state,
    SortedSet<String> expected,
    SortedSet<String> acked,
    SortedSet<String> answered,
    SortedMap<String, byte[]> answers,
    boolean truncated) {

  public enum State {
    /** More answers may arrive. */
    RUNNING,
    /** No more answers will arrive. */
    OVER,
    /**
     * The connection to the agent was lost before the query finished, so later answers are lost
     * too.
     */
    LOST
  }

  public QueryProgress {
    expected = copy(expected);
    acked = copy(acked);
    answered = copy(answered);
    answers = Collections.unmodifiableSortedMap(new TreeMap<>(answers));
  }

  /** The expected members that have not acknowledged the query. */
  public SortedSet<String> unacknowledged() {
    return without(acked);
  }

  /** The expected members that have not answered. */
  public SortedSet<String> unanswered() {
    return without(answered);
  }

  private SortedSet<String> without(Set<String> responded) {
    var rest = new TreeSet<>(expected);
    rest.removeAll(responded);
    return rest;
  }

  private static SortedSet<String> copy(SortedSet<String> names) {
    return Collections.unmodifiableSortedSet(new TreeSet<>(names));
  }
}
