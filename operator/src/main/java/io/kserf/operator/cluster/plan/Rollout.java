package io.kserf.operator.cluster.plan;

import io.kserf.api.v1alpha1.cluster.SerfClusterStatus;
import io.kserf.api.v1alpha1.cluster.UpdateStatus;
import io.kserf.operator.cluster.workload.AgentPod;
import io.kserf.operator.common.resources.ClusterNode;
import io.kserf.operator.common.util.Durations;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How agents get a new image or new settings: which pods are deleted next, so that the DaemonSet
 * creates them again. A pure function of what was observed.
 *
 * <p>A DaemonSet's own rolling update ignores zones and membership: it continues as soon as a pod
 * is ready, even if its agent is not in the cluster. So the DaemonSet has the strategy {@code
 * OnDelete}, and the operator deletes the pods: in one zone at a time, at most {@code
 * maxUnavailable}, and the next ones only when each replaced agent is ready, answers the operator
 * and is alive in the cluster. The update does not wait for nodes that Kubernetes reports as not
 * ready.
 *
 * @param updated how many agents have the newest settings
 * @param total how many agents there should be on the nodes that are ready
 * @param podsToDelete names of the pods to delete now
 * @param update empty if none is under way
 */
public record Rollout(
    int updated, int total, List<String> podsToDelete, Optional<UpdateStatus> update) {
  /**
   * The update stage of an agent. Broken agents are replaced first, because that disrupts the
   * least.
   */
  private enum Stage {
    /** The agent is up to date, ready, and alive in the cluster. */
    UPDATED,
    /** The agent is new or being replaced, and is not yet ready and alive in the cluster. */
    STARTING,
    /** The agent is outdated, and its pod is not ready. */
    NOT_READY,
    /** The agent is outdated and its pod is ready, but it is not alive in the cluster. */
    NOT_IN_CLUSTER,
    /** The agent is outdated and healthy. */
    OUTDATED;

    boolean isToBeReplaced() {
      return this == NOT_READY || this == NOT_IN_CLUSTER || this == OUTDATED;
    }
  }

  private record AgentState(String node, String zone, Stage stage, String pod) {}

  public Rollout {
    podsToDelete = List.copyOf(podsToDelete);
  }

  static Rollout from(ObservedState observed) {
    var nodes = observed.agents().nodes();
    int total = nodes.readyNodes();
    int updated = nodes.podsByTemplate().getOrDefault(observed.template().id(), 0);
    var lastUpdate =
        Optional.ofNullable(observed.cluster().getStatus()).map(SerfClusterStatus::update);
    if (!observed.template().seenByController() || observed.isConnecting()) {
      return new Rollout(updated, total, List.of(), lastUpdate);
    }
    boolean hasOutdatedAgents =
        !Set.of(observed.template().id()).containsAll(nodes.podsByTemplate().keySet());
    var agents =
        hasOutdatedAgents || lastUpdate.isPresent() ? agentStates(observed) : List.<AgentState>of();
    var starting = inStage(agents, Stage.STARTING);
    if (!hasOutdatedAgents && starting.isEmpty()) {
      return new Rollout(updated, total, List.of(), Optional.empty());
    }
    var zone = nextZone(agents);
    var waitingFor =
        starting.stream().map(AgentState::node).sorted().limit(UpdateStatus.MAX_LISTED).toList();
    var since =
        lastUpdate
            .filter(update -> update.waitingFor().equals(waitingFor) && !observed.isSpecNew())
            .map(UpdateStatus::lastTransitionTime)
            .orElse(observed.now());
    var update = new UpdateStatus(zone.isEmpty() ? null : zone, updated, total, waitingFor, since);
    return new Rollout(updated, total, nextPods(agents, zone, observed), Optional.of(update));
  }

  /** Whether no update is in progress and no agent is missing. */
  public boolean isComplete() {
    return update.isEmpty() && updated >= total;
  }

  /** Whether agents that were replaced take too long to come back. */
  public boolean isOverdue(ObservedState observed) {
    var timeout = Durations.parse(observed.cluster().getSpec().agent().update().timeout());
    return update
        .filter(status -> !status.waitingFor().isEmpty())
        .flatMap(status -> Optional.ofNullable(status.lastTransitionTime()))
        .filter(since -> since.plus(timeout).isBefore(observed.now()))
        .isPresent();
  }

  /** The progress in one line. */
  public String progress() {
    var counted = "%d of %d agents run with the latest settings".formatted(updated, total);
    if (!(update.orElse(null) instanceof UpdateStatus status)) {
      return counted;
    }
    var zone = status.zone() == null ? "nodes without a zone" : "zone " + status.zone();
    var waiting = String.join(", ", status.waitingFor());
    return counted + "; updating " + zone + (waiting.isEmpty() ? "" : ", waiting for " + waiting);
  }

  private static List<String> nextPods(
      List<AgentState> agents, String zone, ObservedState observed) {
    if (agents.stream()
        .anyMatch(agent -> agent.stage() == Stage.STARTING && !agent.zone().equals(zone))) {
      return List.of(); // One zone at a time: agents of another zone are not back yet.
    }
    int free = Math.max(0, maxUnavailable(observed) - inStage(agents, Stage.STARTING).size());
    // Agents that do not work count as unavailable already, in every zone.
    int notWorking =
        inStage(agents, Stage.NOT_READY).size() + inStage(agents, Stage.NOT_IN_CLUSTER).size();
    var candidates =
        agents.stream()
            .filter(agent -> agent.zone().equals(zone) && agent.stage().isToBeReplaced())
            .sorted(Comparator.comparing(AgentState::stage).thenComparing(AgentState::node))
            .toList();
    return Stream.concat(
            candidates.stream().filter(agent -> agent.stage() != Stage.OUTDATED),
            inStage(candidates, Stage.OUTDATED).stream().limit(Math.max(0, free - notWorking)))
        .limit(free)
        .map(AgentState::pod)
        .toList();
  }

  /** A zone whose update has started comes first, followed by zones with broken agents. */
  private static String nextZone(List<AgentState> agents) {
    return agents.stream()
        .filter(agent -> agent.stage() != Stage.UPDATED)
        .min(Comparator.comparing(AgentState::stage).thenComparing(AgentState::zone))
        .map(AgentState::zone)
        .orElse("");
  }

  private static int maxUnavailable(ObservedState observed) {
    var configured = observed.cluster().getSpec().agent().update().maxUnavailable();
    if (configured.getStrVal() == null) {
      return configured.getIntVal();
    }
    var percent = Integer.parseInt(configured.getStrVal().replace("%", ""));
    return Math.max(1, Math.ceilDiv(observed.nodes().size() * percent, 100));
  }

  private static List<AgentState> agentStates(ObservedState observed) {
    var pods = observed.agents().nodes().pods();
    var inCluster = inCluster(observed);
    return observed.nodes().stream()
        .filter(ClusterNode::ready)
        .map(
            node ->
                agentState(node, Optional.ofNullable(pods.get(node.name())), inCluster, observed))
        .toList();
  }

  private static AgentState agentState(
      ClusterNode node, Optional<AgentPod> pod, Set<String> inCluster, ObservedState observed) {
    var stage = pod.map(current -> stageOf(current, inCluster, observed)).orElse(Stage.STARTING);
    return new AgentState(node.name(), node.zone(), stage, pod.map(AgentPod::name).orElse(""));
  }

  private static Stage stageOf(AgentPod pod, Set<String> inCluster, ObservedState observed) {
    boolean alive = inCluster.contains(pod.uid());
    if (pod.deleting() || isUpdated(pod, observed)) {
      return !pod.deleting() && pod.ready() && alive ? Stage.UPDATED : Stage.STARTING;
    }
    return !pod.ready() ? Stage.NOT_READY : alive ? Stage.OUTDATED : Stage.NOT_IN_CLUSTER;
  }

  /**
   * UIDs of the pods whose agent answers and is alive in the cluster. The agent of an earlier pod
   * on the same node does not count.
   */
  private static Set<String> inCluster(ObservedState observed) {
    var view = observed.view();
    return observed.reports().stream()
        .filter(report -> report.answers() && view.isAlive(report.agent().name()))
        .map(report -> report.agent().podUid())
        .collect(Collectors.toSet());
  }

  private static boolean isUpdated(AgentPod pod, ObservedState observed) {
    return !pod.deleting() && pod.templateId().equals(observed.template().id());
  }

  private static List<AgentState> inStage(List<AgentState> agents, Stage stage) {
    return agents.stream().filter(agent -> agent.stage() == stage).toList();
  }
}
