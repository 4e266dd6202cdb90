package io.kserf.operator.cluster.workload;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.processing.dependent.kubernetes.SSABasedGenericKubernetesResourceMatcher;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.kubernetes.ClusterCache;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * One object that a SerfCluster owns, as a function of the {@link DesiredState}. It is written by
 * server-side apply when it differs, and garbage-collected with its owner.
 */
final class OwnedResource<R extends HasMetadata> {
  private final Class<R> type;
  private final Function<SerfCluster, String> objectName;
  private final Function<DesiredState, R> factory;
  private final ClusterCache<List<Object>> lastApplied = new ClusterCache<>();

  /**
   * @param objectName the object's name for a SerfCluster
   */
  OwnedResource(
      Class<R> type, Function<SerfCluster, String> objectName, Function<DesiredState, R> factory) {
    this.type = type;
    this.objectName = objectName;
    this.factory = factory;
  }

  /** An object of this kind and name that has another owner. The operator does not change it. */
  Optional<HasMetadata> conflictingObject(
      SerfCluster cluster, ClusterWatches.OfCluster watches, Context<SerfCluster> context) {
    var name = objectName.apply(cluster);
    if (watches.get(type, name).filter(it -> ResourceNames.isOwnedBy(cluster, it)).isPresent()) {
      return Optional.empty();
    }
    // The watch may be late.
    var objects =
        context.getClient().resources(type).inNamespace(cluster.getMetadata().getNamespace());
    return Optional.<HasMetadata>ofNullable(objects.withName(name).get())
        .filter(object -> !ResourceNames.isOwnedBy(cluster, object));
  }

  /** Whether an object has the name and the kind of this one. */
  boolean hasKindAndNameOf(HasMetadata object, SerfCluster cluster) {
    return type.isInstance(object)
        && ResourceNames.nameOf(object).equals(objectName.apply(cluster));
  }

  /**
   * Creates or corrects the object, unless neither the object nor its inputs have changed. To build
   * and compare it costs as much as the rest of a reconciliation.
   */
  void apply(DesiredState desired, ClusterWatches.OfCluster watches, Context<SerfCluster> context) {
    var cluster = desired.cluster();
    var actual = watches.get(type, objectName.apply(cluster));
    var inputs = List.of(actual.map(ResourceNames::versionOf), desired.withoutStatus());
    if (actual.isPresent() && lastApplied.get(cluster).filter(inputs::equals).isPresent()) {
      return;
    }
    var wanted = factory.apply(desired);
    wanted.addOwnerReference(cluster);
    var matcher = SSABasedGenericKubernetesResourceMatcher.<R>getInstance();
    if (actual.isEmpty() || !matcher.matches(actual.get(), wanted, context)) {
      watches.onWritten(
          context
              .getClient()
              .resource(wanted)
              .fieldManager(ResourceNames.MANAGER)
              .forceConflicts()
              .serverSideApply());
    }
    lastApplied.put(cluster, inputs);
  }
}
