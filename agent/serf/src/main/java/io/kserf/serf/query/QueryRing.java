package io.kserf.serf.query;

import io.kserf.serf.gossip.LamportWindow;
import java.util.HashSet;
import java.util.Set;

/** The queries of the last Lamport times, which are not delivered again. */
final class QueryRing {
  /** The most queries of one Lamport time. A large cluster never sends that many at once. */
  static final int MAX_IDS_PER_TIME = 16_384;

  /** The most queries of all times together. They take some MB. */
  static final int MAX_IDS = 65_536;

  private final LamportWindow<Set<Long>> window = new LamportWindow<>();
  private int ids;

  /** Whether the queries of this time are forgotten, so that any may have been seen already. */
  boolean isForgotten(long lamportTime) {
    return window.isForgotten(lamportTime);
  }

  /** Returns false if the query was seen before, or there are too many of its time. */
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
