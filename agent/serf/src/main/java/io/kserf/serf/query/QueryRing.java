package io.kserf.serf.query;

import io.kserf.serf.gossip.LamportWindow;
import java.util.HashSet;
import java.util.Set;

/** The queries of the most recent Lamport times, for detecting duplicates. */
final class QueryRing {
  /**
   * The maximum number of queries with one Lamport time. Even a large cluster stays far below it.
   */
  static final int MAX_IDS_PER_TIME = 16_384;

  /** The maximum total number of queries, which take a few megabytes. */
  static final int MAX_IDS = 65_536;

  private final LamportWindow<Set<Long>> window = new LamportWindow<>();
  private int ids;

  /** Returns whether this time has left the ring, so that duplicates can no longer be detected. */
  boolean isForgotten(long lamportTime) {
    return window.isForgotten(lamportTime);
  }

  /** Returns false if the query is a duplicate, or if too many queries have the same time. */
  boolean remember(long lamportTime, long id) {
    Set<Long> sameTime = window.at(lamportTime, () -> HashSet.newHashSet(1));
    if (sameTime.size() >= MAX_IDS_PER_TIME || !sameTime.add(id)) {
      return false;
    }
    ids++;
    while (window.isOverfull() || ids > MAX_IDS) {
      ids -= window.forgetOldest().size();
    }
    return true;
  }
}
