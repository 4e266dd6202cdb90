package io.kserf.operator.common.agents;

import io.kserf.api.v1alpha1.members.ObservedFailureCause;
import io.kserf.api.v1alpha1.members.ObservedMemberStatus;
import java.util.Collection;
import java.util.List;

/**
 * Interprets what gossip reports about the machines that the operator itself depends on: the API
 * servers and the leading operator. These rules need neither a policy nor the API server. Pure.
 */
public final class LostMachines {
  private LostMachines() {}

  /** Returns the nodes whose machines at least one observer cannot reach. */
  public static List<String> suspected(Collection<String> nodes, List<AgentView> views) {

    return nodes.stream()
        .filter(
            node ->
                views.stream()
                    .flatMap(view -> view.of(node).stream())
                    .anyMatch(member -> member.isUnreachable() || hasFailedSilently(member)))
        .toList();
  }

  /** Whether all other observers report the member as failed, and none reaches its machine. */
  public static boolean isGone(String node, List<AgentView> views) {
    var observations =
        views.stream()
            .filter(view -> !view.agent().equals(node))
            .flatMap(view -> view.of(node).stream())
            .toList();
    return !observations.isEmpty()
        && observations.stream().allMatch(LostMachines::hasFailedSilently);
  }

  /** If only the agent has crashed or hangs, its kernel still answers. */
  private static boolean hasFailedSilently(MemberObservation member) {
    return member.status() == ObservedMemberStatus.FAILED
        && member.failureCause() != ObservedFailureCause.CRASHED
        && member.failureCause() != ObservedFailureCause.HUNG;
  }
}
