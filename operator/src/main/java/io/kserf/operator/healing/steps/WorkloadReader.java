package io.kserf.operator.healing.steps;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.kserf.healing.actions.steps.PodReplacement;
import io.kserf.healing.actions.steps.PodReplacement.Replicas;
import io.kserf.healing.actions.steps.StepRequest;
import io.kserf.operator.common.resources.TenantLimits;
import io.kserf.operator.kubernetes.apiserver.UrgentRequests;
import io.kserf.operator.kubernetes.watches.Fields;
import io.kserf.operator.kubernetes.watches.StreamingClient;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Reads the owners, replicas and Services of pods. An instance is for one attempt at a step, and
 * reads each object once, so that all pods of a workload are judged by the same state. Thread-safe.
 * All methods block.
 */
final class WorkloadReader implements PodReplacement.Workloads {
  private static final Fields OWNER_FIELDS =
      Fields.of(
          "metadata.ownerReferences",
          "spec.replicas",
          "spec.minReadySeconds",
          "spec.strategy",
          "spec.selector.matchLabels",
          "status.conditions.type",
          "status.conditions.message");
  private static final Fields REPLICA_FIELDS =
      Fields.of(
          "metadata.ownerReferences",
          "spec.nodeName",
          "status.phase",
          "status.conditions.type",
          "status.conditions.status",
          "status.conditions.message",
          "status.conditions.lastTransitionTime");
  private static final Fields SERVICE_FIELDS =
      Fields.of("spec.selector." + PodReplacement.HASH_LABEL);

  private final KubernetesClient client;
  private final StepRequest request;
  private final Map<String, Optional<ReplicaSet>> replicaSets = new ConcurrentHashMap<>();
  private final Map<String, Optional<Deployment>> deployments = new ConcurrentHashMap<>();
  private final Map<String, Replicas> replicas = new ConcurrentHashMap<>();
  private final Map<String, Optional<List<Service>>> services = new ConcurrentHashMap<>();

  WorkloadReader(KubernetesClient client, StepRequest request) {
    this.client = client;
    this.request = request;
  }

  @Override
  public Optional<ReplicaSet> replicaSetOf(Pod pod) {
    return ownerOf(pod, ReplicaSet.class, replicaSets);
  }

  @Override
  public Optional<ReplicaSet> replicaSet(String namespace, String name) {
    return read(ReplicaSet.class, namespace, name, replicaSets);
  }

  @Override
  public Optional<Deployment> deploymentOf(Pod pod) {
    return replicaSetOf(pod).flatMap(it -> ownerOf(it, Deployment.class, deployments));
  }

  private <T extends HasMetadata> Optional<T> ownerOf(
      HasMetadata object, Class<T> kind, Map<String, Optional<T>> cache) {
    var namespace = object.getMetadata().getNamespace();

    for (var reference : object.getMetadata().getOwnerReferences()) {
      if (HasMetadata.getKind(kind).equals(reference.getKind())) {
        return read(kind, namespace, reference.getName(), cache)
            .filter(object::hasOwnerReferenceFor);
      }
    }
    return Optional.empty();
  }

  private <T extends HasMetadata> Optional<T> read(
      Class<T> kind, String namespace, String name, Map<String, Optional<T>> cache) {
    var objects = StreamingClient.of(client, kind, OWNER_FIELDS).inNamespace(namespace);
    return cache.computeIfAbsent(
        namespace + "/" + name, _ -> UrgentRequests.send(() -> objects.get(name)));
  }

  /** The ReplicaSet's status is of no use, because it may still count a detached pod as ready. */
  @Override
  public Replicas replicasOf(ReplicaSet replicaSet) {
    return replicas.computeIfAbsent(
        replicaSet.getMetadata().getUid(), _ -> UrgentRequests.send(() -> count(replicaSet)));
  }

  private Replicas count(ReplicaSet replicaSet) {
    var ofAllRevisions =
        replicaSet.getSpec().getSelector().getMatchLabels().entrySet().stream()
            .filter(label -> !label.getKey().equals(PodReplacement.HASH_LABEL))
            .map(label -> label.getKey() + "=" + label.getValue())
            .collect(Collectors.joining(","));
    var counted = new Replicas(replicaSet, request);
    StreamingClient.of(client, Pod.class, REPLICA_FIELDS)
        .inNamespace(replicaSet.getMetadata().getNamespace())
        .withLabels(ofAllRevisions)
        .list(counted::add);
    return counted;
  }

  @Override
  public Optional<List<Service>> servicesIn(String namespace) {
    var all =
        StreamingClient.of(client, Service.class, SERVICE_FIELDS)
            .inNamespace(namespace)
            .fromCache();
    return services.computeIfAbsent(
        namespace, _ -> UrgentRequests.send(() -> all.listUpTo(TenantLimits.ENDPOINTS, _ -> 1)));
  }
}
