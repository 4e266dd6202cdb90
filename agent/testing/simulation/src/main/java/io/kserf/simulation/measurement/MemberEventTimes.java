package io.kserf.simulation.measurement;

import io.kserf.serf.ClusterEvent;
import io.kserf.serf.ClusterEvent.Members.Kind;
import io.kserf.simulation.cluster.VirtualCluster;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;

/** Records when the members of a cluster report events about one member. */
public final class MemberEventTimes {
  /** For each kind of event, when each observer last reported it. */
  private final Map<Kind, Map<String, Long>> millis = new EnumMap<>(Kind.class);

  /** Starts recording. All times are relative to this call. */
  public MemberEventTimes(VirtualCluster cluster, String subject) {
    var clock = VirtualStopwatch.start(cluster);
    cluster.watch(
        (observer, event) -> {
          if (event instanceof ClusterEvent.Members(var kind, var members)
              && members.stream().anyMatch(member -> member.name().equals(subject))) {
            of(kind).put(observer.name(), clock.millis());
          }
        });
  }

  private Map<String, Long> of(Kind kind) {
    return millis.computeIfAbsent(kind, _ -> new HashMap<>());
  }

  /** How many members have reported such an event. */
  public int observers(Kind kind) {
    return of(kind).size();
  }

  /** When such an event was last reported; 0 if never. */
  public long lastMillis(Kind kind) {
    return of(kind).values().stream().max(Long::compare).orElse(0L);
  }
}
