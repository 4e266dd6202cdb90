package io.kserf.operator.handler.reload;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.ContainerStatusBuilder;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Probe;
import io.kserf.api.v1alpha1.handler.Reload;
import io.kserf.healing.permission.Pods;
import io.kserf.operator.common.util.Digest;
import io.kserf.operator.kubernetes.ContainerPorts;
import io.kserf.operator.kubernetes.watches.Fields;
import io.kserf.rpc.protocol.ReloadRpc;
import io.kserf.rpc.protocol.ReloadRpc.Target;
import io.kserf.rpc.protocol.RpcRequest;
import io.netty.util.NetUtil;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What the operator needs to know of a pod that a SerfHandler reloads.
 *
 * @param address the IP address and port of {@code spec.reload.http}; empty for signals, or if the
 *     pod has no such port
 * @param probe see {@link RpcRequest.CheckPod#probe}
 * @param isReady whether all containers are ready. The condition Ready also depends on the node and
 *     on healing.
 * @param isStarted whether the containers that have to reload are running, and have passed their
 *     startup probes
 * @param lastReload from the pod's annotation
 */
record ReloadablePod(
    String name,
    String node,
    String hostIp,
    Instant createdAt,
    PodMounts mounts,
    Target target,
    String address,
    String probe,
    boolean isReady,
    boolean isStarted,
    Optional<ReloadRecord> lastReload) {
  /** The probe paths that need no encoding. */
  private static final Pattern PLAIN_PATH = Pattern.compile("/[-\\w.~/?&=:,+]{0,256}");

  /** Returns the fields of a pod that {@link #of} reads. */
  static Fields fields(String annotation) {
    var fields =
        Fields.of(
                "metadata.annotations." + annotation,
                "spec.nodeName",
                "status.phase",
                "status.hostIP",
                "status.podIP",
                "status.conditions.type",
                "status.conditions.status")
            .and(below("spec.volumes.", PodMounts.VOLUME_FIELDS));
    for (var kind : List.of("container", "initContainer")) {
      fields =
          fields
              .and(below("spec." + kind + "s.", PodMounts.CONTAINER_FIELDS))
              .and(
                  below(
                      "spec." + kind + "s.",
                      List.of(
                          "restartPolicy",
                          "ports",
                          "readinessProbe.httpGet",
                          "readinessProbe.tcpSocket")))
              .and(
                  below(
                      "status." + kind + "Statuses.",
                      List.of("name", "containerID", "started", "state.running")));
    }
    return fields;
  }

  private static List<String> below(String prefix, List<String> fields) {
    return fields.stream().map(prefix::concat).toList();
  }

  /**
   * Returns nothing for a pod that has not started yet, or is ending. A first pod that has finished
   * is kept, because the reload may have ended it.
   */
  static Optional<ReloadablePod> of(Pod pod, Reload spec, String annotation) {
    var metadata = pod.getMetadata();
    var status = pod.getStatus();
    var lastReload = ReloadRecord.parse(metadata.getAnnotations().getOrDefault(annotation, ""));
    boolean isRelevant =
        "Running".equals(status.getPhase())
            || lastReload.filter(ReloadRecord::isOfFirstPod).isPresent();
    if (pod.isMarkedForDeletion()
        || !isRelevant
        || status.getHostIP() == null
        || pod.getSpec().getNodeName() == null) {
      return Optional.empty();
    }
    var mounts = PodMounts.of(pod, spec);
    var statuses = mounts.containers().stream().map(name -> statusOf(name, pod)).toList();
    var address =
        spec.http() == null
            ? ""
            : addressOf(spec.http().port(), ContainerPorts.longRunning(pod), pod);
    var probe =
        ContainerPorts.longRunning(pod)
            .filter(container -> mounts.containers().contains(container.getName()))
            .flatMap(container -> probeOf(container, pod).stream())
            .findFirst()
            .orElse(address.isEmpty() ? "" : "tcp://" + address);
    return Optional.of(
        new ReloadablePod(
            metadata.getName(),
            pod.getSpec().getNodeName(),
            status.getHostIP(),
            Instant.parse(metadata.getCreationTimestamp()),
            mounts,
            new Target(
                metadata.getUid(),
                mounts.volumes(),
                statuses.stream().map(ReloadablePod::containerOf).toList()),
            address,
            probe,
            Pods.hasReadyContainers(pod),
            statuses.stream().allMatch(container -> Boolean.TRUE.equals(container.getStarted())),
            lastReload));
  }

  private static ContainerStatus statusOf(String container, Pod pod) {
    return Stream.concat(
            pod.getStatus().getContainerStatuses().stream(),
            pod.getStatus().getInitContainerStatuses().stream())
        .filter(status -> container.equals(status.getName()))
        .findAny()
        .orElseGet(() -> new ContainerStatusBuilder().withName(container).build());
  }

  private static ReloadRpc.Container containerOf(ContainerStatus status) {
    var running = status.getState() == null ? null : status.getState().getRunning();
    if (running == null || running.getStartedAt() == null || status.getContainerID() == null) {
      return new ReloadRpc.Container(status.getName(), "", 0);
    }
    return new ReloadRpc.Container(
        status.getName(),
        status.getContainerID().replaceFirst(".*://", ""),
        Instant.parse(running.getStartedAt()).getEpochSecond());
  }

  private static String addressOf(IntOrString port, Stream<Container> containers, Pod pod) {
    var ip = pod.getStatus().getPodIP();
    return ip == null
        ? ""
        : ContainerPorts.resolve(port, containers)
            .map(number -> NetUtil.toSocketAddressString(ip, number))
            .orElse("");
  }

  /**
   * Returns the URL of a readiness probe that the reloader can repeat exactly, and that goes to the
   * pod itself.
   */
  private static Optional<String> probeOf(Container container, Pod pod) {
    var probe = Objects.requireNonNullElseGet(container.getReadinessProbe(), Probe::new);
    var tcp = probe.getTcpSocket();
    if (tcp != null && tcp.getHost() == null) {
      return urlOf("tcp", addressOf(tcp.getPort(), Stream.of(container), pod), "");
    }
    var get = probe.getHttpGet();
    if (get != null
        && get.getHost() == null
        && get.getHttpHeaders().isEmpty()
        && PLAIN_PATH.matcher(get.getPath()).matches()) {
      return urlOf(
          get.getScheme().toLowerCase(Locale.ROOT),
          addressOf(get.getPort(), Stream.of(container), pod),
          get.getPath());
    }
    return Optional.empty();
  }

  private static Optional<String> urlOf(String scheme, String address, String path) {
    return address.isEmpty() ? Optional.empty() : Optional.of(scheme + "://" + address + path);
  }

  String uid() {
    return target.podUid();
  }

  /** Changes when a container that has to reload exits or starts. */
  String containersVersion() {
    return Digest.of(
        target.containers().stream().map(ReloadRpc.Container::id).toArray(String[]::new));
  }

  /** When the youngest container that has to reload was started. */
  Instant startedAt() {
    return Instant.ofEpochSecond(
        target.containers().stream().mapToLong(ReloadRpc.Container::startTime).max().orElse(0));
  }
}
