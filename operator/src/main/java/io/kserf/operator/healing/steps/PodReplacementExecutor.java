package io.kserf.operator.healing.steps;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.DeleteOptionsBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.kserf.api.v1alpha1.healing.StepPhase;
import io.kserf.healing.actions.steps.PodReplacement;
import io.kserf.healing.actions.steps.StepOutcome;
import io.kserf.healing.actions.steps.StepOutcome.PodReport;
import io.kserf.healing.actions.steps.StepRequest;
import io.kserf.healing.permission.Pods;
import io.kserf.healing.permission.SkipReason;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.kubernetes.apiserver.UrgentRequests;
import io.kserf.operator.kubernetes.watches.StreamingClient;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads and writes a node's pods as {@link PodReplacement} decides. The step is executed again and
 * again until it is undone, because replacements become ready and further pods become due.
 */
final class PodReplacementExecutor implements StepExecutor {
  private static final Logger LOG = LoggerFactory.getLogger(PodReplacementExecutor.class);

  /**
   * A pod whose changes are refused for this long stays detached, so that its node is not tainted
   * forever.
   */
  private static final Duration REFUSAL_TIMEOUT = Duration.ofMinutes(10);

  private final KubernetesClient client;
  private final PodRequests podRequests;

  PodReplacementExecutor(KubernetesClient client, PodRequests podRequests) {
    this.client = client;
    this.podRequests = podRequests;
  }

  @Override
  public StepOutcome execute(StepRequest request) {
    var pods = podsOf(request);
    var workloads = new WorkloadReader(client, request);
    var detached = detachedAmong(pods, request);
    var refusals =
        podRequests.forEach(
            detached,
            pod -> {
              if (PodReplacement.isReplaced(pod, detached, workloads)) {
                deleteOld(pod);
              } else if (PodReplacement.worksAgain(pod, request)) {
                reattach(pod, detached, workloads);
              }
            });
    StepOutcome outcome;
    if (request.downFor().isPresent()) {
      outcome = detach(pods, workloads, request);
    } else if (detached.isEmpty()) {
      outcome = StepOutcome.completed(StepPhase.DONE);
    } else {
      outcome = new StepOutcome.Running("pods are detached");
    }
    return refusals.isEmpty() ? outcome : refused(refusals);
  }

  private StepOutcome detach(List<Pod> pods, WorkloadReader workloads, StepRequest request) {

    var candidates =
        pods.stream().filter(pod -> Pods.isActive(pod) && !PodReplacement.isDetached(pod)).toList();
    var skipped = new ConcurrentHashMap<String, SkipReason>();
    var patched = new ConcurrentLinkedQueue<Pod>();
    var refusals =
        podRequests.forEach(
            candidates,
            pod -> {
              var reason = PodReplacement.reasonToSkip(pod, workloads, request);
              if (reason.isPresent()) {
                skipped.put(ResourceNames.pathOf(pod), reason.get());
              } else if (!request.isOutdated()) {
                var deployment = workloads.deploymentOf(pod).orElseThrow();
                patch(
                    pod,
                    PodReplacement.detach(pod, deployment, request.healing()),
                    PodRequests.pods(client));
                patched.add(pod);
              }
            });
    if (!refusals.isEmpty()) {
      return refused(refusals);
    }
    if (skipped.size() + patched.size() < candidates.size()) {
      return request.isOutdated()
          ? StepRequest.OUTDATED
          : new StepOutcome.Running("some pods have changed since they were read");
    }
    long requested = patched.size() + pods.stream().filter(PodReplacement::isDetached).count();
    var detached = detachedAmong(pods, request);
    var report =
        new PodReport(
            SkipReason.count(request.step().title(), skipped),
            patched.size() + detached.size(),
            PodReplacement.pending(request.healing(), detached, patched, workloads));
    return new StepOutcome.Completed(
        StepPhase.DONE,
        "replacements were requested for %d of the node's %d pods"
            .formatted(requested, requested + skipped.size()),
        Optional.of(report));
  }

  private static StepOutcome refused(List<String> refusals) {
    return new StepOutcome.Retry(
        "%d pods cannot be replaced: %s".formatted(refusals.size(), refusals.getFirst()));
  }

  /** The step's timeout does not apply, because a pod must not stay detached. */
  @Override
  public StepOutcome undo(StepRequest request) {
    var outcome = StepExecutors.retryIfRefused(() -> deleteOrReattachAll(request));
    return outcome instanceof StepOutcome.Completed
        ? outcome
        : new StepOutcome.Postponed(outcome.detail());
  }

  private StepOutcome deleteOrReattachAll(StepRequest request) {

    var detached = detachedAmong(podsOf(request), request);
    if (detached.isEmpty()) {
      return StepOutcome.completed(StepPhase.REVERTED);
    }
    // A ReplicaSet would prefer the ready pod of a deleted Node to a replacement that is starting.
    boolean isNodeDeleted = client.nodes().withName(request.node()).get() == null;
    var workloads = new WorkloadReader(client, request);
    var refusals =
        podRequests.forEach(
            detached,
            pod -> {
              if (isNodeDeleted || PodReplacement.isReplaced(pod, detached, workloads)) {
                deleteOld(pod);
              } else {
                reattach(pod, detached, workloads);
              }
            });
    if (refusals.isEmpty()) {
      return new StepOutcome.Running("the detached pods are checked again");
    }
    var problem =
        "%d pods cannot be returned to their ReplicaSets, so delete them: %s"
            .formatted(refusals.size(), refusals.getFirst());
    return request.clock().instant().isBefore(request.startTime().plus(REFUSAL_TIMEOUT))
        ? new StepOutcome.Retry(problem)
        : new StepOutcome.Completed(StepPhase.REVERTED, problem);
  }

  /** Returns the pods that this healing still has to delete or reattach, the ready ones first. */
  private static List<Pod> detachedAmong(List<Pod> pods, StepRequest request) {
    return pods.stream()
        .filter(pod -> !pod.isMarkedForDeletion())
        .filter(pod -> PodReplacement.isDetachedBy(pod, request.healing()))
        .sorted(Comparator.comparing(Pods::isReady).reversed())
        .toList();
  }

  private List<Pod> podsOf(StepRequest request) {
    return PodRequests.podsOn(request.node(), PodRequests.podsWithConsent(client));
  }

  /**
   * Left to itself, the ReplicaSet might delete the replacement after it has started to serve, or
   * delete another pod. This deletion fails instead if the replacement has changed since it was
   * read. The dry run keeps a refused patch from costing one replacement after another.
   */
  private void reattach(Pod pod, List<Pod> detached, WorkloadReader workloads) {
    var patch = PodReplacement.reattach(pod, workloads.replicaSetOf(pod).orElseThrow());
    var replacement = PodReplacement.startingReplacementOf(pod, detached, workloads);
    if (replacement.isPresent()) {
      patch(pod, patch, PodRequests.pods(client).dryRun());
      delete(replacement.get());
    }
    patch(pod, patch, PodRequests.pods(client));
    log(
        pod,
        "was returned to its ReplicaSet"
            + replacement
                .map(
                    it ->
                        ", and its unready replacement "
                            + ResourceNames.nameOf(it)
                            + " was deleted")
                .orElse(""));
  }

  private void deleteOld(Pod pod) {
    delete(pod);
    log(pod, "was deleted, because it is replaced or no longer needed");
  }

  private static void log(Pod pod, String change) {
    LOG.info(
        "SerfHealing {}: node {}: pod {} {}",
        ResourceNames.annotation(pod, PodReplacement.HEALING_ANNOTATION),
        pod.getSpec().getNodeName(),
        ResourceNames.pathOf(pod),
        change);
  }

  private static void patch(Pod pod, ObjectNode patch, StreamingClient<Pod> allPods) {
    var pods = allPods.inNamespace(pod.getMetadata().getNamespace());
    UrgentRequests.send(
        () -> pods.patch(ResourceNames.nameOf(pod), PatchType.STRATEGIC_MERGE, patch.toString()));
  }

  /** Deletes a pod with its grace period, unless the pod has changed since it was read. */
  private void delete(Pod pod) {
    var metadata = pod.getMetadata();
    PodRequests.delete(
        pod,
        new DeleteOptionsBuilder()
            .withNewPreconditions(metadata.getResourceVersion(), metadata.getUid())
            .build(),
        client);
  }
}
