package io.kserf.operator.healing.steps;

import io.fabric8.kubernetes.api.model.DeleteOptionsBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.policy.v1.EvictionBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kserf.api.v1alpha1.healing.HealingStep;
import io.kserf.api.v1alpha1.healing.StepPhase;
import io.kserf.healing.actions.steps.StepOutcome;
import io.kserf.healing.actions.steps.StepRequest;
import io.kserf.healing.permission.PodConsent;
import io.kserf.healing.permission.Pods;
import io.kserf.healing.permission.SkipReason;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.common.util.Listing;
import io.kserf.operator.kubernetes.apiserver.ApiServerErrors;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;

/**
 * Evicts the pods of a node that consent to it, as {@code kubectl drain} does: with the Eviction
 * API, which respects PodDisruptionBudgets. A pod counts as gone once its eviction is accepted: on
 * a dead node no kubelet confirms it.
 */
final class EvictionExecutor implements StepExecutor {
  /**
   * The maximum number of evictions in one attempt. The remaining pods are evicted in later
   * attempts.
   */
  private static final int MAX_EVICTIONS = 20;

  /** The time limit for one attempt, because an admission webhook may delay every request. */
  private static final Duration TIME_LIMIT = Duration.ofSeconds(2);

  private static final int MAX_NAMES_LISTED = 3;

  private final HealingStep.Eviction step;
  private final KubernetesClient client;

  EvictionExecutor(HealingStep.Eviction step, KubernetesClient client) {
    this.step = step;
    this.client = client;
  }

  @Override
  public StepOutcome execute(StepRequest request) {
    var pods = new ArrayList<Pod>();
    var skipped = new HashMap<String, SkipReason>();
    var workloads = new WorkloadReader(client, request);
    for (var pod : PodRequests.podsOn(request.node(), PodRequests.podsWithConsent(client))) {
      if (!Pods.isActive(pod)) {
        continue;
      }
      var objection =
          PodConsent.objectionToMove(
              pod, () -> workloads.deploymentOf(pod), step.deleteEmptyDirData());
      if (objection.isPresent()) {
        skipped.put(ResourceNames.pathOf(pod), objection.get());
      } else if (Instant.parse(pod.getMetadata().getCreationTimestamp())
          .isAfter(request.startTime())) {
        skipped.put(ResourceNames.pathOf(pod), SkipReason.NEW_POD);
      } else {
        pods.add(pod);
      }
    }
    // In a random order, pods that cannot be evicted do not block the others.
    Collections.shuffle(pods);
    return evictAll(
        pods,
        new StepOutcome.PodReport(SkipReason.count(step.title(), skipped), 0, List.of()),
        request);
  }

  private StepOutcome evictAll(List<Pod> pods, StepOutcome.PodReport report, StepRequest request) {
    if (request.isOutdated()) {
      return StepRequest.OUTDATED;
    }
    var refusals = new ArrayList<String>();
    long end = System.nanoTime() + TIME_LIMIT.toNanos();
    int tried = 0;
    while (tried < Math.min(pods.size(), MAX_EVICTIONS) && System.nanoTime() - end < 0) {
      var pod = pods.get(tried++);
      try {
        evict(pod);
      } catch (StepException e) {
        refusals.add(ResourceNames.pathOf(pod) + ": " + e.getMessage());
      }
    }
    if (refusals.isEmpty()) {
      return pods.size() <= tried
          ? new StepOutcome.Completed(StepPhase.DONE, "", Optional.of(report))
          : new StepOutcome.Running(
              "%d pods are still to be evicted".formatted(pods.size() - tried));
    }
    Collections.sort(refusals); // An unchanged message is neither written nor logged again.
    return new StepOutcome.Retry(
        "%d pods cannot be evicted: %s"
            .formatted(refusals.size(), Listing.ofFirst(MAX_NAMES_LISTED, refusals, "; ")));
  }

  private void evict(Pod pod) {
    var meta = pod.getMetadata();
    var eviction =
        new EvictionBuilder()
            .withNewMetadata()
            .withName(meta.getName())
            .withNamespace(meta.getNamespace())
            .endMetadata()
            .withDeleteOptions(
                new DeleteOptionsBuilder().withNewPreconditions(null, meta.getUid()).build())
            .build();
    try {
      if (!client.pods().resource(pod).evict(eviction)) {
        throw new StepException("its PodDisruptionBudget allows no eviction");
      }
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
        throw new StepException(ApiServerErrors.of(e));
      }
    }
  }

  @Override
  public StepOutcome undo(StepRequest request) {
    return new StepOutcome.Completed(StepPhase.REVERTED, "evicted pods are not moved back");
  }
}
