package io.kserf.simulation.cluster;

import io.kserf.serf.ClusterEvent;
import io.kserf.swim.wire.Message.NodeState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Checks that a member never lowers the incarnation that it has recorded for any member, unless it
 * forgot that member in between. Incarnations are read from push/pulls, which are expensive. Each
 * member is therefore inspected only every four seconds, and less often in large clusters.
 */
final class Incarnations implements Oracle {
  private static final String RULE = "incarnations only grow";
  private static final int ENTRIES_PER_SECOND = 500;

  private final VirtualCluster cluster;

  /** The last incarnation of each subject for each observer; 0 for none. */
  private final List<long[]> lastSeen = new ArrayList<>();

  private int nextMember;

  Incarnations(VirtualCluster cluster) {
    this.cluster = cluster;
  }

  @Override
  public void onBoot(int host) {
    while (lastSeen.size() <= host) {
      lastSeen.add(new long[0]);
    }
    lastSeen.set(host, new long[0]);
  }

  /** SWIM may have forgotten a member that returns, and then accepts any incarnation. */
  @Override
  public void onEvent(int observer, ClusterEvent event) {
    if (event instanceof ClusterEvent.Members members
        && members.kind() != ClusterEvent.Members.Kind.UPDATE
        && !members.kind().isReachability()) {
      long[] incarnations = lastSeen.get(observer);
      for (var member : members.members()) {
        int subject = cluster.views().numberOf(member.name());
        if (subject < incarnations.length) {
          incarnations[subject] = 0;
        }
      }
    }
  }

  @Override
  public void inspect() {
    int members = cluster.hosts().size();
    int inspected = Math.clamp(ENTRIES_PER_SECOND / members, 1, Math.ceilDiv(members, 4));
    for (int i = 0; i < inspected; i++) {
      nextMember = (nextMember + 1) % members;
      if (cluster.host(nextMember).isRunning()) {
        inspect(nextMember, cluster.process(nextMember).knownMembers());
      }
    }
  }

  /** Checks the members that the observer lists now against the previous inspection. */
  void inspect(int observer, List<NodeState> states) {
    long[] incarnations = Arrays.copyOf(lastSeen.get(observer), cluster.hosts().size());
    lastSeen.set(observer, incarnations);
    for (NodeState entry : states) {
      if (!cluster.views().contains(entry.name())) {
        continue; // Invented by an attacker.
      }
      int subject = cluster.views().numberOf(entry.name());
      if (entry.incarnation() < incarnations[subject]) {
        throw new OracleViolatedException(
            RULE,
            "n%d lowers the incarnation of n%d from %d to %d"
                .formatted(observer, subject, incarnations[subject], entry.incarnation()));
      }
      incarnations[subject] = entry.incarnation();
    }
  }
}
