package io.kserf.operator.healing;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.kserf.api.v1alpha1.common.NamespacedClusterRef;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicySpec;
import io.kserf.operator.apiserver.RequestTimeout;
import io.kserf.operator.healing.connections.ConnectionResets;
import io.kserf.operator.healing.diagnosis.AgentProbes;
import io.kserf.operator.healing.diagnosis.NodeExemption;
import io.kserf.operator.healing.diagnosis.NodeHealth;
import io.kserf.operator.healing.steps.DrainNotifier;
import io.kserf.operator.kubernetes.ResourceNames;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * The operator's in-memory state of one policy.
 *
 * @param writeProblems the status lines for which an Event has already been recorded
 */
record PolicyState(
    NamespacedClusterRef cluster,
    PolicyController controller,
    AgentProbes probes,
    PolicyChecks checks,
    FencePreflight fences,
    ConnectionResets resets,
    BackgroundValue<List<String>> drainedNodes,
    BackgroundValue<Boolean> cleanup,
    Set<String> writeProblems)
    implements AutoCloseable {
  /** Deletes healings in the background, so that a refusal or a delay holds up no diagnosis. */
  void deleteExpired(List<SerfHealing> expired, KubernetesClient client) {
    if (!expired.isEmpty()) {
      cleanup.get(
          "", () -> !client.resourceList(expired).delete().isEmpty(), _ -> Duration.ofSeconds(1));
    }
  }

  /**
   * Notifies the cluster of nodes that were cordoned or uncordoned, and returns the nodes that are
   * announced as drained.
   */
  List<String> announceDrains(
      SerfHealingPolicy policy, PolicyController.Result result, KubernetesClient client) {
    var known = PolicyStatusFactory.statusOf(policy).drainedNodes();
    var nodes = result.findings().nodes().stream().map(NodeHealth::node).toList();
    var drained =
        nodes.stream().filter(DrainNotifier::isDrained).map(ResourceNames::nameOf).toList();
    if (drained.equals(known)
        || policy.getSpec().mode() == SerfHealingPolicySpec.Mode.OBSERVE
        || NodeExemption.isPaused(policy)) {
      return known;
    }
    var notifier =
        new DrainNotifier(cluster, RequestTimeout.withTimeout(client, RequestTimeout.LONGEST));
    return drainedNodes
        .get(
            List.of(known, drained, policy.getMetadata().getResourceVersion()),
            () -> notifier.sendChanges(known, nodes),
            _ -> Duration.ofSeconds(1))
        .orElse(known);
  }

  /**
   * Passes the diagnoses to {@code traffic.resetConnections}. After the feature has been turned
   * off, this continues until its DaemonSet is deleted, which removes its condition from the
   * status.
   */
  void updateResets(SerfHealingPolicy policy, List<NodeHealth> selected, List<Node> all) {
    if (policy.getSpec().traffic().resetConnections().enabled()
        || PolicyStatusFactory.statusOf(policy)
            .condition(PolicyStatusFactory.CONNECTION_RESET_READY)
            .isPresent()) {
      resets.update(policy, selected, all, probes.reports());
    }
  }

  @Override
  public void close() {
    probes.close();
    fences.close();
    resets.close();
  }
}
