package io.kserf.operator.healing;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseSpec;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.operator.cluster.workload.ClusterNode;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The API server's objects, which survive its process, and Kubernetes' node lifecycle controller.
 */
final class ControlPlane {
  private static final Duration NODE_MONITOR_PERIOD = Duration.ofSeconds(5);
  private static final Duration NODE_MONITOR_GRACE_PERIOD = Duration.ofSeconds(50);

  final SequencedMap<String, SerfHealing> healings = new LinkedHashMap<>();

  /** Is called when a Node or a SerfHealing has changed. */
  Runnable onChange = () -> {};

  Consumer<Lease> onLease = _ -> {};

  private final SimulatedCluster cluster;
  private final Map<SimulatedMachine, NodeObjects> objects = new HashMap<>();
  private long version;

  /** What the API server has about one Node. */
  static final class NodeObjects {
    final Pod replica = pod("ReplicaSet");
    final Pod database = pod("StatefulSet");

    /** The indexes of the steps that are done and not undone. */
    final Set<Integer> steps = new HashSet<>();

    Node node = new Node();
    Optional<Lease> lease = Optional.empty();
    private Instant lastHeartbeat = Instant.EPOCH;

    List<Pod> pods() {
      return List.of(replica, database);
    }
  }

  ControlPlane(SimulatedCluster cluster) {
    this.cluster = cluster;
    cluster.every(NODE_MONITOR_PERIOD, this::monitorNodes);
  }

  NodeObjects of(SimulatedMachine machine) {
    return objects.computeIfAbsent(machine, _ -> new NodeObjects());
  }

  List<Node> nodes() {
    return cluster.machines.values().stream().map(machine -> of(machine).node).toList();
  }

  List<Lease> leases(Predicate<String> names) {
    return cluster.machines.values().stream()
        .filter(machine -> names.test(machine.name))
        .flatMap(machine -> of(machine).lease.stream())
        .toList();
  }

  /** A kubelet renews its Lease, and corrects the status of its Node and pods. */
  Lease renew(SimulatedMachine machine) {
    var lease = new Lease();
    lease.setMetadata(new ObjectMeta());
    lease.getMetadata().setName(machine.name);
    lease.getMetadata().setResourceVersion(Long.toString(++version));
    lease.setSpec(new LeaseSpec());
    lease.getSpec().setLeaseDurationSeconds((int) cluster.leaseDuration.toSeconds());
    lease.getSpec().setRenewTime(cluster.now().plus(machine.clockError).atZone(ZoneOffset.UTC));
    of(machine).lease = Optional.of(lease);
    of(machine).lastHeartbeat = cluster.now();
    of(machine).pods().forEach(pod -> setReady(pod, true, ""));
    if (!ClusterNode.isReady(of(machine).node)) {
      setReady(machine, true);
    }
    cluster
        .apiServer
        .process()
        .push(SimulatedCluster.OPERATOR, Duration.ofMinutes(1), () -> onLease.accept(lease));
    return lease;
  }

  /** The controller starts again with the API server, and then grants a new grace period. */
  private void monitorNodes() {
    for (var machine : cluster.machines.values()) {
      if (!cluster.apiServer.isRunning()) {
        of(machine).lastHeartbeat = cluster.now();
      } else if (cluster.since(of(machine).lastHeartbeat).compareTo(NODE_MONITOR_GRACE_PERIOD) > 0
          && ClusterNode.isReady(of(machine).node)) {
        setReady(machine, false);
        of(machine).pods().forEach(pod -> setReady(pod, false, "NodeNotReady"));
      }
    }
  }

  void setReady(SimulatedMachine machine, boolean isReady) {
    of(machine).lastHeartbeat = cluster.now();
    of(machine).node =
        new NodeBuilder()
            .withNewMetadata()
            .withName(machine.name)
            .withUid(machine.uid)
            .withCreationTimestamp(machine.createdAt.truncatedTo(ChronoUnit.SECONDS).toString())
            .addToLabels("topology.kubernetes.io/zone", machine.zone)
            .endMetadata()
            .withNewSpec()
            .endSpec()
            .withNewStatus()
            .addNewAddress(machine.ip(), "InternalIP")
            .addNewCondition()
            .withType("Ready")
            .withStatus(isReady ? "True" : "Unknown")
            .endCondition()
            .endStatus()
            .build();
    onChange.run();
  }

  private static Pod pod(String ownerKind) {
    return new PodBuilder()
        .withNewMetadata()
        .withUid(ownerKind)
        .addNewOwnerReference()
        .withKind(ownerKind)
        .endOwnerReference()
        .endMetadata()
        .withNewSpec()
        .endSpec()
        .withNewStatus()
        .addNewCondition()
        .withType("Ready")
        .withStatus("True")
        .endCondition()
        .addNewCondition()
        .withType("ContainersReady")
        .withStatus("True")
        .endCondition()
        .endStatus()
        .build();
  }

  static void setReady(Pod pod, boolean isReady, String reason) {
    var condition = pod.getStatus().getConditions().getFirst();
    condition.setStatus(isReady ? "True" : "False");
    condition.setReason(isReady ? "" : reason);
  }

  static boolean isReady(Pod pod) {
    return pod.getStatus().getConditions().getFirst().getStatus().equals("True");
  }
}
