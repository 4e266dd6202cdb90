package io.kserf.operator.healing.kubernetes;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.kserf.api.v1alpha1.ObservedMember;
import io.kserf.api.v1alpha1.SerfHealingPolicyStatus;
import java.time.Duration;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The simulated API server's storage, which survives its process. */
final class ControlPlane {
  /** For constructors that need a client: the storage is read directly. */
  static final KubernetesClient UNUSED_CLIENT = new KubernetesClientBuilder().build();

  private final Map<String, Node> nodes = new HashMap<>();
  private final Map<String, Lease> leases = new HashMap<>();
  private final Map<String, Set<String>> steps = new HashMap<>();
  private long version;
  List<ObservedMember> members = List.of();
  SerfHealingPolicyStatus status = SerfHealingPolicyStatus.empty();

  void register(String node) {
    nodes.put(
        node,
        new NodeBuilder()
            .withNewMetadata()
            .withName(node)
            .endMetadata()
            .withNewSpec()
            .endSpec()
            .withNewStatus()
            .endStatus()
            .build());
    steps.put(node, new HashSet<>());
  }

  Node node(String name) {
    return nodes.get(name);
  }

  Lease lease(String node) {
    return leases.get(node);
  }

  List<Lease> leases() {
    return List.copyOf(leases.values());
  }

  /**
   * @param lasting the duration of the Lease
   * @param clock of the node
   */
  Lease renew(String node, Duration lasting, InstantSource clock) {
    var lease =
        new LeaseBuilder()
            .withNewMetadata()
            .withName(node)
            .withResourceVersion(Long.toString(++version))
            .endMetadata()
            .withNewSpec()
            .withLeaseDurationSeconds((int) lasting.toSeconds())
            .withRenewTime(ZonedDateTime.ofInstant(clock.instant(), ZoneOffset.UTC))
            .endSpec()
            .build();
    leases.put(node, lease);
    return lease;
  }

  /** The steps that were done to a node and not undone. */
  Set<String> steps(String node) {
    return steps.get(node);
  }
}
