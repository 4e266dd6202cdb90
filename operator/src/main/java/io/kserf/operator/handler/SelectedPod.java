package io.kserf.operator.handler;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeCondition;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.kserf.api.v1alpha1.handler.SerfHandlerSpec;
import io.kserf.operator.common.resources.ClusterNode;
import io.kserf.operator.common.resources.PodMarks;
import io.kserf.operator.kubernetes.ContainerPorts;
import io.kserf.operator.kubernetes.watches.Fields;
import io.netty.util.NetUtil;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What the operator needs to know of a pod that receives the events of a SerfHandler.
 *
 * @param node empty until the pod is scheduled
 * @param ip empty until the pod has an address
 * @param port the port that the SerfHandler calls; empty if the pod has none of that name
 * @param readyChangedAt when its condition Ready last changed
 * @param isMarked whether healing has marked the pod not ready; see {@link #withoutMark}
 * @param isEnding whether it is being deleted, or has finished
 */
record SelectedPod(
    String namespace,
    String name,
    String uid,
    String node,
    String ip,
    Optional<Integer> port,
    Instant createdAt,
    boolean isReady,
    Instant readyChangedAt,
    boolean isMarked,
    boolean isEnding) {

  /** The fields of a pod that {@link #of} reads. */
  static final Fields FIELDS =
      Fields.of(
          "spec.nodeName",
          "spec.hostNetwork",
          "spec.containers.ports",
          "spec.initContainers.ports",
          "spec.initContainers.restartPolicy",
          "status.phase",
          "status.hostIP",
          "status.podIP",
          "status.conditions.type",
          "status.conditions.status",
          "status.conditions.reason",
          "status.conditions.lastTransitionTime");

  static SelectedPod of(Pod pod, SerfHandlerSpec.Http http) {
    var metadata = pod.getMetadata();
    var status = Objects.requireNonNullElseGet(pod.getStatus(), PodStatus::new);
    var createdAt = Instant.parse(metadata.getCreationTimestamp());
    var ready =
        status.getConditions().stream()
            .filter(condition -> "Ready".equals(condition.getType()))
            .findFirst();
    var ip =
        Boolean.TRUE.equals(pod.getSpec().getHostNetwork())
            ? status.getHostIP()
            : status.getPodIP();
    return new SelectedPod(
        metadata.getNamespace(),
        metadata.getName(),
        metadata.getUid(),
        Objects.requireNonNullElse(pod.getSpec().getNodeName(), ""),
        canonical(ip),
        ContainerPorts.resolve(http.port(), ContainerPorts.longRunning(pod)),
        createdAt,
        ready.filter(condition -> "True".equals(condition.getStatus())).isPresent(),
        ready.map(PodCondition::getLastTransitionTime).map(Instant::parse).orElse(createdAt),
        PodMarks.isMarked(pod),
        metadata.getDeletionTimestamp() != null
            || "Succeeded".equals(status.getPhase())
            || "Failed".equals(status.getPhase()));
  }

  /**
   * Returns the pod with the readiness that it would have without healing. Events are not replayed,
   * so a marked pod that was left out would later serve without them.
   *
   * <p>Kubernetes itself makes a pod not ready when its node stops being ready, but does not change
   * a pod that is already marked. A marked pod therefore takes the readiness of its node, so that
   * new events do not wait for a node that stays down.
   */
  SelectedPod withoutMark(Node host) {
    if (!isMarked) {
      return this;
    }
    var changedAt =
        host.getStatus().getConditions().stream()
            .filter(condition -> "Ready".equals(condition.getType()))
            .findFirst()
            .map(NodeCondition::getLastTransitionTime)
            .map(Instant::parse)
            .orElse(readyChangedAt);
    return new SelectedPod(
        namespace,
        name,
        uid,
        node,
        ip,
        port,
        createdAt,
        ClusterNode.isReady(host),
        changedAt,
        false,
        isEnding);
  }

  /** An agent refuses all its endpoints if one has an address that it cannot parse. */
  private static String canonical(@Nullable String ip) {
    var address = ip == null ? null : NetUtil.createInetAddressFromIpAddressString(ip);
    return address == null ? "" : NetUtil.toAddressString(address);
  }

  /** {@code NAMESPACE/NAME}. */
  String path() {
    return namespace + "/" + name;
  }

  /** Whether both are the same running pod at the same address. */
  boolean hasSameAddressAs(SelectedPod other) {
    return uid.equals(other.uid) && ip.equals(other.ip) && !isEnding && !other.isEnding;
  }

  /**
   * Kubernetes records only the last change of readiness, so a pod whose readiness has changed
   * since {@code time} may have been ready.
   */
  boolean mayHaveBeenReadyAt(Instant time) {
    return !createdAt.isAfter(time)
        && (isReady || !readyChangedAt.isBefore(time.truncatedTo(ChronoUnit.SECONDS)));
  }
}
