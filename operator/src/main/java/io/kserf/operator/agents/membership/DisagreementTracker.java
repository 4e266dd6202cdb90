package io.kserf.operator.agents.membership;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;

/**
 * Distinguishes disagreement between agents from changes that are still spreading: gossip reaches
 * one agent a moment before the others. Thread-safe.
 */
public final class DisagreementTracker {
  /** How long a change may take to reach every agent. */
  public static final Duration SPREAD_TIME = Duration.ofSeconds(3);

  private final Map<String, Instant> since = new HashMap<>(); // guarded by this

  /**
   * Returns the members that have been disputed for at least {@link #SPREAD_TIME}.
   *
   * @param disputed all members that are currently disputed
   */
  public synchronized SortedSet<String> lasting(Set<String> disputed, Instant now) {
    since.keySet().retainAll(disputed);
    disputed.forEach(member -> since.putIfAbsent(member, now));
    var lasting = new TreeMap<>(since);
    lasting.values().removeIf(start -> now.isBefore(start.plus(SPREAD_TIME)));
    return Collections.unmodifiableSortedSet(lasting.navigableKeySet());
  }
}
