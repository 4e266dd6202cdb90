package io.kserf.operator.cluster.workload;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.javaoperatorsdk.operator.api.config.informer.InformerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.processing.dependent.Matcher;
import io.javaoperatorsdk.operator.processing.dependent.kubernetes.CRUDKubernetesDependentResource;
import io.javaoperatorsdk.operator.processing.dependent.kubernetes.KubernetesDependentResourceConfigBuilder;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.operator.kubernetes.ClusterCache;
import io.kserf.operator.kubernetes.ResourceNames;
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
  private final ClusterCache<Match<R>> matches = new ClusterCache<>();

  /**
   * @param version the resource version of the object that matched
   */
  private record Match<R>(String version, R desired) {}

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
    if (context
        .getSecondaryResourcesAsStream(resourceType())
        .anyMatch(it -> hasKindAndNameOf(it, cluster) && ResourceNames.isOwnedBy(cluster, it))) {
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

  /** Whether an object has the name and the kind of this one. */
  boolean hasKindAndNameOf(HasMetadata object, SerfCluster cluster) {
    return resourceType().isInstance(object)
        && ResourceNames.nameOf(object).equals(objectName.apply(cluster));
  }

  /**
   * Caches the last match: a comparison costs as much as the rest of a reconcile, and changes are
   * rare.
   */
  @Override
  public Matcher.Result<R> match(
      R actual, R desired, SerfCluster cluster, Context<SerfCluster> context) {
    var match = new Match<>(actual.getMetadata().getResourceVersion(), desired);
    if (matches.get(cluster).filter(match::equals).isPresent()) {
      return Matcher.Result.computed(true, desired);
    }
    var result = super.match(actual, desired, cluster, context);
    if (result.matched()) {
      matches.put(cluster, match);
    } else {
      matches.remove(cluster);
    }
    return result;
  }

  @Override
  protected R desired(SerfCluster cluster, Context<SerfCluster> context) {
    return factory.apply(
        context
            .managedWorkflowAndDependentResourceContext()
            .getMandatory(DesiredState.class, DesiredState.class));
  }
}
