package io.kserf.operator.common.resources;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeAddress;
import io.fabric8.kubernetes.api.model.NodeSystemInfo;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Taint;
import io.kserf.api.v1alpha1.cluster.SerfClusterSpec;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The properties of a node that a SerfCluster needs.
 *
 * @param address the host IP of the node's pods: its first InternalIP, or else its first ExternalIP
 * @param ready false if the node's Ready condition is False or Unknown
 * @param runsPods false if the node has no capacity for pods, like a Fargate virtual node
 */
public record ClusterNode(
    String name,
    Optional<String> address,
    Map<String, String> labels,
    List<Taint> taints,
    boolean ready,
    boolean runsPods) {
  /** The taints that Kubernetes tolerates automatically for DaemonSet pods on the host network. */
  private static final Set<String> TOLERATED_TAINTS =
      Stream.of(
              "not-ready",
              "unreachable",
              "disk-pressure",
              "memory-pressure",
              "pid-pressure",
              "unschedulable",
              "network-unavailable")
          .map("node.kubernetes.io/"::concat)
          .collect(Collectors.toUnmodifiableSet());

  private static final List<String> CONTROL_PLANE_LABELS =
      List.of(
          "node-role.kubernetes.io/control-plane",
          "node-role.kubernetes.io/controlplane", // RKE
          "node-role.kubernetes.io/etcd",
          "node-role.kubernetes.io/master",
          "node.kubernetes.io/microk8s-controlplane");

  /** The cloud controller adds this taint to a Node whose machine is off. */
  public static final String SHUTDOWN_TAINT = "node.cloudprovider.kubernetes.io/shutdown";

  public static final String ZONE_LABEL = "topology.kubernetes.io/zone";

  /** Whether a node with these labels runs an API server, etcd or Kubernetes' controllers. */
  public static boolean isControlPlane(Map<String, String> labels) {
    return CONTROL_PLANE_LABELS.stream().anyMatch(labels::containsKey);
  }

  public static boolean isControlPlane(Node node) {
    return isControlPlane(node.getMetadata().getLabels());
  }

  /** The node's zone, or an empty string if it has none. */
  public String zone() {
    return labels.getOrDefault(ZONE_LABEL, "");
  }

  /** Returns the zone of a Node, or an empty string if it has none. */
  public static String zoneOf(Node node) {
    return node.getMetadata().getLabels().getOrDefault(ZONE_LABEL, "");
  }

  /** The nodes that run an agent, sorted by name. */
  public static List<ClusterNode> select(SerfClusterSpec spec, Collection<ClusterNode> nodes) {
    return nodes.stream()
        .filter(ClusterNode::runsPods)
        .filter(node -> spec.nodeSelector().matches(node.labels))
        .filter(node -> node.taints.stream().allMatch(taint -> isTolerated(spec, taint)))
        .sorted(Comparator.comparing(ClusterNode::name))
        .toList();
  }

  public static ClusterNode of(Node node) {
    var address =
        Stream.of("InternalIP", "ExternalIP")
            .flatMap(
                type ->
                    node.getStatus().getAddresses().stream()
                        .filter(candidate -> type.equals(candidate.getType())))
            .map(NodeAddress::getAddress)
            .findFirst();
    return new ClusterNode(
        node.getMetadata().getName(),
        address,
        Map.copyOf(node.getMetadata().getLabels()),
        List.copyOf(node.getSpec().getTaints()),
        isReady(node),
        !new Quantity("0").equals(node.getStatus().getAllocatable().get("pods")));
  }

  /** A node without the condition Ready counts as ready. */
  public static boolean isReady(Node node) {
    return node.getStatus().getConditions().stream()
        .filter(condition -> "Ready".equals(condition.getType()))
        .allMatch(condition -> "True".equals(condition.getStatus()));
  }

  /**
   * Whether Kubernetes has stopped hearing from the kubelet. A node that is still joining is only
   * not ready.
   */
  public static boolean isUnheardOf(Node node) {
    return node.getStatus().getConditions().stream()
        .anyMatch(
            condition ->
                "Ready".equals(condition.getType()) && "Unknown".equals(condition.getStatus()));
  }

  /** Returns the kernel's random ID of the current boot; empty if it is unknown. */
  public static String bootId(Node node) {
    return Optional.ofNullable(node.getStatus().getNodeInfo())
        .map(NodeSystemInfo::getBootID)
        .orElse("");
  }

  public static boolean isShutdownTaint(Taint taint) {
    return SHUTDOWN_TAINT.equals(taint.getKey()) && "NoSchedule".equals(taint.getEffect());
  }

  private static boolean isTolerated(SerfClusterSpec spec, Taint taint) {
    return TOLERATED_TAINTS.contains(taint.getKey())
        || TolerationMatcher.tolerates(
            spec.tolerations(), taint.getKey(), taint.getValue(), taint.getEffect());
  }
}
