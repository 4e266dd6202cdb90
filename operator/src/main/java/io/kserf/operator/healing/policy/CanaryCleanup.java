package io.kserf.operator.healing.policy;

import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.operator.kubernetes.BackgroundValue;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Deletes the canaries that a policy has left behind when its clusterRef moved to another
 * namespace. Each operator cleans up the namespaces that it watches, even if it no longer manages
 * the policy, because the policy's new operator may have no permissions there. Thread-safe.
 */
final class CanaryCleanup {
  /** The cleanup is repeated, because a slow request may create a DaemonSet after the move. */
  private static final Duration INTERVAL = Duration.ofMinutes(5);

  private final KubernetesClient client;
  private final Set<String> namespaces;
  private final BackgroundValue<Integer> deletions;

  /**
   * @param namespaces the namespaces that the operator watches; all if empty
   */
  CanaryCleanup(
      KubernetesClient client,
      Set<String> namespaces,
      Clock clock,
      BackgroundValue.Listener listener) {
    this.client = client;
    this.namespaces = namespaces;
    deletions = new BackgroundValue<>(clock, listener);
  }

  /** Starts a cleanup in the background. Only the leader may call this, with all policies. */
  void startIfDue(List<SerfHealingPolicy> policies) {
    if (policies.isEmpty()) {
      return;
    }
    var clusters = policies.stream().map(policy -> policy.getSpec().clusterRef()).toList();
    deletions.get(clusters, () -> deleteLeftovers(policies), _ -> INTERVAL);
  }

  private int deleteLeftovers(List<SerfHealingPolicy> policies) {
    int deleted = 0;
    for (var set : listDaemonSets()) {
      if (policies.stream().anyMatch(policy -> isLeftoverOf(policy, set))) {
        client.resource(set).delete();
        deleted++;
      }
    }
    return deleted;
  }

  private static boolean isLeftoverOf(SerfHealingPolicy policy, DaemonSet set) {
    return set.hasOwnerReferenceFor(policy)
        && !set.getMetadata().getNamespace().equals(policy.getSpec().clusterRef().namespace());
  }

  private List<DaemonSet> listDaemonSets() {
    var sets = client.apps().daemonSets();
    var labels = Map.of(Canaries.NAME_LABEL, Canaries.NAME);
    if (namespaces.isEmpty()) {
      return sets.inAnyNamespace().withLabels(labels).list().getItems();
    }
    var found = new ArrayList<DaemonSet>();
    for (var namespace : namespaces) {
      found.addAll(sets.inNamespace(namespace).withLabels(labels).list().getItems());
    }
    return found;
  }
}
