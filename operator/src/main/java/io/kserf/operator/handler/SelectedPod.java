package io.kserf.operator.handler;

import io.fabric8.kubernetes.api.model.ConfigMapEnvSource;
import io.fabric8.kubernetes.api.model.ConfigMapKeySelector;
import io.fabric8.kubernetes.api.model.ConfigMapProjection;
import io.fabric8.kubernetes.api.model.ConfigMapVolumeSource;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeCondition;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.Volume;
import io.kserf.api.v1alpha1.handler.SerfHandlerSpec;
import io.kserf.operator.common.resources.ClusterNode;
import io.kserf.operator.common.resources.PodMarks;
import io.kserf.operator.common.resources.Problem;
import io.kserf.operator.kubernetes.ContainerPorts;
import io.kserf.operator.kubernetes.watches.Fields;
import io.netty.util.NetUtil;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the operator needs to know of a pod that a SerfHandler selects.
 *
 * @param node empty until the pod is scheduled
 * @param ip empty until the pod has an address
 * @param port the port that the SerfHandler calls; empty if the pod has none of that name
 * @param configProblem why a change of the SerfHandler's ConfigMaps does not reach the pod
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
    Optional<Problem> configProblem,
    Instant createdAt,
    boolean isReady,
    Instant readyChangedAt,
    boolean isMarked,
    boolean isEnding) {

  /** The fields of a pod that {@link #of} reads. */
  static final Fields FIELDS =
      Fields.of(
          Stream.concat(
                  Stream.of(
                      "spec.nodeName",
                      "spec.hostNetwork",
                      "spec.volumes.name",
                      "spec.volumes.configMap.name",
                      "spec.volumes.projected.sources.configMap.name",
                      "status.phase",
                      "status.hostIP",
                      "status.podIP",
                      "status.conditions.type",
                      "status.conditions.status",
                      "status.conditions.reason",
                      "status.conditions.lastTransitionTime"),
                  Stream.of(
                          "restartPolicy",
                          "ports",
                          "volumeMounts.name",
                          "volumeMounts.subPath",
                          "volumeMounts.subPathExpr",
                          "envFrom.configMapRef.name",
                          "env.valueFrom.configMapKeyRef.name")
                      .flatMap(
                          field ->
                              Stream.of(
                                  "spec.containers." + field, "spec.initContainers." + field)))
              .toArray(String[]::new));

  static SelectedPod of(Pod pod, SerfHandlerSpec handler) {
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
        ContainerPorts.resolve(handler.http().port(), containers(pod)),
        handler.configMaps().stream()
            .flatMap(name -> configProblem(pod, name).stream())
            .findFirst(),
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
        configProblem,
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

  /** The containers that keep running. Sidecars are init containers. */
  private static Stream<Container> containers(Pod pod) {
    return Stream.concat(
        pod.getSpec().getContainers().stream(),
        pod.getSpec().getInitContainers().stream()
            .filter(container -> "Always".equals(container.getRestartPolicy())));
  }

  /** A kubelet refreshes only the volumes that are mounted as a whole. */
  private static Optional<Problem> configProblem(Pod pod, String configMap) {
    var volumes =
        pod.getSpec().getVolumes().stream()
            .filter(volume -> configMapsOf(volume).anyMatch(configMap::equals))
            .map(Volume::getName)
            .toList();
    var mounts =
        containers(pod)
            .flatMap(container -> container.getVolumeMounts().stream())
            .filter(mount -> volumes.contains(mount.getName()))
            .toList();
    if (mounts.stream()
        .anyMatch(mount -> mount.getSubPath() != null || mount.getSubPathExpr() != null)) {
      return Optional.of(
          Problem.permanent(
              "SubPathMount",
              "ConfigMap %s is mounted with subPath, which Kubernetes never refreshes: mount the whole volume"
                  .formatted(configMap)));
    }
    if (containers(pod).flatMap(SelectedPod::configMapsInEnvironment).anyMatch(configMap::equals)) {
      return Optional.of(
          Problem.permanent(
              "EnvironmentVariable",
              "ConfigMap %s sets environment variables, which change only when a container restarts: read these values from a volume"
                  .formatted(configMap)));
    }
    return mounts.isEmpty()
        ? Optional.of(
            Problem.permanent(
                "NotMounted",
                "no running container mounts ConfigMap %s: check spec.configMaps and spec.podSelector"
                    .formatted(configMap)))
        : Optional.empty();
  }

  private static Stream<String> configMapsOf(Volume volume) {
    return Stream.concat(
        Stream.ofNullable(volume.getConfigMap()).map(ConfigMapVolumeSource::getName),
        Stream.ofNullable(volume.getProjected())
            .flatMap(projected -> Stream.ofNullable(projected.getSources()))
            .flatMap(List::stream)
            .flatMap(source -> Stream.ofNullable(source.getConfigMap()))
            .map(ConfigMapProjection::getName));
  }

  private static Stream<String> configMapsInEnvironment(Container container) {
    return Stream.concat(
        container.getEnvFrom().stream()
            .flatMap(source -> Stream.ofNullable(source.getConfigMapRef()))
            .map(ConfigMapEnvSource::getName),
        container.getEnv().stream()
            .flatMap(variable -> Stream.ofNullable(variable.getValueFrom()))
            .flatMap(source -> Stream.ofNullable(source.getConfigMapKeyRef()))
            .map(ConfigMapKeySelector::getName));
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
