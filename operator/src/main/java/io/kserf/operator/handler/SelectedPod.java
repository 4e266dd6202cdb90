package io.kserf.operator.handler;

import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.netty.util.NetUtil;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the operator needs to know of a pod that a SerfHandler selects.
 *
 * @param node empty until the pod is scheduled
 * @param ip empty until the pod has an address
 * @param ports the TCP ports of its containers, by name
 * @param readyChangedAt when its condition Ready last changed
 * @param isEnding whether it is being deleted, or has finished
 */
record SelectedPod(
    String namespace,
    String name,
    String uid,
    String node,
    String ip,
    Map<String, Integer> ports,
    Instant createdAt,
    boolean isReady,
    Instant readyChangedAt,
    boolean isEnding) {

  static SelectedPod of(Pod pod) {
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
        namedPorts(pod),
        createdAt,
        ready.filter(condition -> "True".equals(condition.getStatus())).isPresent(),
        ready.map(PodCondition::getLastTransitionTime).map(Instant::parse).orElse(createdAt),
        metadata.getDeletionTimestamp() != null
            || "Succeeded".equals(status.getPhase())
            || "Failed".equals(status.getPhase()));
  }

  /** An agent refuses all its endpoints if one has an address that it cannot parse. */
  private static String canonical(@Nullable String ip) {
    var address = ip == null ? null : NetUtil.createInetAddressFromIpAddressString(ip);
    return address == null ? "" : NetUtil.toAddressString(address);
  }

  /** Sidecars are init containers, and may have ports too. */
  private static Map<String, Integer> namedPorts(Pod pod) {
    return Stream.concat(
            pod.getSpec().getContainers().stream(), pod.getSpec().getInitContainers().stream())
        .flatMap(container -> container.getPorts().stream())
        .filter(port -> port.getName() != null && "TCP".equals(port.getProtocol()))
        .collect(
            Collectors.toUnmodifiableMap(
                ContainerPort::getName, ContainerPort::getContainerPort, (first, _) -> first));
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
