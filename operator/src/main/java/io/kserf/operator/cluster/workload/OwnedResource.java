package io.kserf.operator.cluster.workload;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.javaoperatorsdk.operator.api.config.informer.InformerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.processing.dependent.kubernetes.CRUDKubernetesDependentResource;
import io.javaoperatorsdk.operator.processing.dependent.kubernetes.KubernetesDependentResourceConfigBuilder;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.operator.kubernetes.ClusterCache;
import io.kserf.operator.kubernetes.ResourceNames;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * One object that a SerfCluster owns, as a function of the {@link DesiredState}. It is written by
 * server-side apply when it differs, and garbage-collected with its owner.
 */
final class OwnedResource<R extends HasMetadata>
    extends CRUDKubernetesDependentResource<R, SerfCluster> {
  private final Function<SerfCluster, String> objectName;
  private final Function<DesiredState, R> factory;
  private final ClusterCache<List<Object>> lastApplied = new ClusterCache<>();

  /**
   * @param objectName the object's name for a SerfCluster
   */
  OwnedResource(
      Class<R> type,
      String name,
      Function<SerfCluster, String> objectName,
      Function<DesiredState, R> factory) {
    super(type, name);
    this.objectName = objectName;
    this.factory = factory;
    configureWith(
        new KubernetesDependentResourceConfigBuilder<R>()
            .withUseSSA(true)
            .withKubernetesDependentInformerConfig(
                InformerConfiguration.builder(type)
                    .withLabelSelector(ResourceNames.OWNED_SELECTOR)
                    .build())
            .build());
  }

  /** An object of this kind and name that has another owner. The operator does not change it. */
  Optional<HasMetadata> conflictingObject(SerfCluster cluster, Context<SerfCluster> context) {
    if (watched(cluster, context).isPresent()) {
      return Optional.empty();
    }
    var objects =
        context
            .getClient()
            .resources(resourceType())
            .inNamespace(cluster.getMetadata().getNamespace());
    return Optional.<HasMetadata>ofNullable(objects.withName(objectName.apply(cluster)).get())
        .filter(object -> !ResourceNames.isOwnedBy(cluster, object));
  }

  private Optional<R> watched(SerfCluster cluster, Context<SerfCluster> context) {
    return context
        .getSecondaryResourcesAsStream(resourceType())
        .filter(it -> hasKindAndNameOf(it, cluster) && ResourceNames.isOwnedBy(cluster, it))
        .findAny();
  }

  /** Whether an object has the name and the kind of this one. */
  boolean hasKindAndNameOf(HasMetadata object, SerfCluster cluster) {
    return resourceType().isInstance(object)
        && ResourceNames.nameOf(object).equals(objectName.apply(cluster));
  }

  /**
   * Creates or corrects the object, unless neither the object nor its inputs have changed. To build
   * and compare it costs as much as the rest of a reconciliation.
   */
  void apply(DesiredState desired, Context<SerfCluster> context) {
    var cluster = desired.cluster();
    var version = watched(cluster, context).map(it -> it.getMetadata().getResourceVersion());
    var inputs = List.of(version, desired.withoutStatus());
    if (version.isEmpty() || lastApplied.get(cluster).filter(inputs::equals).isEmpty()) {
      context.managedWorkflowAndDependentResourceContext().put(DesiredState.class, desired);
      reconcile(cluster, context);
      lastApplied.put(cluster, inputs);
    }
  }

  @Override
  protected R desired(SerfCluster cluster, Context<SerfCluster> context) {
    return factory.apply(
        context
            .managedWorkflowAndDependentResourceContext()
            .getMandatory(DesiredState.class, DesiredState.class));
  }
}
