package io.kserf.operator.healing.steps;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateRunning;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.kserf.api.v1alpha1.healing.HealingStep;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.api.v1alpha1.healing.StepPhase;
import io.kserf.operator.healing.traffic.PodChanges;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The rules of the step {@code replacePods}. Pure.
 *
 * <p>The step <em>detaches</em> a pod by moving its label {@code pod-template-hash} into an
 * annotation. The ReplicaSet no longer counts the pod and starts another, while the old pod stays
 * in its Services. The ReplicaSet remains the pod's owner, though not its controller, so deleting
 * the Deployment deletes the pod even if no operator runs.
 *
 * <p>To <em>reattach</em> the pod, the step restores the label. The ReplicaSet adopts the pod, and
 * deletes as many pods as exceed its current size, the unready ones first. Kserf itself deletes no
 * pod, and keeps no record apart from the annotation.
 */
final class PodReplacement {
  static final String HASH_LABEL = "pod-template-hash";
  static final String HASH_ANNOTATION = "kserf.io/pod-template-hash";
  static final String DELETION_COST = "controller.kubernetes.io/pod-deletion-cost";

  // These deletion costs are unusual enough to be told from a user's own.
  private static final String DELETE_LAST = "2147480001";
  private static final String DELETE_FIRST = "-2147480001";

  private static final Pattern HASH = Pattern.compile("[a-z0-9]{1,63}");

  private PodReplacement() {}

  /**
   * A pod that has never run is skipped, because it may be a replacement that tolerates the node's
   * taint. A replacement could not get a volume that is attached to the lost node.
   */
  static boolean isReplaceable(Pod pod) {
    return isRunning(pod)
        && hasController(pod)
        && HASH.matcher(pod.getMetadata().getLabels().getOrDefault(HASH_LABEL, "")).matches()
        && PodChanges.isInterchangeable(pod)
        && pod.getSpec().getVolumes().stream()
            .allMatch(
                volume ->
                    volume.getPersistentVolumeClaim() == null && volume.getEphemeral() == null);
  }

  /** Whether a rollout would also run more pods than the Deployment has replicas. */
  static boolean allowsSurge(Deployment deployment) {
    var rollingUpdate = deployment.getSpec().getStrategy().getRollingUpdate();
    return rollingUpdate != null
        && !String.valueOf(rollingUpdate.getMaxSurge().getValue()).matches("0+%?");
  }

  /** A Service from {@code kubectl expose pod} selects the label, and would lose the pod. */
  static boolean selectsHashOf(Pod pod, Service service) {
    return Objects.equals(
        service.getSpec().getSelector().get(HASH_LABEL),
        pod.getMetadata().getLabels().get(HASH_LABEL));
  }

  /**
   * Whether a detached pod is reattached before the step is undone. It must not outlive a rollout
   * or a scale-down to zero. Once it works again, its Deployment must not wait for a replacement
   * that may never become ready.
   */
  static boolean isDueEarly(Pod pod, ReplicaSet owner, boolean isNodeBack) {
    int replicas = owner.getSpec().getReplicas();
    int ready = Objects.requireNonNullElse(owner.getStatus().getReadyReplicas(), 0);
    return replicas == 0 || (isNodeBack && PodChanges.isReady(pod) && ready < replicas);
  }

  /** Whether the step has annotated the pod. A forged value could never be restored as a label. */
  static boolean isAnnotated(Pod pod) {
    return HASH.matcher(annotation(pod, HASH_ANNOTATION)).matches();
  }

  static boolean isDetached(Pod pod) {
    return isAnnotated(pod) && !pod.getMetadata().getLabels().containsKey(HASH_LABEL);
  }

  /** A ReplicaSet adopts only active pods. */
  static boolean awaitsAdoption(Pod pod) {
    return isRunning(pod) && !hasController(pod);
  }

  /** Returns a strategic merge patch, as the following methods do. */
  static ObjectNode detach(Pod pod, ReplicaSet owner) {
    var patch = patchOf(pod);
    // A duplicate of this request must not arrive after the step has been undone.
    patch.withObject("/metadata").put("resourceVersion", pod.getMetadata().getResourceVersion());
    patch.withObject("/metadata/labels").putNull(HASH_LABEL);
    patch
        .withObject("/metadata/annotations")
        .put(HASH_ANNOTATION, pod.getMetadata().getLabels().get(HASH_LABEL));
    patch
        .withArray("/metadata/ownerReferences")
        .addObject()
        .put("uid", owner.getMetadata().getUid())
        .put("controller", false);
    return patch;
  }

  /**
   * Among equally ready pods, the ReplicaSet is to keep the old one, which may have state in
   * memory. It is to keep the replacement if the old pod only seems ready because its node cannot
   * report, or if the old pod has restarted, as a leader does that has lost its Lease.
   */
  static ObjectNode reattach(Pod pod, boolean isNodeBack, Instant failureTime) {
    var patch = withLabel(pod);
    boolean isDispensable =
        isNodeBack ? hasStartedSince(pod, failureTime) : PodChanges.isReady(pod);
    if (!hasCostOfUser(pod)) {
      patch
          .withObject("/metadata/annotations")
          .put(DELETION_COST, isDispensable ? DELETE_FIRST : DELETE_LAST);
    }
    return patch;
  }

  private static boolean hasStartedSince(Pod pod, Instant time) {
    return pod.getStatus().getContainerStatuses().stream()
        .flatMap(
            container ->
                Optional.ofNullable(container.getState())
                    .map(ContainerState::getRunning)
                    .map(ContainerStateRunning::getStartedAt)
                    .stream())
        .anyMatch(start -> Instant.parse(start).isAfter(time));
  }

  /**
   * If several policies have run the step on one Node, the last one to undo it reattaches the pods.
   */
  static boolean isNeededBy(SerfHealing other, SerfHealing undoing) {
    var title = new HealingStep.ReplacePods().title();
    return other.getSpec().node().equals(undoing.getSpec().node())
        && other.getStatus() != null
        && other.getStatus().steps().stream()
            .anyMatch(step -> step.name().equals(title) && step.phase() == StepPhase.DONE);
  }

  /** Removes the step's annotations, and restores the label if that has not happened yet. */
  static ObjectNode cleanUp(Pod pod) {
    var patch = withLabel(pod);
    var annotations = patch.withObject("/metadata/annotations").putNull(HASH_ANNOTATION);
    if (!hasCostOfUser(pod)) {
      annotations.putNull(DELETION_COST);
    }
    return patch;
  }

  private static ObjectNode withLabel(Pod pod) {
    var patch = patchOf(pod);
    if (isDetached(pod)) {
      patch.withObject("/metadata/labels").put(HASH_LABEL, annotation(pod, HASH_ANNOTATION));
    }
    return patch;
  }

  private static ObjectNode patchOf(Pod pod) {
    var patch = JsonNodeFactory.instance.objectNode();
    patch.putObject("metadata").put("uid", pod.getMetadata().getUid());
    return patch;
  }

  private static boolean hasCostOfUser(Pod pod) {
    return !List.of("", DELETE_FIRST, DELETE_LAST).contains(annotation(pod, DELETION_COST));
  }

  private static String annotation(Pod pod, String key) {
    return pod.getMetadata().getAnnotations().getOrDefault(key, "");
  }

  private static boolean isRunning(Pod pod) {
    return "Running".equals(pod.getStatus().getPhase()) && !pod.isMarkedForDeletion();
  }

  private static boolean hasController(Pod pod) {
    return pod.getMetadata().getOwnerReferences().stream()
        .anyMatch(owner -> Boolean.TRUE.equals(owner.getController()));
  }
}
