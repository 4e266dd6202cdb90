package io.kserf.operator.healing.steps;

import io.fabric8.kubernetes.api.model.DeleteOptionsBuilder;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kserf.api.v1alpha1.common.Toleration;
import io.kserf.operator.apiserver.ApiServerErrors;
import io.kserf.operator.apiserver.UrgentRequests;
import io.kserf.operator.conditions.Durations;
import io.kserf.operator.conditions.Listing;
import io.kserf.operator.kubernetes.Json;
import io.kserf.operator.kubernetes.ResourceNames;
import io.kserf.operator.kubernetes.TolerationMatcher;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Releases the pods and volumes of a node whose machine is off, as Kubernetes does itself a minute
 * later.
 *
 * <ol>
 *   <li>The taint {@code out-of-service} keeps new pods away. Kubernetes marks the pods that do not
 *       tolerate it for deletion, and will detach their volumes without asking the node.
 *   <li>Each pod that is marked is declared failed, so that its controller replaces it, and deleted
 *       without waiting for its kubelet.
 *   <li>When the node is back and uses no volume any more, the taint is removed. If the machine has
 *       not rebooted meanwhile, it was not off, which the outcome says.
 * </ol>
 *
 * <p>The order matters: a pod that is deleted before the taint is there may be scheduled to the
 * dead node again.
 */
final class OutOfServiceExecutor implements StepExecutor {
  private static final int MAX_NAMES_LISTED = 3;

  private static final String NOT_OFF =
      "the machine has not rebooted, so it was not off: its pods may have run beside their"
          + " replacements";

  private final KubernetesClient client;
  private final NodeMarkExecutor taintExecutor;
  private final PodRequests podRequests;

  OutOfServiceExecutor(KubernetesClient client, PodRequests podRequests) {
    this.client = client;
    this.taintExecutor = new NodeMarkExecutor(client);
    this.podRequests = podRequests;
  }

  @Override
  public StepOutcome execute(StepRequest request) {
    var taintOutcome = taintExecutor.execute(request);
    if (!(taintOutcome instanceof StepOutcome.Completed)) {
      return taintOutcome;
    }
    var pods = PodRequests.podsOn(request.node(), client);
    if (request.isOutdated()) {
      return StepRequest.OUTDATED;
    }
    var marked = pods.stream().filter(OutOfServiceExecutor::isMarkedForDeletion).toList();
    var problems = podRequests.forEach(marked, this::forceDelete);
    if (!problems.isEmpty()) {
      return new StepOutcome.Retry(
          "%d pods cannot be deleted: %s".formatted(problems.size(), problems.getFirst()));
    }
    if (!marked.isEmpty()) {
      return new StepOutcome.Running("%d pods are being deleted".formatted(marked.size()));
    }
    var unmarked = pods.stream().filter(pod -> !toleratesTaint(pod)).toList();
    return unmarked.isEmpty()
        ? new StepOutcome.Completed(
            ((StepOutcome.Completed) taintOutcome).state(), describePodsWithVolumes(pods))
        : new StepOutcome.Running(
            "Kubernetes has not marked %d pods for deletion yet: %s"
                .formatted(unmarked.size(), names(unmarked)));
  }

  private static boolean isMarkedForDeletion(Pod pod) {
    return pod.getMetadata().getDeletionTimestamp() != null;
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

  /**
   * Names the pods that keep their volumes, as they tolerate the taint; empty if there are none.
   */
  private static String describePodsWithVolumes(List<Pod> pods) {
    var withVolumes =
        pods.stream()
            .filter(
                pod ->
                    Optional.ofNullable(pod.getSpec().getVolumes()).orElse(List.of()).stream()
                        .anyMatch(volume -> volume.getPersistentVolumeClaim() != null))
            .toList();
    return withVolumes.isEmpty()
        ? ""
        : "%d pods tolerate the taint and keep their volumes: %s"
            .formatted(withVolumes.size(), names(withVolumes));
  }

  private static String names(List<Pod> pods) {
    return Listing.ofFirst(
        MAX_NAMES_LISTED, pods.stream().map(ResourceNames::pathOf).toList(), ", ");
  }

  /** Identifies the pod by its UID, because a StatefulSet's next pod has the same name. */
  private void forceDelete(Pod pod) {
    var metadata = pod.getMetadata();
    var disruption =
        Map.of(
            "type", "DisruptionTarget",
            "status", "True",
            "reason", "NodeOutOfService",
            "message", "the node's machine is off");
    var failed =
        Map.of(
            "metadata",
            Map.of("uid", metadata.getUid()),
            "status",
            Map.of("phase", "Failed", "conditions", List.of(disruption)));
    PodRequests.patchStatus(pod, Json.write(failed), client);
    UrgentRequests.send(
        () ->
            client.raw(
                "/api/v1/namespaces/%s/pods/%s"
                    .formatted(metadata.getNamespace(), metadata.getName()),
                "DELETE",
                new DeleteOptionsBuilder()
                    .withGracePeriodSeconds(0L)
                    .withNewPreconditions(null, metadata.getUid())
                    .build()));
  }

  /**
   * Waits until the node has released its volumes: while the taint exists, Kubernetes detaches them
   * without asking the node. The wait ends at the step's timeout, because pods that tolerate the
   * taint keep their volumes.
   */
  @Override
  public StepOutcome undo(StepRequest request) {
    Optional<Node> node;
    try {
      node = request.readNode(client);
    } catch (KubernetesClientException e) {
      return new StepOutcome.Postponed(ApiServerErrors.of(e));
    }
    int inUse =
        node.filter(found -> NodeMarks.of(found).isHeldBy(request.healing(), request.step()))
            .map(OutOfServiceExecutor::volumesInUse)
            .orElse(0);
    var deadline = request.startTime().plus(Durations.parse(request.step().timeout()));
    if (inUse > 0
        && request.clock().instant().isBefore(deadline)
        && !request.healing().isMarkedForDeletion()) {
      return new StepOutcome.Postponed("the node has not released %d volumes yet".formatted(inUse));
    }
    var outcome = taintExecutor.undo(request);
    return outcome instanceof StepOutcome.Completed(var state, _)
            && node.map(NodeMarks::of).filter(NodeMarks::ranSinceRelease).isPresent()
        ? new StepOutcome.Completed(state, NOT_OFF)
        : outcome;
  }

  private static int volumesInUse(Node node) {
    return Optional.ofNullable(node.getStatus().getVolumesInUse()).orElse(List.of()).size();
  }
}
