package io.kserf.operator.cluster;

import io.kserf.api.v1alpha1.members.ObservedMember;
import io.kserf.operator.agents.membership.ClusterView;
import io.kserf.operator.cluster.members.MemberList;
import io.kserf.operator.cluster.members.NodeMetadata;
import io.kserf.operator.common.agents.AgentView;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** Computes the members that the operator writes into slices, for tests of other packages. */
public final class MemberSlices {
  private MemberSlices() {}

  /**
   * @param before the members as they were last written
   * @param zones the zones of the nodes, each of which has an agent
   */
  public static List<ObservedMember> next(
      Collection<ObservedMember> before,
      Collection<AgentView> views,
      Map<String, String> zones,
      Instant now) {
    var around = new NodeMetadata(zones.keySet(), zones);
    return MemberList.of(before)
        .merge(ClusterView.merge(views), around, now.truncatedTo(ChronoUnit.SECONDS))
        .members();
  }
}
