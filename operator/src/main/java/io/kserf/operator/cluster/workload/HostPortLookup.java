package io.kserf.operator.cluster.workload;

import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kserf.api.v1alpha1.cluster.Ports;
import io.kserf.operator.common.resources.Problem;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.kubernetes.apiserver.ApiServerErrors;
import io.kserf.operator.kubernetes.tenants.NodePods;
import io.kserf.operator.kubernetes.watches.Fields;
import io.kserf.operator.kubernetes.watches.StreamingClient;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Finds the pods that have the ports of agents that do not work. A pod on the host network keeps
 * the agent from starting; any other pod with the host port receives the agent's traffic.
 *
 * <p>The cost does not depend on the size of the cluster: the operator lists the pods of at most
 * {@value #MAX_LOOKUPS} nodes in {@link #MAX_AGE}, and of none while all agents work. Thread-safe.
 */
public final class HostPortLookup {
  private static final int MAX_NODES_PER_CLUSTER = 3;
  private static final int MAX_LOOKUPS = 30;
  private static final Duration MAX_AGE = Duration.ofSeconds(20);

  private record Lookup(Instant time, Optional<Problem> problem) {}

  /** By the UID of the agent's pod. */
  private final Map<String, Lookup> lookups = new ConcurrentHashMap<>();

  /** Lists the pods of a node from the API server's cache, which has an index by node. */
  public static List<Pod> podsOn(String node, KubernetesClient client) {
    var fields =
        Fields.of(
            "spec.containers.ports",
            "spec.initContainers.ports",
            "spec.initContainers.restartPolicy",
            "status.phase");
    return NodePods.list(node, StreamingClient.of(client, Pod.class, fields).fromCache());
  }

  /** Returns the conflicts of the first few pods whose agents do not work, by node. */
  public SortedMap<String, Problem> conflicts(
      List<AgentPod> suspects, Function<String, List<Pod>> podsOn, Instant now) {
    lookups.values().removeIf(lookup -> !now.isBefore(lookup.time().plus(MAX_AGE)));
    var conflicts = new TreeMap<String, Problem>();
    for (var agent : suspects.stream().limit(MAX_NODES_PER_CLUSTER).toList()) {
      if (!lookups.containsKey(agent.uid()) && lookups.size() < MAX_LOOKUPS) {
        lookups.put(agent.uid(), new Lookup(now, lookUp(agent, podsOn)));
      }
      Optional.ofNullable(lookups.get(agent.uid()))
          .flatMap(Lookup::problem)
          .ifPresent(problem -> conflicts.put(agent.node(), problem));
    }
    return conflicts;
  }

  private static Optional<Problem> lookUp(AgentPod agent, Function<String, List<Pod>> podsOn) {
    try {
      return podsOn.apply(agent.node()).stream()
          .filter(pod -> !pod.getMetadata().getUid().equals(agent.uid()) && !hasEnded(pod))
          .flatMap(pod -> conflictsWith(pod, agent))
          .findFirst();
    } catch (KubernetesClientException e) {
      var why =
          e.getCode() == HttpURLConnection.HTTP_FORBIDDEN
              ? "it may not list the pods of all namespaces"
              : ApiServerErrors.of(e);
      return agent.cannotBind() ? Optional.of(unknownPod(agent, why)) : Optional.empty();
    }
  }

  private static boolean hasEnded(Pod pod) {
    var phase = pod.getStatus() == null ? null : pod.getStatus().getPhase();
    return "Succeeded".equals(phase) || "Failed".equals(phase);
  }

  private static Stream<Problem> conflictsWith(Pod pod, AgentPod agent) {
    return Stream.concat(
            pod.getSpec().getContainers().stream(),
            pod.getSpec().getInitContainers().stream()
                .filter(container -> "Always".equals(container.getRestartPolicy())))
        .flatMap(container -> container.getPorts().stream())
        .flatMap(
            port ->
                fieldOf(port, agent.ports()).stream()
                    .map(
                        field ->
                            "pod %s on node %s uses port %d, which the agent needs: change spec.ports.%s, or move that pod to another port"
                                .formatted(
                                    ResourceNames.pathOf(pod),
                                    agent.node(),
                                    port.getHostPort(),
                                    field)))
        .map(message -> Problem.temporary("PortInUse", message));
  }

  /** The field of spec.ports that has this host port. Only gossip uses UDP. */
  private static Optional<String> fieldOf(ContainerPort port, Ports ports) {
    var fields =
        "UDP".equals(port.getProtocol())
            ? Map.of("gossip", ports.gossip())
            : Map.of("gossip", ports.gossip(), "rpc", ports.rpc(), "http", ports.http());
    return fields.entrySet().stream()
        .filter(field -> field.getValue().equals(port.getHostPort()))
        .map(Map.Entry::getKey)
        .findFirst();
  }

  private static Problem unknownPod(AgentPod agent, String why) {
    return Problem.temporary(
        "PortInUse",
        "the agent on node %1$s cannot use its port: %2$s; the operator cannot find out which pod has the port (%3$s): check kubectl get pods --all-namespaces --field-selector spec.nodeName=%1$s, or change spec.ports"
            .formatted(agent.node(), agent.failure().orElseThrow(), why));
  }
}
