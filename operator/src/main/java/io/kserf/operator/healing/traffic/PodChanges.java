package io.kserf.operator.healing.traffic;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodReadinessGate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The pods of one node whose {@code Ready} condition has to be written. Pure.
 *
 * @param toMark the pods to mark not ready
 * @param toRelease the pods to make ready again
 */
public record PodChanges(List<Pod> toMark, List<Pod> toRelease) {
  private static final String INTERCHANGEABLE_LABEL = "kserf.io/interchangeable";
  private static final Set<String> INTERCHANGEABLE_OWNERS = Set.of("ReplicaSet", "DaemonSet");

  /** The reason of a mark that lasts only while the pod is spare. */
  private static final String SPARE_REASON = "SerfMemberUnreachable";

  /** The reason of a mark that lasts until the node is back, whatever other policies decide. */
  private static final String FINAL_REASON = "SerfMemberFailed";

  static final String READY = "Ready";

  /**
   * Returns what a scope means for the pods of one node. {@code NONE} releases all marked pods. The
   * scopes for spare pods release those that were spare and have become last endpoints.
   *
   * @param lastEndpoints the UIDs of the {@link LastEndpoints}
   */
  public static PodChanges of(List<Pod> pods, PodReadiness.Scope scope, Set<String> lastEndpoints) {
    Predicate<Pod> isLast = pod -> lastEndpoints.contains(pod.getMetadata().getUid());
    Predicate<Pod> toMark =
        switch (scope) {
          case NONE, STILL_SPARE -> _ -> false;
          case SPARE -> pod -> isTrue(pod, READY) && isInterchangeable(pod) && !isLast.test(pod);
          case ALL -> pod -> isTrue(pod, READY) || hasReason(pod, SPARE_REASON);
        };
    Predicate<Pod> toRelease =
        switch (scope) {
          case NONE -> PodChanges::isMarked;
          case STILL_SPARE, SPARE -> pod -> hasReason(pod, SPARE_REASON) && isLast.test(pod);
          case ALL -> _ -> false;
        };
    return new PodChanges(
        pods.stream().filter(toMark).toList(),
        pods.stream().filter(toRelease.and(PodChanges::mayBeReady)).toList());
  }

  /** The reason in the condition of a pod that is marked under this scope. */
  public static String reasonOf(PodReadiness.Scope scope) {
    return scope == PodReadiness.Scope.ALL ? FINAL_REASON : SPARE_REASON;
  }

  /** Whether another pod can stand in for this one, judged by its label or else by its owner. */
  public static boolean isInterchangeable(Pod pod) {
    var label = pod.getMetadata().getLabels().get(INTERCHANGEABLE_LABEL);
    return label != null
        ? label.equals("true")
        : pod.getMetadata().getOwnerReferences().stream()
            .anyMatch(owner -> INTERCHANGEABLE_OWNERS.contains(owner.getKind()));
  }

  public static boolean isReady(Pod pod) {
    return isTrue(pod, READY);
  }

  static boolean isMarked(Pod pod) {
    return hasReason(pod, SPARE_REASON) || hasReason(pod, FINAL_REASON);
  }

  private static boolean hasReason(Pod pod, String reason) {
    return condition(pod, READY).filter(ready -> reason.equals(ready.getReason())).isPresent();
  }

  /** Applies the kubelet's rule: the containers and all readiness gates must be ready. */
  private static boolean mayBeReady(Pod pod) {
    return Stream.concat(
            Stream.of("ContainersReady"),
            pod.getSpec().getReadinessGates().stream().map(PodReadinessGate::getConditionType))
        .allMatch(type -> isTrue(pod, type));
  }

  private static boolean isTrue(Pod pod, String type) {
    return condition(pod, type)
        .filter(condition -> "True".equals(condition.getStatus()))
        .isPresent();
  }

  private static Optional<PodCondition> condition(Pod pod, String type) {
    return pod.getStatus().getConditions().stream()
        .filter(condition -> type.equals(condition.getType()))
        .findFirst();
  }
}
