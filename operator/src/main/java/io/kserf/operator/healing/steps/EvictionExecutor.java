package io.kserf.operator.healing.steps;

import io.fabric8.kubernetes.api.model.DeleteOptionsBuilder;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.policy.v1.EvictionBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kserf.api.v1alpha1.healing.StepState;
import io.kserf.operator.apiserver.ApiServerErrors;
import io.kserf.operator.conditions.Listing;
import io.kserf.operator.kubernetes.ResourceNames;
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
  /** Most evictions in one attempt; the others follow. */
  private static final int MAX_EVICTIONS = 20;

  /** Longest time for one attempt: an admission webhook may delay every answer. */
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
      evict(pod).ifPresent(why -> refusals.add(ResourceNames.pathOf(pod) + ": " + why));
    }
    if (refusals.isEmpty()) {
      return pods.size() <= tried
          ? StepOutcome.completed(StepState.DONE)
          : new StepOutcome.Running(
              "%d pods are still to be evicted".formatted(pods.size() - tried));
    }
    return new StepOutcome.Retry(
        "%d pods stay: %s"
            .formatted(refusals.size(), Listing.ofFirst(MAX_NAMES_LISTED, refusals, "; ")));
  }

  /**
   * In another order each time: pods that cannot be evicted must not keep the others from being
   * tried.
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

  /** Why the pod was not evicted; empty if it was. */
  private Optional<String> evict(Pod pod) {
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
      boolean evicted = client.pods().resource(pod).evict(eviction);
      return evicted ? Optional.empty() : Optional.of("its PodDisruptionBudget allows no eviction");
    } catch (KubernetesClientException e) {
      return e.getCode() == HttpURLConnection.HTTP_NOT_FOUND
          ? Optional.empty()
          : Optional.of(ApiServerErrors.of(e));
    }
  }

  @Override
  public StepOutcome undo(StepRequest request) {
    return new StepOutcome.Completed(StepState.REVERTED, "evicted pods are not moved back");
  }
}
