package io.kserf.operator.healing.steps;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.api.v1alpha1.healing.StepPhase;
import io.kserf.operator.kubernetes.ResourceNames;
import io.kserf.operator.kubernetes.apiserver.UrgentRequests;
import io.kserf.operator.kubernetes.tenants.TenantLimits;
import io.kserf.operator.kubernetes.watches.Fields;
import io.kserf.operator.kubernetes.watches.StreamingClient;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

/**
 * Reads and patches a node's pods as {@link PodReplacement} decides. An instance is for one
 * attempt.
 */
final class PodReplacementExecutor implements StepExecutor {
  /** A pod keeps its deletion cost until its ReplicaSet has adopted it, but no longer than this. */
  private static final Duration ADOPTION_TIMEOUT = Duration.ofSeconds(30);

  /**
   * A pod whose changes are refused for this long stays detached, so that its node is not tainted
   * forever.
   */
  private static final Duration REFUSAL_TIMEOUT = Duration.ofMinutes(10);

  /**
   * An admission webhook on the lost node makes each patch hang. The patches then continue in the
   * background, so that the step's timeout applies and a fence is not delayed.
   */
  private static final Duration PATIENCE = Duration.ofSeconds(1);

  private static final StepOutcome UNANSWERED =
      new StepOutcome.Running("the API server has not answered yet");

  /** Marking a pod not ready conflicts with detaching it. */
  private static final int ROUNDS = 3;

  private static final Fields POD_FIELDS =
      Fields.of(
          "metadata.annotations." + PodReplacement.HASH_ANNOTATION,
          "metadata.annotations." + PodReplacement.DELETION_COST,
          "metadata.labels." + PodReplacement.HASH_LABEL,
          "metadata.labels.kserf.io/interchangeable",
          "metadata.ownerReferences",
          "spec.volumes.persistentVolumeClaim.claimName",
          "spec.volumes.ephemeral.volumeClaimTemplate.spec.volumeMode",
          "status.phase",
          "status.containerStatuses.state.running",
          "status.conditions.type",
          "status.conditions.status");
  private static final Fields OWNER_FIELDS =
      Fields.of(
          "metadata.ownerReferences", "spec.replicas", "spec.strategy", "status.readyReplicas");
  private static final Fields SERVICE_FIELDS =
      Fields.of("spec.selector." + PodReplacement.HASH_LABEL);

  private final KubernetesClient client;
  private final StreamingClient<Pod> pods;
  private final PodRequests podRequests;
  private final Map<String, CompletableFuture<StepOutcome>> attempts;
  private final Map<String, Optional<List<Service>>> servicesByNamespace =
      new ConcurrentHashMap<>();

  /**
   * @param attempts the attempts whose outcomes have not been reported yet, by the healing's UID;
   *     shared by all instances
   */
  PodReplacementExecutor(
      KubernetesClient client,
      PodRequests podRequests,
      Map<String, CompletableFuture<StepOutcome>> attempts) {
    this.attempts = attempts;
    this.client = client;
    this.podRequests = podRequests;
    pods = StreamingClient.of(client, Pod.class, POD_FIELDS);
  }

  @Override
  public StepOutcome execute(StepRequest request) {
    var _ =
        attempts.computeIfAbsent(
            request.healing().getMetadata().getUid(),
            _ ->
                CompletableFuture.supplyAsync(
                    () -> StepExecutors.retryIfRefused(() -> detachAll(request, ROUNDS)),
                    Thread::startVirtualThread));
    return awaitAttempt(request);
  }

  /** Returns {@link #UNANSWERED} if an attempt is still running. */
  private StepOutcome awaitAttempt(StepRequest request) {
    var key = request.healing().getMetadata().getUid();
    var attempt = attempts.remove(key);
    if (attempt == null) {
      return StepOutcome.completed(StepPhase.DONE);
    }
    var outcome =
        attempt
            .copy()
            .completeOnTimeout(UNANSWERED, PATIENCE.toMillis(), TimeUnit.MILLISECONDS)
            .join();
    if (outcome.equals(UNANSWERED)) {
      attempts.put(key, attempt);
    }
    return outcome;
  }

  private StepOutcome detachAll(StepRequest request, int rounds) {
    var all = podsOf(request);
    var chosen = new AtomicInteger();
    var patched = new AtomicInteger();
    var refusals =
        podRequests.forEach(
            all.stream().filter(PodReplacement::isReplaceable).toList(),
            pod ->
                ownerOf(pod, ReplicaSet.class)
                    .filter(this::allowsSurge)
                    .filter(_ -> staysInItsServices(pod))
                    .ifPresent(
                        owner -> {
                          chosen.incrementAndGet();
                          if (!request.isOutdated()) {
                            patch(pod, PodReplacement.detach(pod, owner));
                            patched.incrementAndGet();
                          }
                        }));
    if (!refusals.isEmpty()) {
      return new StepOutcome.Retry(
          "%d pods cannot be replaced: %s".formatted(refusals.size(), refusals.getFirst()));
    }
    if (patched.get() == chosen.get()) {
      long detached = patched.get() + all.stream().filter(PodReplacement::isDetached).count();
      return new StepOutcome.Completed(
          StepPhase.DONE,
          "replacements were requested for %d of the node's %d pods"
              .formatted(detached, all.size()));
    }
    if (request.isOutdated()) {
      return StepRequest.OUTDATED;
    }
    return rounds > 1
        ? detachAll(request, rounds - 1)
        : new StepOutcome.Retry("some pods keep changing");
  }

  private boolean allowsSurge(ReplicaSet replicaSet) {
    return ownerOf(replicaSet, Deployment.class).filter(PodReplacement::allowsSurge).isPresent();
  }

  private boolean staysInItsServices(Pod pod) {
    return servicesByNamespace
        .computeIfAbsent(pod.getMetadata().getNamespace(), this::servicesIn)
        .filter(
            services ->
                services.stream().noneMatch(service -> PodReplacement.selectsHashOf(pod, service)))
        .isPresent();
  }

  private Optional<List<Service>> servicesIn(String namespace) {
    var services =
        StreamingClient.of(client, Service.class, SERVICE_FIELDS)
            .inNamespace(namespace)
            .fromCache();
    return UrgentRequests.send(() -> services.listUpTo(TenantLimits.ENDPOINTS, _ -> 1));
  }

  /** Reattaches the pods that are due early. The next call repeats a refused request. */
  StepOutcome followUp(StepRequest request) {
    if (awaitAttempt(request).equals(UNANSWERED)) {
      return UNANSWERED;
    }
    var detached =
        podsOf(request).stream()
            .filter(pod -> PodReplacement.isDetached(pod) && PodReplacement.awaitsAdoption(pod))
            .toList();
    podRequests.forEach(
        detached,
        pod ->
            ownerOf(pod, ReplicaSet.class)
                .filter(owner -> PodReplacement.isDueEarly(pod, owner, request.isNodeBack()))
                .ifPresent(_ -> reattach(pod, request)));
    return detached.isEmpty()
        ? StepOutcome.completed(StepPhase.DONE)
        : new StepOutcome.Running("pods are detached");
  }

  /** The step's timeout does not apply, because a pod must not stay detached. */
  @Override
  public StepOutcome undo(StepRequest request) {
    var outcome = StepExecutors.retryIfRefused(() -> reattachAll(request));
    return outcome instanceof StepOutcome.Completed
        ? outcome
        : new StepOutcome.Postponed(outcome.detail());
  }

  private StepOutcome reattachAll(StepRequest request) {
    if (awaitAttempt(request).equals(UNANSWERED)) {
      return UNANSWERED;
    }
    var healings = client.resources(SerfHealing.class).withoutLabel(SerfHealing.FINISHED_LABEL);
    if (UrgentRequests.send(healings::list).getItems().stream()
        .anyMatch(other -> PodReplacement.isNeededBy(other, request.healing()))) {
      return new StepOutcome.Completed(
          StepPhase.REVERTED, "another healing still needs the replacements");
    }
    var elapsed = Duration.between(request.startTime(), request.clock().instant());
    boolean mayWait = elapsed.compareTo(ADOPTION_TIMEOUT) < 0;
    Predicate<Pod> waits = pod -> mayWait && PodReplacement.awaitsAdoption(pod);
    var annotated = podsOf(request).stream().filter(PodReplacement::isAnnotated).toList();
    var refusals =
        podRequests.forEach(
            annotated,
            pod -> {
              if (!waits.test(pod)) {
                patch(pod, PodReplacement.cleanUp(pod));
              } else if (PodReplacement.isDetached(pod)) {
                reattach(pod, request);
              }
            });
    if (!refusals.isEmpty()) {
      var problem =
          "%d pods cannot be returned to their ReplicaSets, so delete them: %s"
              .formatted(refusals.size(), refusals.getFirst());
      return elapsed.compareTo(REFUSAL_TIMEOUT) < 0
          ? new StepOutcome.Retry(problem)
          : new StepOutcome.Completed(StepPhase.REVERTED, problem);
    }
    return annotated.stream().anyMatch(waits)
        ? new StepOutcome.Running("the ReplicaSets have not adopted their pods yet")
        : StepOutcome.completed(StepPhase.REVERTED);
  }

  private void reattach(Pod pod, StepRequest request) {
    patch(
        pod,
        PodReplacement.reattach(
            pod, request.isNodeBack(), request.healing().getSpec().failureTime()));
  }

  private List<Pod> podsOf(StepRequest request) {
    return PodRequests.podsOn(request.node(), pods);
  }

  private <T extends HasMetadata> Optional<T> ownerOf(HasMetadata object, Class<T> kind) {
    var owners =
        StreamingClient.of(client, kind, OWNER_FIELDS)
            .inNamespace(object.getMetadata().getNamespace());
    return object.getMetadata().getOwnerReferences().stream()
        .filter(reference -> HasMetadata.getKind(kind).equals(reference.getKind()))
        .findFirst()
        .flatMap(reference -> UrgentRequests.send(() -> owners.get(reference.getName())))
        .filter(object::hasOwnerReferenceFor);
  }

  private void patch(Pod pod, ObjectNode patch) {
    var namespace = pods.inNamespace(pod.getMetadata().getNamespace());
    UrgentRequests.send(
        () ->
            namespace.patch(
                ResourceNames.nameOf(pod), PatchType.STRATEGIC_MERGE, patch.toString()));
  }
}
