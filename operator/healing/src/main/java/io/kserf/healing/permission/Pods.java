package io.kserf.healing.permission;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.util.Optional;

/** Kubernetes' own terms for the state of a pod. Pure. */
public final class Pods {
  /** The type of the condition that decides whether Services send requests to a pod. */
  public static final String READY = "Ready";

  private Pods() {}

  /** Whether the pod has neither finished nor been deleted, so that its controller counts it. */
  public static boolean isActive(Pod pod) {
    var phase = pod.getStatus().getPhase();
    return !pod.isMarkedForDeletion() && !"Succeeded".equals(phase) && !"Failed".equals(phase);
  }

  public static boolean isReady(Pod pod) {
    return isTrue(pod, READY);
  }

  /** Whether the pod has been ready since this time, or longer. */
  public static boolean isReadySince(Pod pod, Instant time) {
    for (var condition : pod.getStatus().getConditions()) {
      if (READY.equals(condition.getType()) && condition.getLastTransitionTime() != null) {
        return isReady(pod) && !Instant.parse(condition.getLastTransitionTime()).isAfter(time);
      }
    }
    return false;
  }

  /** Marks change only the condition {@code Ready}, so this is what the kubelet last reported. */
  public static boolean hasReadyContainers(Pod pod) {
    return isTrue(pod, "ContainersReady");
  }

  /** Whether the pod has a condition of this type with the status {@code True}. */
  public static boolean isTrue(Pod pod, String type) {
    return pod.getStatus().getConditions().stream()
        .anyMatch(it -> type.equals(it.getType()) && "True".equals(it.getStatus()));
  }

  public static Optional<OwnerReference> controllerOf(Pod pod) {
    return pod.getMetadata().getOwnerReferences().stream()
        .filter(owner -> Boolean.TRUE.equals(owner.getController()))
        .findFirst();
  }

  public static boolean isControlledBy(Pod pod, HasMetadata owner) {
    return controllerOf(pod)
        .filter(controller -> controller.getUid().equals(owner.getMetadata().getUid()))
        .isPresent();
  }

  /** Compares by the API server's clock, in whole seconds. */
  public static boolean isOlderThan(Pod pod, HasMetadata object) {
    return Instant.parse(pod.getMetadata().getCreationTimestamp())
        .isBefore(Instant.parse(object.getMetadata().getCreationTimestamp()));
  }
}
