package io.kserf.operator.healing.diagnosis;

import io.fabric8.kubernetes.api.model.Node;
import io.kserf.api.v1alpha1.healing.Diagnosis;
import io.kserf.operator.kubernetes.Json;
import io.kserf.operator.kubernetes.watches.ClusterNode;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * A selected Node with its diagnosis.
 *
 * @param node the Node from the operator's watch
 * @param address the address of the node's member, or of the Node if it has no member
 * @param lastHeartbeat when the kubelet was last seen to renew its Lease; empty if it was not, or
 *     if the node is healthy
 * @param awaySince since when the node has shown no sign of life; empty if it shows one
 * @param upSince since when the member, the agent or the kubelet has been alive; empty if none is
 * @param isProbed whether a recent probe of the machine counts
 * @param isFlapping whether the machine has failed more than once recently
 * @param grayFailure the fault of a node that is alive, or of a path to it
 * @param degradationChangedAt since when the node has been degraded, or has been watched without
 *     being degraded
 * @param isProvenSound whether the node has shown since then that it works, or need not show it any
 *     longer
 */
@RecordBuilder
public record NodeHealth(
    Node node,
    String address,
    NodeSnapshot.MemberState member,
    NodeHealthEvaluator.Finding finding,
    Optional<Instant> lastHeartbeat,
    Optional<Instant> awaySince,
    Optional<Instant> upSince,
    boolean isProbed,
    boolean isFlapping,
    Optional<GrayFailure> grayFailure,
    Instant degradationChangedAt,
    boolean isProvenSound) {
  /** The type of the node condition that exists while a node is degraded. */
  public static final String DEGRADED_CONDITION = "SerfDegraded";

  /** The type of the node condition that is False once a node is diagnosed as down. */
  public static final String REACHABLE_CONDITION = "SerfReachable";

  public String name() {
    return node.getMetadata().getName();
  }

  public String uid() {
    return node.getMetadata().getUid();
  }

  /** Returns the node's zone, or an empty string if it has none. */
  public String zone() {
    return zoneOf(node);
  }

  static String zoneOf(Node node) {
    return node.getMetadata().getLabels().getOrDefault(ClusterNode.ZONE_LABEL, "");
  }

  public boolean isControlPlane() {
    return ClusterNode.isControlPlane(node.getMetadata().getLabels());
  }

  public Diagnosis diagnosis() {
    return finding.diagnosis();
  }

  /**
   * Whether the node counts towards the limits. A node whose agent alone has failed is healthy. A
   * new operator cannot tell that from a hung machine at first, so it relies on Kubernetes.
   */
  public boolean mayBeDown() {
    return switch (diagnosis()) {
      case HEALTHY, AGENT_DOWN ->
          member.isLost()
              ? !ClusterNode.isReady(node)
              : member == NodeSnapshot.MemberState.ABSENT && ClusterNode.isUnheardOf(node);
      case INSUFFICIENT_DATA -> member.isLost();
      case UNREACHABLE, UNCONFIRMED, REBOOTING, PARTITIONED, DEGRADED, NODE_DOWN -> true;
    };
  }

  /** Whether the node has shown no sign of life for at least this long. */
  public boolean isAwayFor(Duration duration, Instant now) {
    return awaySince.filter(since -> !now.isBefore(since.plus(duration))).isPresent();
  }

  /** Whether the node has been back for at least this long. */
  public boolean isUpFor(Duration duration, Instant now) {
    return upSince.filter(since -> !now.isBefore(since.plus(duration))).isPresent();
  }

  public boolean isUnhealthy() {
    return mayBeDown() || degradation().isPresent();
  }

  /** The gray failure, if it is the node's own. */
  public Optional<GrayFailure> degradation() {
    return grayFailure.filter(GrayFailure::degradesNode);
  }

  public boolean isKubeletHung() {
    return grayFailure.isPresent() && grayFailure.get().kind() == GrayFailure.Kind.KUBELET_HUNG;
  }

  /** See {@link GrayFailure#silentAddresses}. */
  public List<String> silentAddresses() {
    return grayFailure.map(GrayFailure::silentAddresses).orElse(List.of());
  }

  /** Whether this or an earlier operator has diagnosed the node as down, and not seen it since. */
  static boolean isReportedDown(Node node) {
    return node.getStatus().getConditions().stream()
        .anyMatch(it -> REACHABLE_CONDITION.equals(it.getType()) && "False".equals(it.getStatus()));
  }

  /** Whether this or an earlier operator has set the condition for a fault of the network. */
  boolean hasReportedNetworkFault() {
    return node.getStatus().getConditions().stream()
        .anyMatch(
            it ->
                DEGRADED_CONDITION.equals(it.getType())
                    && !Json.nameOf(GrayFailure.Kind.KUBELET_HUNG).equals(it.getReason()));
  }

  /**
   * Returns this node as a healing with the given diagnosis sees it. For {@code DEGRADED}, the node
   * is away while it is degraded, and up only when that has ended. For all other purposes, a
   * degraded node is up.
   */
  public NodeHealth forHealingOf(Diagnosis trigger) {
    if (trigger != Diagnosis.DEGRADED) {
      return this;
    }
    var view = NodeHealthBuilder.builder(this);
    if (degradation().isPresent()) {
      view.finding(NodeHealthEvaluator.Finding.of(trigger, degradation().get().message()))
          .awaySince(Optional.of(degradationChangedAt))
          .upSince(Optional.empty());
    } else if (isProvenSound || upSince.isEmpty()) {
      view.upSince(upSince.map(since -> Collections.max(List.of(since, degradationChangedAt))));
    } else {
      view.finding(
              NodeHealthEvaluator.Finding.of(
                  Diagnosis.INSUFFICIENT_DATA,
                  "nothing has shown yet that its canary and its kubelet work again"))
          .upSince(Optional.empty());
    }
    return view.build();
  }
}
