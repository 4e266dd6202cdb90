package io.kserf.operator.healing.steps;

import io.fabric8.kubernetes.api.model.APIGroup;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.kserf.api.v1alpha1.healing.StepPhase;
import io.kserf.healing.actions.steps.StepOutcome;
import io.kserf.healing.actions.steps.StepRequest;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Deletes the Machine of a node, if Cluster API runs in the cluster that it manages and a
 * MachineSet will replace the Machine. As with MachineHealthCheck, a Machine that is paused or
 * excluded from remediation is not deleted. Neither is a Machine of a paused MachineSet or Cluster,
 * because it would not be replaced.
 */
final class MachineExecutor implements StepExecutor {
  private static final String GROUP = "cluster.x-k8s.io";
  private static final String MACHINE_ANNOTATION = GROUP + "/machine";
  private static final String NAMESPACE_ANNOTATION = GROUP + "/cluster-namespace";
  private static final String MACHINE_SET = "MachineSet";
  private static final String PAUSED_ANNOTATION = GROUP + "/paused";
  private static final String SKIP_ANNOTATION = GROUP + "/skip-remediation";

  static final String NO_CLUSTER_API =
      "this API server does not serve Cluster API's Machines: install Cluster API in this cluster, or remove the machine step";

  private final KubernetesClient client;

  MachineExecutor(KubernetesClient client) {
    this.client = client;
  }

  static boolean isClusterApiInstalled(KubernetesClient client) {
    return client.getApiGroup(GROUP) != null;
  }

  @Override
  public StepOutcome execute(StepRequest request) {
    var version = Optional.ofNullable(client.getApiGroup(GROUP)).map(MachineExecutor::versionOf);
    var node = NodeMarkExecutor.readNode(request, client);
    var machine =
        node.flatMap(
            existingNode ->
                version.flatMap(servedVersion -> machineOf(existingNode, servedVersion)));
    if (machine.isEmpty()) {
      return new StepOutcome.Completed(
          StepPhase.FAILED,
          version.isEmpty()
              ? NO_CLUSTER_API
              : "the node has no annotation %s, which Cluster API sets"
                  .formatted(MACHINE_ANNOTATION));
    }
    var existing = Optional.ofNullable(machine.get().get());
    if (existing.isEmpty() || existing.get().getMetadata().getDeletionTimestamp() != null) {
      return new StepOutcome.Completed(StepPhase.DONE, "the Machine is being deleted");
    }
    var meta = existing.get().getMetadata();
    var machineSet =
        Optional.ofNullable(meta.getOwnerReferences()).orElse(List.of()).stream()
            .filter(owner -> MACHINE_SET.equals(owner.getKind()))
            .findFirst();
    if (machineSet.isEmpty()) {
      return new StepOutcome.Completed(
          StepPhase.FAILED,
          "Machine %s is not deleted, because no MachineSet would replace it"
              .formatted(meta.getName()));
    }
    var reasonToKeep =
        reasonToKeep(existing.get(), machineSet.get().getName(), version.orElseThrow());
    if (reasonToKeep.isPresent()) {
      return new StepOutcome.Retry(
          "Machine %s is not deleted: %s".formatted(meta.getName(), reasonToKeep.get()));
    }
    long attached = releasesVolumes(request) ? attachedVolumes(node.orElseThrow()) : 0;
    if (attached > 0) {
      return new StepOutcome.Running(
          "%d volumes are still attached to the node".formatted(attached));
    }
    if (request.isOutdated()) {
      return StepRequest.OUTDATED;
    }
    machine.get().delete();
    return new StepOutcome.Completed(
        StepPhase.DONE, "Machine %s is being deleted".formatted(meta.getName()));
  }

  /**
   * Whether an earlier step makes Kubernetes detach the node's volumes. If the Node were deleted
   * first, Kubernetes would keep them attached for six minutes.
   */
  private static boolean releasesVolumes(StepRequest request) {
    return request.healing().getSpec().steps().stream()
        .limit(request.index())
        .anyMatch(step -> step.fence() != null);
  }

  /** Kubernetes removes a volume from the Node's status shortly before it detaches it. */
  private long attachedVolumes(Node node) {
    var inStatus = node.getStatus().getVolumesAttached();
    if (!inStatus.isEmpty()) {
      return inStatus.size();
    }
    var name = node.getMetadata().getName();
    return client.storage().v1().volumeAttachments().list().getItems().stream()
        .filter(attachment -> name.equals(attachment.getSpec().getNodeName()))
        .count();
  }

  /**
   * Returns a message if Cluster API is deleting the node's Machine; empty if it is not, or if the
   * operator lacks the permissions for the machine step. Cluster API drains the node only once, and
   * relies on the cordon until the machine is gone.
   */
  Optional<String> deletionOf(Node node) {
    if (!Optional.ofNullable(node.getMetadata().getAnnotations())
        .orElse(Map.of())
        .containsKey(MACHINE_ANNOTATION)) {
      return Optional.empty();
    }
    try {
      return Optional.ofNullable(client.getApiGroup(GROUP))
          .flatMap(group -> machineOf(node, versionOf(group)))
          .map(Resource::get)
          .map(GenericKubernetesResource::getMetadata)
          .filter(machine -> machine.getDeletionTimestamp() != null)
          .map(machine -> "Machine %s is being deleted".formatted(machine.getName()));
    } catch (KubernetesClientException e) {
      if (e.getCode() == HttpURLConnection.HTTP_FORBIDDEN) {
        return Optional.empty();
      }
      throw e;
    }
  }

  /**
   * Describes the annotation or field that forbids replacing the Machine now; empty if there is
   * none.
   */
  private Optional<String> reasonToKeep(
      GenericKubernetesResource machine, String set, String version) {
    var namespace = machine.getMetadata().getNamespace();
    var cluster = machine.<String>get("spec", "clusterName");
    return annotation(machine, SKIP_ANNOTATION)
        .or(() -> annotation(machine, PAUSED_ANNOTATION))
        .or(
            () ->
                find("MachineSet", "machinesets", set, namespace, version)
                    .flatMap(machineSet -> annotation(machineSet, PAUSED_ANNOTATION)))
        .or(
            () ->
                Optional.ofNullable(cluster)
                    .flatMap(name -> find("Cluster", "clusters", name, namespace, version))
                    .filter(found -> Boolean.TRUE.equals(found.get("spec", "paused")))
                    .map(_ -> "spec.paused of Cluster %s is true".formatted(cluster)));
  }

  private static Optional<String> annotation(GenericKubernetesResource object, String name) {
    return Optional.ofNullable(object.getMetadata().getAnnotations())
        .filter(annotations -> annotations.containsKey(name))
        .map(_ -> "%s has annotation %s".formatted(object.getKind(), name));
  }

  private static String versionOf(APIGroup group) {
    return group.getPreferredVersion().getVersion();
  }

  /** Returns empty if the node's annotations name no Machine. */
  private Optional<Resource<GenericKubernetesResource>> machineOf(Node node, String version) {
    var annotations = Optional.ofNullable(node.getMetadata().getAnnotations()).orElse(Map.of());
    var name = Optional.ofNullable(annotations.get(MACHINE_ANNOTATION));
    var namespace = Optional.ofNullable(annotations.get(NAMESPACE_ANNOTATION));
    return name.isEmpty() || namespace.isEmpty()
        ? Optional.empty()
        : Optional.of(resource("Machine", "machines", name.get(), namespace.get(), version));
  }

  private Optional<GenericKubernetesResource> find(
      String kind, String plural, String name, String namespace, String version) {
    return Optional.ofNullable(resource(kind, plural, name, namespace, version).get());
  }

  private Resource<GenericKubernetesResource> resource(
      String kind, String plural, String name, String namespace, String version) {
    var type =
        new ResourceDefinitionContext.Builder()
            .withGroup(GROUP)
            .withVersion(version)
            .withKind(kind)
            .withPlural(plural)
            .withNamespaced(true)
            .build();
    return client.genericKubernetesResources(type).inNamespace(namespace).withName(name);
  }

  @Override
  public StepOutcome undo(StepRequest request) {
    return new StepOutcome.Completed(
        StepPhase.REVERTED, "a Machine that was deleted is replaced by another");
  }
}
