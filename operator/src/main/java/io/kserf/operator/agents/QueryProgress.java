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
 * @param expected the alive members that matched when it was sent, as the sending agent saw them
 * @param acked those that have acknowledged it
 * @param answered those that have answered
 * @param answers their answers, as far as they are kept
 * @param truncated whether some answers were not kept
 */
public record QueryProgress(
    State state,
    SortedSet<String> expected,
    SortedSet<String> acked,
    SortedSet<String> answered,
    SortedMap<String, byte[]> answers,
    boolean truncated) {

  /** How far a query has come. */
  public enum State {
    /** Answers may come. */
    RUNNING,
    /** No more answers will come. */
    OVER,
    /** The connection to the agent was lost before the end, and further answers with it. */
    LOST
  }

  public QueryProgress {
    expected = copy(expected);
    acked = copy(acked);
    answered = copy(answered);
    answers = Collections.unmodifiableSortedMap(new TreeMap<>(answers));
  }

  /** Those that were expected and have not acknowledged it. */
  public SortedSet<String> unacknowledged() {
    return without(acked);
  }

  /** Those that were expected and have not answered. */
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
