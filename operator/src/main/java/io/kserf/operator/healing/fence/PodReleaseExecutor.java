package io.kserf.operator.healing.fence;

import io.fabric8.kubernetes.api.model.DeleteOptionsBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.kserf.api.v1alpha1.common.Toleration;
import io.kserf.api.v1alpha1.healing.StepPhase;
import io.kserf.healing.actions.steps.NodeMarks;
import io.kserf.healing.actions.steps.StepOutcome;
import io.kserf.healing.actions.steps.StepRequest;
import io.kserf.operator.common.resources.TolerationMatcher;
import io.kserf.operator.healing.steps.PodRequests;
import io.kserf.operator.kubernetes.Json;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Deletes the pods of a node whose machine is off, as Kubernetes does itself a minute later. The
 * node must have the taint {@code out-of-service}, with which Kubernetes detaches their volumes.
 *
 * <ol>
 *   <li>Each pod that does not tolerate the taint is marked for deletion, so that no kubelet starts
 *       it again. Kubernetes does that too, but does not repeat a refused request.
 *   <li>In the next attempt, after the proof was checked again, the pod is declared failed, so that
 *       its controller replaces it, and is deleted without waiting for its kubelet.
 * </ol>
 *
 * <p>The release waits only for the pods that existed at the proof, because a workload can bind new
 * pods to the node without end. A later pod has never run. The taint stays until the node is back,
 * so the kubelet rejects that pod unless it tolerates the taint, and then Kubernetes does not
 * replace it.
 */
final class PodReleaseExecutor {
  private final KubernetesClient client;
  private final PodRequests podRequests;

  PodReleaseExecutor(KubernetesClient client, PodRequests podRequests) {
    this.client = client;
    this.podRequests = podRequests;
  }

  StepOutcome execute(String node, Instant proofTime, BooleanSupplier mayAct) {
    var pods = PodRequests.podsOn(node, client).stream().filter(this::needsRelease).toList();
    if (!mayAct.getAsBoolean()) {
      return StepRequest.OUTDATED;
    }
    var awaited = pods.stream().filter(pod -> existedAt(proofTime, pod)).toList();
    var problems = podRequests.forEach(awaited, this::markOrForceDelete);
    if (mayAct.getAsBoolean()) {
      // A later pod may keep a volume attached. If its deletion fails, it is left to Kubernetes.
      var later = pods.stream().filter(pod -> !existedAt(proofTime, pod));
      podRequests.forEach(later.filter(Pod::isMarkedForDeletion).toList(), this::forceDelete);
    }
    if (!problems.isEmpty()) {
      return new StepOutcome.Retry(
          "%d pods cannot be deleted: %s".formatted(problems.size(), problems.getFirst()));
    }
    return awaited.isEmpty()
        ? StepOutcome.completed(StepPhase.DONE)
        : new StepOutcome.Running("%d pods are being deleted".formatted(awaited.size()));
  }

  private boolean needsRelease(Pod pod) {
    return pod.isMarkedForDeletion() ? !isReleased(pod) : !toleratesTaint(pod);
  }

  /** The operator's clock may be behind, but no pod starts running on a machine that is off. */
  private static boolean existedAt(Instant proofTime, Pod pod) {
    return "Running".equals(pod.getStatus().getPhase())
        || !Instant.parse(pod.getMetadata().getCreationTimestamp()).isAfter(proofTime);
  }

  /** A finalizer keeps such a pod in the API server, but no kubelet starts it again. */
  private static boolean isReleased(Pod pod) {
    return Long.valueOf(0).equals(pod.getMetadata().getDeletionGracePeriodSeconds())
        && List.of("Failed", "Succeeded").contains(String.valueOf(pod.getStatus().getPhase()));
  }

  private boolean toleratesTaint(Pod pod) {
    var json = client.getKubernetesSerialization();
    var tolerations =
        Optional.ofNullable(pod.getSpec().getTolerations()).orElse(List.of()).stream()
            .map(toleration -> json.convertValue(toleration, Toleration.class))
            .toList();
    var taint = NodeMarks.OUT_OF_SERVICE;
    return TolerationMatcher.tolerates(
        tolerations, taint.key(), taint.value(), taint.effect().text());
  }

  private void markOrForceDelete(Pod pod) {
    if (pod.isMarkedForDeletion()) {
      forceDelete(pod);
    } else {
      delete(pod, 1); // The pod's own grace period may be zero, which would remove it at once.
    }
  }

  private void forceDelete(Pod pod) {
    var disruption =
        Map.of(
            "type", "DisruptionTarget",
            "status", "True",
            "reason", "NodeOutOfService",
            "message", "the node's machine is off");
    var failed =
        Map.of(
            "metadata",
            Map.of("uid", pod.getMetadata().getUid()),
            "status",
            Map.of("phase", "Failed", "conditions", List.of(disruption)));
    PodRequests.patchStatus(pod, Json.write(failed), client);
    delete(pod, 0);
  }

  /** Identifies the pod by its UID, because a StatefulSet's next pod has the same name. */
  private void delete(Pod pod, long gracePeriodSeconds) {
    PodRequests.delete(
        pod,
        new DeleteOptionsBuilder()
            .withGracePeriodSeconds(gracePeriodSeconds)
            .withNewPreconditions(null, pod.getMetadata().getUid())
            .build(),
        client);
  }
}
