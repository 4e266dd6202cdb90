package io.kserf.operator.cluster;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.kserf.api.v1alpha1.NamespacedClusterRef;
import io.kserf.api.v1alpha1.ObservedMember;
import io.kserf.api.v1alpha1.SerfCluster;
import io.kserf.api.v1alpha1.SerfMemberSlice;
import io.kserf.operator.Problem;
import java.util.List;
import java.util.Optional;

/** Finds the SerfCluster that another resource refers to, and its members. */
public final class SerfClusterLookup {
  /** The condition's reason if there is none. */
  public static final String NOT_FOUND = "ClusterNotFound";

  private SerfClusterLookup() {}

  /** Reads from the API server, as a watch may be a moment late. */
  public static Optional<SerfCluster> find(String namespace, String name, KubernetesClient client) {
    return Optional.ofNullable(
        client.resources(SerfCluster.class).inNamespace(namespace).withName(name).get());
  }

  /** As {@link #find}. */
  public static boolean isMissing(String namespace, String name, KubernetesClient client) {
    return find(namespace, name, client).isEmpty();
  }

  /** The problem of a resource whose SerfCluster does not exist. */
  public static Problem notFound(String namespace, String name) {
    return Problem.temporary(
        NOT_FOUND,
        "there is no SerfCluster %s in namespace %s: create it, or set spec.clusterRef to another"
            .formatted(name, namespace));
  }

  /**
   * The problem of a resource that needs agents; empty unless its SerfCluster is an external one.
   *
   * @param task for which agents are needed, and what to do
   */
  public static Optional<Problem> withoutAgents(SerfCluster cluster, String task) {
    return cluster.getSpec().external() == null
        ? Optional.empty()
        : Optional.of(
            Problem.permanent(
                "ExternalCluster",
                "SerfCluster %s has spec.external, and so no agents that could %s"
                    .formatted(cluster.getMetadata().getName(), task)));
  }

  /** All members of a cluster, from its slices. */
  public static List<ObservedMember> members(
      String namespace, String name, Context<? extends HasMetadata> context) {
    return OwnedObjectWatches.list(
            SerfMemberSlice.class, namespace, slice -> name.equals(nameIn(slice)), context)
        .flatMap(slice -> slice.getMembers().stream())
        .toList();
  }

  /** The SerfCluster whose members a slice has. */
  public static NamespacedClusterRef clusterOf(SerfMemberSlice slice) {
    return new NamespacedClusterRef(slice.getMetadata().getNamespace(), nameIn(slice));
  }

  /** As above, its name. */
  public static String nameIn(SerfMemberSlice slice) {
    return slice.getMetadata().getLabels().getOrDefault(SerfMemberSlice.CLUSTER_LABEL, "");
  }
}
