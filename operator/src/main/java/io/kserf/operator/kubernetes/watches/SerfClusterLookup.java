package io.kserf.operator.kubernetes.watches;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.kserf.api.v1alpha1.cluster.AllowedNamespaces;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.api.v1alpha1.common.ClusterRef;
import io.kserf.api.v1alpha1.common.NamespacedClusterRef;
import io.kserf.api.v1alpha1.members.SerfMemberSlice;
import io.kserf.api.v1alpha1.service.SerfService;
import io.kserf.operator.common.resources.Problem;
import io.kserf.operator.common.resources.ProblemException;
import io.kserf.operator.common.resources.ResourceNames;
import java.util.Optional;
import java.util.function.Function;

/** Finds the SerfCluster that another resource refers to. */
public final class SerfClusterLookup {

  /** The condition reason if the SerfCluster does not allow the namespace of the resource. */
  public static final String NOT_ALLOWED = "NamespaceNotAllowed";

  private final Function<NamespacedClusterRef, Optional<SerfCluster>> cache;
  private final KubernetesClient client;

  /**
   * @param cache reads the watch of SerfClusters
   */
  public SerfClusterLookup(
      Function<NamespacedClusterRef, Optional<SerfCluster>> cache, KubernetesClient client) {
    this.cache = cache;
    this.client = client;
  }

  /**
   * Reads the SerfCluster that a namespaced resource refers to. A SerfService needs a separate
   * permission, because it can expose any port of a member through EndpointSlices, which Kubernetes
   * does not let tenants write (CVE-2021-25740).
   *
   * @throws ProblemException if the SerfCluster does not exist, or does not allow the namespace of
   *     the resource
   */
  public SerfCluster require(HasMetadata referrer, ClusterRef reference) {
    var ref = reference.from(referrer);
    var namespace = referrer.getMetadata().getNamespace();
    var cluster =
        cache
            .apply(ref)
            .or(() -> find(ref.namespace(), ref.name(), client))
            .orElseThrow(() -> new ProblemException(notFound(ref.namespace(), ref.name())));
    var spec = cluster.getSpec();
    boolean isService = referrer instanceof SerfService;
    var allowed = isService ? spec.allowedServiceNamespaces() : spec.allowedNamespaces();
    var setting = isService ? "spec.allowedServiceNamespaces" : "spec.allowedNamespaces";
    if (!namespace.equals(ref.namespace()) && !isAllowed(namespace, allowed)) {
      throw ProblemException.permanent(
          NOT_ALLOWED,
          "SerfCluster %s does not allow a %s in namespace %s: ask its administrator to allow the namespace in %s"
              .formatted(ResourceNames.pathOf(cluster), referrer.getKind(), namespace, setting));
    }
    return cluster;
  }

  /** Like {@link #require}, but also rejects an external cluster. See {@link #withoutAgents}. */
  public SerfCluster requireWithAgents(HasMetadata referrer, ClusterRef reference, String task) {
    var cluster = require(referrer, reference);
    if (withoutAgents(cluster, task).orElse(null) instanceof Problem problem) {
      throw new ProblemException(problem);
    }
    return cluster;
  }

  private boolean isAllowed(String namespace, AllowedNamespaces allowed) {
    return switch (allowed.from()) {
      case SAME -> false;
      case ALL -> true;
      case SELECTOR ->
          client.namespaces().withName(namespace).get() instanceof Namespace found
              && allowed.selector() != null
              && allowed.selector().matches(found.getMetadata().getLabels());
    };
  }

  /** Reads from the API server, because a watch may lag. */
  public static Optional<SerfCluster> find(String namespace, String name, KubernetesClient client) {
    return Optional.ofNullable(
        client.resources(SerfCluster.class).inNamespace(namespace).withName(name).get());
  }

  /** The problem of a resource whose SerfCluster does not exist. */
  public static Problem notFound(String namespace, String name) {
    return Problem.temporary(
        Problem.CLUSTER_NOT_FOUND,
        "there is no SerfCluster %s in namespace %s: if it is in another namespace, set spec.clusterRef.namespace"
            .formatted(name, namespace));
  }

  /**
   * The problem of a resource that needs agents but refers to an external cluster.
   *
   * @param task what the agents are needed for, followed by the remedy
   */
  public static Optional<Problem> withoutAgents(SerfCluster cluster, String task) {
    return cluster.getSpec().spectate() == null
        ? Optional.empty()
        : Optional.of(
            Problem.permanent(
                "Spectating",
                "SerfCluster %s has spec.spectate, so it has no agents that could %s"
                    .formatted(cluster.getMetadata().getName(), task)));
  }

  /** The SerfCluster that a slice belongs to. */
  public static NamespacedClusterRef clusterOf(SerfMemberSlice slice) {
    return new NamespacedClusterRef(slice.getMetadata().getNamespace(), nameIn(slice));
  }

  /** The name of the SerfCluster that a slice belongs to. */
  private static String nameIn(SerfMemberSlice slice) {
    return slice.getMetadata().getLabels().getOrDefault(SerfMemberSlice.CLUSTER_LABEL, "");
  }
}
