package io.kserf.playground;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.NodeConditionBuilder;
import io.fabric8.kubernetes.api.model.NodeStatus;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.kserf.playground.StandInOptions.StandInNode;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Registers one Node and keeps it Ready, like a kubelet. It renews the Lease every 10 s, rewrites
 * the status if Kubernetes has marked the node not ready, and registers the Node again if it was
 * deleted.
 */
final class NodeHeartbeat {
  private static final int LEASE_SECONDS = 40;
  private static final long LEASE_INTERVAL_NANOS = Duration.ofSeconds(10).toNanos();

  private static final Set<String> KUBELET_CONDITIONS =
      Set.of("Ready", "MemoryPressure", "DiskPressure", "PIDPressure");
  private static final Map<String, Quantity> RESOURCES =
      Map.of("cpu", new Quantity("8"), "memory", new Quantity("16Gi"), "pods", new Quantity("110"));

  private final KubernetesClient client;
  private final StandInNode node;
  private final BooleanSupplier isOn;
  private long nextBeatAt = System.nanoTime();

  /**
   * @param isOn whether the node is turned on
   */
  NodeHeartbeat(KubernetesClient client, StandInNode node, BooleanSupplier isOn) {
    this.client = client;
    this.node = node;
    this.isOn = isOn;
  }

  /** Creates or adopts the Node, and reports it as Ready. */
  void register() {
    writeNode();
    beat();
  }

  private void writeNode() {
    client.nodes().resource(describe()).forceConflicts().serverSideApply();
    writeStatus();
  }

  /** Renews the Lease when it is due, and immediately after the node is turned on again. */
  void beat() {
    long now = System.nanoTime();
    if (!isOn.getAsBoolean()) {
      nextBeatAt = now;
    } else if (now - nextBeatAt >= 0) {
      renewLease();
      var known = client.nodes().withName(node.name()).get();
      if (known == null) {
        // The Node was deleted, for example by Cluster API. This machine now acts as its
        // replacement.
        writeNode();
      } else if (!Readiness.isNodeReady(known)) {
        writeStatus();
      }
      nextBeatAt = now + LEASE_INTERVAL_NANOS;
    }
  }

  private void writeStatus() {
    client
        .nodes()
        .withName(node.name())
        .editStatus(known -> withStatus(known, describe().getStatus()));
  }

  /**
   * Returns the Node with a new kubelet status, keeping the conditions that other controllers own.
   */
  static Node withStatus(Node known, NodeStatus status) {
    return new NodeBuilder(known)
        .withNewStatusLike(status)
        .addAllToConditions(
            known.getStatus().getConditions().stream()
                .filter(condition -> !KUBELET_CONDITIONS.contains(condition.getType()))
                .toList())
        .endStatus()
        .build();
  }

  private void renewLease() {
    var lease =
        new LeaseBuilder()
            .withNewMetadata()
            .withName(node.name())
            .withNamespace("kube-node-lease")
            .endMetadata()
            .withNewSpec()
            .withHolderIdentity(node.name())
            .withLeaseDurationSeconds(LEASE_SECONDS)
            .withRenewTime(ZonedDateTime.now(ZoneOffset.UTC))
            .endSpec()
            .build();
    client.resource(lease).forceConflicts().serverSideApply();
  }

  private Node describe() {
    String now = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
    return new NodeBuilder()
        .withNewMetadata()
        .withName(node.name())
        .withLabels(
            Map.of(
                "kubernetes.io/os",
                "linux",
                "kubernetes.io/hostname",
                node.name(),
                "topology.kubernetes.io/zone",
                "zone-" + node.name().charAt(node.name().length() - 1)))
        .endMetadata()
        .withNewStatus()
        .addNewAddress(node.hostIp(), "InternalIP")
        .addNewAddress(node.name(), "Hostname")
        .withNewDaemonEndpoints()
        .withNewKubeletEndpoint(KubeletPort.PORT)
        .endDaemonEndpoints()
        .withCapacity(RESOURCES)
        .withAllocatable(RESOURCES)
        .addToConditions(
            new NodeConditionBuilder()
                .withType("Ready")
                .withStatus("True")
                .withReason("StandInReady")
                .withMessage("the playground's kubelet stand-in manages this node")
                .withLastHeartbeatTime(now)
                .withLastTransitionTime(now)
                .build())
        .withNewNodeInfo()
        .withArchitecture(System.getProperty("os.arch"))
        .withOperatingSystem("linux")
        .withKubeletVersion("v0.0.0-kserf-standin")
        .withContainerRuntimeVersion("process://local")
        .withOsImage("local processes")
        .withKernelVersion(System.getProperty("os.version"))
        .endNodeInfo()
        .endStatus()
        .build();
  }
}
