package io.kserf.operator.kubernetes.leadership;

import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeAffinity;
import io.fabric8.kubernetes.api.model.NodeSelectorRequirement;
import io.fabric8.kubernetes.api.model.NodeSelectorTerm;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Taint;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Decides when the leader deletes a standby's pod, so that the failure of one node cannot stop all
 * operators. The Deployment's topology spread constraint separates new pods, but pods that were
 * scheduled while only one node was available would otherwise stay together.
 *
 * <p>The scheduler may still put the new pod on the leader's node, for reasons that this class does
 * not know. The pause between two deletions therefore doubles until the operators are separated.
 * Does no I/O, and is for one thread.
 */
public final class StandbyPlacement {
  private static final Duration FIRST_PAUSE = Duration.ofMinutes(2);
  private static final Duration LONGEST_PAUSE = Duration.ofHours(6);

  private final String leader;
  private Duration pause = FIRST_PAUSE;
  private Instant nextDeletion = Instant.MIN;

  /**
   * @param leader the name of this operator's pod
   */
  public StandbyPlacement(String leader) {
    this.leader = leader;
  }

  /**
   * Returns the pod that the caller should delete now.
   *
   * @param operators all pods of the operator's Deployment
   */
  public Optional<Pod> podToDelete(List<Pod> operators, List<Node> nodes, Instant now) {
    var standbys = operators.stream().filter(pod -> !nameOf(pod).equals(leader)).toList();
    if (standbys.isEmpty() || standbys.size() == operators.size() || !isSettled(operators)) {
      return Optional.empty();
    }
    if (operators.stream().map(pod -> pod.getSpec().getNodeName()).distinct().count() > 1) {
      pause = FIRST_PAUSE;
      return Optional.empty();
    }
    var standby = standbys.getFirst();
    if (now.isBefore(nextDeletion)
        || nodes.stream().anyMatch(node -> isBeingDrained(node, standby.getSpec()))
        || nodes.stream().noneMatch(node -> canMoveTo(node, standby.getSpec()))) {
      return Optional.empty();
    }
    nextDeletion = now.plus(pause);
    var doubled = pause.multipliedBy(2);
    pause = doubled.compareTo(LONGEST_PAUSE) < 0 ? doubled : LONGEST_PAUSE;
    return Optional.of(standby);
  }

  /** False during a rollout, and while any pod is starting or terminating. */
  private static boolean isSettled(List<Pod> operators) {
    var revisions =
        operators.stream().map(it -> it.getMetadata().getLabels().get("pod-template-hash"));
    return revisions.distinct().count() == 1
        && operators.stream().allMatch(it -> Readiness.isPodReady(it) && !it.isMarkedForDeletion());
  }

  /** A drain may evict the leader at any moment, and relies on the standby. */
  private static boolean isBeingDrained(Node node, PodSpec pod) {
    return node.getMetadata().getName().equals(pod.getNodeName())
        && Boolean.TRUE.equals(node.getSpec().getUnschedulable());
  }

  private static boolean canMoveTo(Node node, PodSpec pod) {
    var labels = node.getMetadata().getLabels();
    return !node.getMetadata().getName().equals(pod.getNodeName())
        && Readiness.isNodeReady(node)
        && !Boolean.TRUE.equals(node.getSpec().getUnschedulable())
        && node.getSpec().getTaints().stream().allMatch(taint -> tolerates(pod, taint))
        && labels.entrySet().containsAll(pod.getNodeSelector().entrySet())
        && Optional.ofNullable(pod.getAffinity())
            .map(Affinity::getNodeAffinity)
            .map(NodeAffinity::getRequiredDuringSchedulingIgnoredDuringExecution)
            .map(it -> it.getNodeSelectorTerms().stream().anyMatch(term -> matches(term, labels)))
            .orElse(true);
  }

  /** A toleration with a time limit does not count, because the pod would be evicted again. */
  private static boolean tolerates(PodSpec pod, Taint taint) {
    return "PreferNoSchedule".equals(taint.getEffect())
        || pod.getTolerations().stream()
            .anyMatch(
                it ->
                    it.getTolerationSeconds() == null
                        && (it.getKey() == null || it.getKey().equals(taint.getKey()))
                        && (it.getEffect() == null || it.getEffect().equals(taint.getEffect()))
                        && ("Exists".equals(it.getOperator())
                            || Objects.equals(it.getValue(), taint.getValue())));
  }

  /** Terms with fields or numeric comparisons never match, so they cause no deletion. */
  private static boolean matches(NodeSelectorTerm term, Map<String, String> labels) {
    return term.getMatchFields().isEmpty()
        && term.getMatchExpressions().stream().allMatch(it -> matches(it, labels));
  }

  private static boolean matches(NodeSelectorRequirement requirement, Map<String, String> labels) {
    var value = labels.get(requirement.getKey());
    return switch (requirement.getOperator()) {
      case "In" -> value != null && requirement.getValues().contains(value);
      case "NotIn" -> value == null || !requirement.getValues().contains(value);
      case "Exists" -> value != null;
      case "DoesNotExist" -> value == null;
      default -> false;
    };
  }

  private static String nameOf(Pod pod) {
    return pod.getMetadata().getName();
  }
}
