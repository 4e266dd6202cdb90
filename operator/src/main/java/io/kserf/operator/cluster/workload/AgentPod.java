package io.kserf.operator.cluster.workload;

import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.NodeAffinity;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.kserf.api.v1alpha1.cluster.Ports;
import io.kserf.node.address.HostPort;
import io.kserf.operator.common.agents.AgentEndpoint;
import io.kserf.operator.kubernetes.watches.Fields;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The pod of an agent.
 *
 * @param node the name of the node, which is also the agent's member name
 * @param address the node's IP address; empty until the kubelet reports it
 * @param ports the ports of this pod, which differ from the spec until an update has replaced it
 * @param tls whether the RPC port uses TLS, which pods from before an update may not
 * @param deleting whether the pod is being deleted
 * @param templateId the ID of the {@link PodTemplateRevision} that the pod was created from
 * @param restarts how often the pod's containers have restarted
 * @param failure the agent's last message before it stopped, or the reason why the pod cannot
 *     start; empty if the agent is running
 */
public record AgentPod(
    String name,
    String node,
    Optional<String> address,
    Ports ports,
    boolean tls,
    String uid,
    boolean deleting,
    String templateId,
    boolean ready,
    int restarts,
    Optional<String> failure) {
  /** The fields of a pod that {@link #of(Pod)} reads. */
  static final Fields FIELDS =
      Fields.of(
          "metadata.annotations." + PodTemplateRevision.HASH_ANNOTATION,
          "metadata.annotations." + PodTemplateRevision.RESTART_ANNOTATION,
          "spec.nodeName",
          "spec.affinity",
          "spec.containers.name",
          "spec.containers.args",
          "status.hostIP",
          "status.conditions",
          "status.containerStatuses");

  /**
   * Returns one pod per node, sorted by node name. A pod that is not being deleted is preferred.
   */
  public static List<AgentPod> onePerNode(Collection<AgentPod> pods) {
    var preferred =
        BinaryOperator.minBy(Comparator.comparing(AgentPod::deleting).thenComparing(AgentPod::uid));
    return List.copyOf(
        pods.stream()
            .collect(Collectors.toMap(AgentPod::node, Function.identity(), preferred, TreeMap::new))
            .values());
  }

  /** Empty if the pod is not assigned to a node. */
  public static Optional<AgentPod> of(Pod pod) {
    return node(pod).map(node -> of(pod, node));
  }

  /**
   * The node that the pod runs on or, before it is scheduled, the node that its DaemonSet has
   * chosen.
   */
  private static Optional<String> node(Pod pod) {
    return Optional.ofNullable(pod.getSpec().getNodeName())
        .or(
            () ->
                Optional.ofNullable(pod.getSpec().getAffinity())
                    .map(Affinity::getNodeAffinity)
                    .map(NodeAffinity::getRequiredDuringSchedulingIgnoredDuringExecution)
                    .stream()
                    .flatMap(wanted -> wanted.getNodeSelectorTerms().stream())
                    .flatMap(term -> term.getMatchFields().stream())
                    .filter(field -> "metadata.name".equals(field.getKey()))
                    .flatMap(field -> field.getValues().stream())
                    .findFirst());
  }

  /** The agent's endpoint; empty while its address is not known. */
  public Optional<AgentEndpoint> endpoint() {
    return address.map(
        ip -> new AgentEndpoint(node, new HostPort(ip, ports.rpc()).toString(), uid, tls));
  }

  /** Whether the agent has restarted or become ready since an earlier state of this pod. */
  public boolean hasStartedSince(AgentPod earlier) {
    return restarts != earlier.restarts || (ready && !earlier.ready);
  }

  /** Whether the agent stopped because one of its ports was in use. */
  public boolean cannotBind() {
    return failure.filter(message -> message.contains("address already in use")).isPresent();
  }

  private static AgentPod of(Pod pod, String node) {
    var status = Objects.requireNonNullElseGet(pod.getStatus(), PodStatus::new);
    var args =
        pod.getSpec().getContainers().stream()
            .filter(container -> AgentDaemonSet.CONTAINER.equals(container.getName()))
            .flatMap(container -> container.getArgs().stream())
            .toList();
    return new AgentPod(
        pod.getMetadata().getName(),
        node,
        Optional.ofNullable(status.getHostIP()).filter(Predicate.not(String::isEmpty)),
        new Ports(
            port(args, AgentDaemonSet.GOSSIP_FLAG, Ports.DEFAULT.gossip()),
            port(args, AgentDaemonSet.RPC_FLAG, Ports.DEFAULT.rpc()),
            port(args, AgentDaemonSet.HTTP_FLAG, Ports.DEFAULT.http()),
            Ports.DEFAULT.resetConnections(),
            Ports.DEFAULT.reloader()),
        args.contains(AgentDaemonSet.RPC_TLS_FLAG),
        pod.getMetadata().getUid(),
        pod.getMetadata().getDeletionTimestamp() != null,
        PodTemplateRevision.idOf(pod.getMetadata()),
        status.getConditions().stream()
            .anyMatch(c -> "Ready".equals(c.getType()) && "True".equals(c.getStatus())),
        status.getContainerStatuses().stream()
            .mapToInt(container -> Objects.requireNonNullElse(container.getRestartCount(), 0))
            .sum(),
        status.getContainerStatuses().stream()
            .flatMap(container -> failure(container).stream())
            .findFirst()
            .or(() -> schedulingFailure(status)));
  }

  /** Why the scheduler cannot place the pod. */
  private static Optional<String> schedulingFailure(PodStatus status) {
    return status.getConditions().stream()
        .filter(c -> "PodScheduled".equals(c.getType()) && "False".equals(c.getStatus()))
        .flatMap(c -> Optional.ofNullable(c.getMessage()).stream())
        .findFirst();
  }

  /** The port of the address that follows a flag of the agent. */
  private static int port(List<String> args, String flag, int defaultPort) {
    return args.stream()
        .dropWhile(arg -> !arg.equals(flag))
        .skip(1)
        .findFirst()
        .flatMap(HostPort::tryParse)
        .map(HostPort::port)
        .orElse(defaultPort);
  }

  private static Optional<String> failure(ContainerStatus container) {
    var state = Optional.ofNullable(container.getState());
    if (state.map(ContainerState::getRunning).isPresent()) {
      // A container in a crash loop runs from time to time.
      return Boolean.TRUE.equals(container.getReady())
          ? Optional.empty()
          : lastMessage(container.getLastState());
    }
    var waiting =
        state
            .map(ContainerState::getWaiting)
            .filter(why -> why.getReason() != null && !"ContainerCreating".equals(why.getReason()))
            .map(why -> why.getReason() + ": " + Optional.ofNullable(why.getMessage()).orElse(""));
    return lastMessage(state.orElse(null))
        .or(() -> lastMessage(container.getLastState()))
        .or(() -> waiting);
  }

  private static Optional<String> lastMessage(@Nullable ContainerState state) {
    return Optional.ofNullable(state)
        .map(ContainerState::getTerminated)
        .map(ended -> ended.getMessage())
        .flatMap(text -> text.lines().filter(Predicate.not(String::isBlank)).reduce((a, b) -> b))
        .map(String::strip);
  }
}
