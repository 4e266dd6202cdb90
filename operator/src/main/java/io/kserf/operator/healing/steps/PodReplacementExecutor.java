package io.kserf.operator.healing.steps;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.kserf.api.v1alpha1.healing.StepPhase;
import io.kserf.operator.kubernetes.ResourceNames;
import io.kserf.operator.kubernetes.apiserver.UrgentRequests;
import io.kserf.operator.kubernetes.tenants.NodePods;
import io.kserf.operator.kubernetes.tenants.TenantLimits;
import io.kserf.operator.kubernetes.watches.Fields;
import io.kserf.operator.kubernetes.watches.StreamingClient;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/**
 * Reads and patches a node's pods as {@link PodReplacement} decides. An instance is for one
 * attempt.
 */
final class PodReplacementExecutor implements StepExecutor {
  /** A pod keeps its deletion cost until its ReplicaSet has adopted it, but no longer than this. */
  private static final Duration ADOPTION_TIMEOUT = Duration.ofSeconds(30);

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
  private final Map<String, Optional<List<Service>>> servicesByNamespace =
      new ConcurrentHashMap<>();

  PodReplacementExecutor(KubernetesClient client, PodRequests podRequests) {
    this.client = client;
    this.podRequests = podRequests;
    pods = StreamingClient.of(client, Pod.class, POD_FIELDS);
  }

  @Override
  public StepOutcome execute(StepRequest request) {
    var all = podsOf(request);
    var detached = new AtomicLong(all.stream().filter(PodReplacement::isDetached).count());
    var isOutdated = new AtomicBoolean();
    var refusals =
        podRequests.forEach(
            all.stream().filter(PodReplacement::isReplaceable).toList(),
            pod -> {
              var owner =
                  ownerOf(pod, ReplicaSet.class)
                      .filter(this::allowsSurge)
                      .filter(_ -> staysInItsServices(pod));
              if (request.isOutdated()) {
                isOutdated.set(true);
              } else if (owner.isPresent()) {
                patch(pod, PodReplacement.detach(pod, owner.get()));
                detached.incrementAndGet();
              }
            });
    if (!refusals.isEmpty()) {
      return new StepOutcome.Retry(
          "%d pods cannot be replaced: %s".formatted(refusals.size(), refusals.getFirst()));
    }
    return isOutdated.get()
        ? StepRequest.OUTDATED
        : new StepOutcome.Completed(
            StepPhase.DONE,
            "replacements were requested for %d of the node's %d pods"
                .formatted(detached.get(), all.size()));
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
    var detached =
        podsOf(request).stream()
            .filter(pod -> PodReplacement.isDetached(pod) && PodReplacement.awaitsAdoption(pod))
            .toList();
    podRequests.forEach(
        detached,
        pod ->
            ownerOf(pod, ReplicaSet.class)
                .filter(owner -> PodReplacement.isDueEarly(pod, owner, request.isNodeBack()))
                .ifPresent(_ -> patch(pod, PodReplacement.reattach(pod, request.isNodeBack()))));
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
    boolean mayWait =
        request.clock().instant().isBefore(request.startTime().plus(ADOPTION_TIMEOUT));
    Predicate<Pod> waits = pod -> mayWait && PodReplacement.awaitsAdoption(pod);
    var annotated = podsOf(request).stream().filter(PodReplacement::isAnnotated).toList();
    var refusals =
        podRequests.forEach(
            annotated,
            pod -> {
              if (!waits.test(pod)) {
                patch(pod, PodReplacement.cleanUp(pod));
              } else if (PodReplacement.isDetached(pod)) {
                patch(pod, PodReplacement.reattach(pod, request.isNodeBack()));
              }
            });
    if (!refusals.isEmpty()) {
      return new StepOutcome.Retry(
          "%d pods cannot be returned to their ReplicaSets: %s"
              .formatted(refusals.size(), refusals.getFirst()));
    }
    return annotated.stream().anyMatch(waits)
        ? new StepOutcome.Running("the ReplicaSets have not adopted their pods yet")
        : StepOutcome.completed(StepPhase.REVERTED);
  }

  private List<Pod> podsOf(StepRequest request) {
    return UrgentRequests.send(() -> NodePods.list(request.node(), pods));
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
