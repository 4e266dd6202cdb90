package io.kserf.operator.healing.policy;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.connections.CanaryMain;
import io.kserf.connections.sync.WatchedNode;
import io.kserf.healing.evidence.Canary;
import io.kserf.operator.cluster.privileged.AuxiliaryDaemonSet;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.common.util.Digest;
import io.kserf.operator.healing.steps.PodRequests;
import io.kserf.operator.kubernetes.BackgroundValue;
import io.kserf.operator.kubernetes.ContainerPorts;
import io.kserf.operator.kubernetes.apiserver.ApiServerErrors;
import io.kserf.operator.kubernetes.watches.Fields;
import io.kserf.operator.kubernetes.watches.StreamingClient;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The DaemonSet of one policy's canaries, which is maintained and listed in the background.
 * Thread-safe.
 */
final class Canaries {
  static final String NAME = "kserf-canary";
  static final String NAME_LABEL = "app.kubernetes.io/name";
  private static final int KUBE_PROXY_HEALTH_PORT = 10256;
  private static final Duration APPLY_INTERVAL = Duration.ofMinutes(1);
  private static final Duration LIST_INTERVAL = Duration.ofSeconds(5);

  /** In large clusters, lists are spaced by this additional time for each canary. */
  private static final Duration LIST_INTERVAL_PER_POD = Duration.ofMillis(10);

  private static final Fields FIELDS =
      Fields.of("spec.nodeName", "status.phase", "status.podIP", "status.hostIP");

  private static final Fields FIELDS_OF_ANY_POD =
      Fields.of(
          "metadata.labels." + NAME_LABEL,
          "spec.nodeName",
          "spec.hostNetwork",
          "spec.containers.ports",
          "spec.containers.readinessProbe.httpGet.port",
          "status.phase",
          "status.podIP");

  private final KubernetesClient client;
  private final BackgroundValue<Optional<String>> applied;
  private final BackgroundValue<List<Canary>> listed;

  Canaries(KubernetesClient client, Clock clock, BackgroundValue.Listener listener) {
    this.client = client;
    applied = new BackgroundValue<>(clock, listener);
    listed = new BackgroundValue<>(clock, listener);
  }

  /**
   * Applies or deletes the DaemonSet when that is due, and returns why the last attempt has failed.
   */
  Optional<String> maintain(SerfHealingPolicy policy) {
    boolean isEnabled = policy.getSpec().grayFailures().enabled();
    var afterSuccess = isEnabled ? APPLY_INTERVAL : Duration.ofDays(1);
    return applied
        .get(
            isEnabled,
            () -> applyOrDelete(policy),
            failure -> failure.isPresent() ? LIST_INTERVAL : afterSuccess)
        .flatMap(failure -> failure);
  }

  private Optional<String> applyOrDelete(SerfHealingPolicy policy) {
    var sets = client.apps().daemonSets().inNamespace(policy.getSpec().clusterRef().namespace());
    try {
      if (policy.getSpec().grayFailures().enabled()) {
        var agents = sets.withName(ResourceNames.agents(clusterOf(policy))).require();
        sets.resource(daemonSet(policy, agents.getSpec().getTemplate().getSpec()))
            .fieldManager(ResourceNames.MANAGER)
            .forceConflicts()
            .serverSideApply();
      } else if (sets.withName(nameOf(policy)).get() instanceof DaemonSet unused) {
        sets.resource(unused).delete();
      }
      return Optional.empty();
    } catch (KubernetesClientException e) {
      return Optional.of(
          "DaemonSet %s cannot be written: %s".formatted(nameOf(policy), ApiServerErrors.of(e)));
    }
  }

  /** Returns the canaries as they were last listed. Their order is unrelated to racks and zones. */
  List<Canary> list(SerfHealingPolicy policy) {
    return listed
        .get(
            NAME,
            () -> read(policy),
            all -> LIST_INTERVAL.plus(LIST_INTERVAL_PER_POD.multipliedBy(all.size())))
        .orElse(List.of());
  }

  private List<Canary> read(SerfHealingPolicy policy) {
    int gossipPort = clusterOf(policy).getSpec().ports().gossip();
    var canaries = new ArrayList<Canary>();
    StreamingClient.of(client, Pod.class, FIELDS)
        .inNamespace(policy.getSpec().clusterRef().namespace())
        .withLabels(ResourceNames.INSTANCE_LABEL + "=" + nameOf(policy))
        .fromCache()
        .list(
            pod ->
                probeAddressOf(pod)
                    .ifPresent(
                        address ->
                            canaries.add(
                                new Canary(
                                    pod.getSpec().getNodeName(),
                                    pod.getMetadata().getUid(),
                                    address,
                                    withPort(pod.getStatus().getHostIP(), gossipPort),
                                    withPort(pod.getStatus().getPodIP(), CanaryMain.ECHO_PORT),
                                    withPort(
                                        pod.getStatus().getHostIP(), KUBE_PROXY_HEALTH_PORT)))));
    canaries.sort(Comparator.comparing(Canary::uid));
    return List.copyOf(canaries);
  }

  /**
   * Reads the addresses at which a node's pods can be probed. Ports that serve HTTP come first,
   * because a firewall may block the canaries' port while applications work.
   */
  List<String> readPodAddresses(String node) {
    var pods = StreamingClient.of(client, Pod.class, FIELDS_OF_ANY_POD);
    return probeAddressesOf(PodRequests.podsOn(node, pods));
  }

  static List<String> probeAddressesOf(List<Pod> pods) {
    return pods.stream()
        .sorted(Comparator.comparing(pod -> readinessPortOf(pod).isEmpty()))
        .flatMap(pod -> probeAddressOf(pod).stream())
        .toList();
  }

  /** Only HTTP ports are used. Some databases lock out a host that connects without logging in. */
  private static Optional<Integer> readinessPortOf(Pod pod) {
    // A canary is recognized by its address, which an injected sidecar must not change.
    if (NAME.equals(pod.getMetadata().getLabels().get(NAME_LABEL))) {
      return Optional.empty();
    }
    return pod.getSpec().getContainers().stream()
        .flatMap(
            container ->
                Optional.ofNullable(container.getReadinessProbe())
                    .map(Probe::getHttpGet)
                    .flatMap(get -> ContainerPorts.resolve(get.getPort(), Stream.of(container)))
                    .stream())
        .findFirst();
  }

  /** Empty unless the pod runs in the pod network, and will keep its address. */
  private static Optional<String> probeAddressOf(Pod pod) {
    var ip = pod.getStatus().getPodIP();
    if (ip == null
        || !"Running".equals(pod.getStatus().getPhase())
        || pod.isMarkedForDeletion()
        || Boolean.TRUE.equals(pod.getSpec().getHostNetwork())) {
      return Optional.empty();
    }
    return Optional.of(withPort(ip, readinessPortOf(pod).orElse(WatchedNode.POD_PROBE_PORT)));
  }

  static String withPort(String ip, int port) {
    return (ip.contains(":") ? "[%s]:%d" : "%s:%d").formatted(ip, port);
  }

  private SerfCluster clusterOf(SerfHealingPolicy policy) {
    var ref = policy.getSpec().clusterRef();
    return client
        .resources(SerfCluster.class)
        .inNamespace(ref.namespace())
        .withName(ref.name())
        .require();
  }

  /** The name of a policy can be too long for a label. */
  static String nameOf(SerfHealingPolicy policy) {
    return NAME + "-" + Digest.of(ResourceNames.nameOf(policy)).substring(0, 8);
  }

  private static DaemonSet daemonSet(SerfHealingPolicy policy, PodSpec agents) {
    var labels = Map.of(NAME_LABEL, NAME, ResourceNames.INSTANCE_LABEL, nameOf(policy));
    var agent = agents.getContainers().getFirst();
    var container =
        AuxiliaryDaemonSet.container(agent, CanaryMain.COMMAND)
            .withSecurityContext(agent.getSecurityContext())
            .withNewResources()
            .withRequests(Map.of("cpu", new Quantity("1m"), "memory", new Quantity("8Mi")))
            .withLimits(agent.getResources().getLimits())
            .endResources()
            .build();
    var pod =
        AuxiliaryDaemonSet.pod(agents)
            .withSecurityContext(agents.getSecurityContext())
            .withTerminationGracePeriodSeconds(1L)
            .withContainers(container)
            .build();
    var metadata =
        new ObjectMetaBuilder()
            .withName(nameOf(policy))
            .withLabels(labels)
            .withOwnerReferences(ResourceNames.ownerReferenceTo(policy))
            .build();
    return AuxiliaryDaemonSet.of(metadata, pod, "10%");
  }
}
