package io.kserf.operator.healing.steps;

import io.fabric8.kubernetes.api.model.DeleteOptionsBuilder;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.policy.v1.EvictionBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kserf.api.v1alpha1.healing.StepPhase;
import io.kserf.operator.kubernetes.ResourceNames;
import io.kserf.operator.kubernetes.apiserver.ApiServerErrors;
import io.kserf.operator.kubernetes.conditions.Listing;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Evicts a node's pods, as {@code kubectl drain} does: with the Eviction API, which respects
 * PodDisruptionBudgets. Pods of DaemonSets and static pods stay. A pod counts as gone once its
 * eviction is accepted: on a dead node no kubelet confirms it.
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
  private static final String STATIC_POD_ANNOTATION = "kubernetes.io/config.mirror";
  private static final Set<String> FINISHED_PHASES = Set.of("Succeeded", "Failed");

  private final KubernetesClient client;

  EvictionExecutor(KubernetesClient client) {
    this.client = client;
  }

  @Override
  public StepOutcome execute(StepRequest request) {
    var pods = podsToEvict(request.node());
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
          ? StepOutcome.completed(StepPhase.DONE)
          : new StepOutcome.Running(
              "%d pods are still to be evicted".formatted(pods.size() - tried));
    }
    return new StepOutcome.Retry(
        "%d pods cannot be evicted: %s"
            .formatted(refusals.size(), Listing.ofFirst(MAX_NAMES_LISTED, refusals, "; ")));
  }

  /**
   * Returns the pods in random order, so that pods that cannot be evicted do not block the others.
   */
  private List<Pod> podsToEvict(String node) {
    var pods =
        PodRequests.podsOn(node, client).stream()
            .filter(EvictionExecutor::isToBeEvicted)
            .collect(Collectors.toCollection(ArrayList::new));
    Collections.shuffle(pods);
    return pods;
  }

  private static boolean isToBeEvicted(Pod pod) {
    var meta = pod.getMetadata();
    var owners = Optional.ofNullable(meta.getOwnerReferences()).orElse(List.of());
    var annotations = Optional.ofNullable(meta.getAnnotations()).orElse(Map.of());
    return meta.getDeletionTimestamp() == null
        && !FINISHED_PHASES.contains(pod.getStatus().getPhase())
        && !annotations.containsKey(STATIC_POD_ANNOTATION)
        && owners.stream().map(OwnerReference::getKind).noneMatch("DaemonSet"::equals);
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
