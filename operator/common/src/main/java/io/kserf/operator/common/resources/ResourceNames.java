package io.kserf.operator.common.resources;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.api.v1alpha1.members.SerfMemberSlice;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The names and labels of the objects that the operator owns. */
public final class ResourceNames {
  public static final String MANAGER = "kserf-operator";

  /** The namespace where kubelets have their Leases. */
  public static final String NODE_LEASES = "kube-node-lease";

  public static final String INSTANCE_LABEL = "app.kubernetes.io/instance";
  public static final String MANAGED_BY_LABEL = "app.kubernetes.io/managed-by";

  /** Selects the objects that the operator owns, across all SerfClusters. */
  public static final String OWNED_SELECTOR = MANAGED_BY_LABEL + "=" + MANAGER;

  private ResourceNames() {}

  public static String agents(SerfCluster cluster) {
    return nameOf(cluster) + "-agent";
  }

  public static String config(SerfCluster cluster) {
    return nameOf(cluster) + "-config";
  }

  public static String keyring(SerfCluster cluster) {
    return nameOf(cluster) + "-keyring";
  }

  public static String rpc(SerfCluster cluster) {
    return nameOf(cluster) + "-rpc";
  }

  /** The Secret that users need to connect to the agents. */
  public static String client(SerfCluster cluster) {
    return nameOf(cluster) + "-client";
  }

  /** Like {@link #client}, but with a read-only token. */
  public static String reader(SerfCluster cluster) {
    return nameOf(cluster) + "-reader";
  }

  public static String certificates(SerfCluster cluster) {
    return nameOf(cluster) + "-certificates";
  }

  /** The name of cert-manager's Certificate and Secret for the agents. */
  public static String agentTls(SerfCluster cluster) {
    return nameOf(cluster) + "-agent-tls";
  }

  /** Like {@link #agentTls}, but for the operator's certificate. */
  public static String operatorTls(SerfCluster cluster) {
    return nameOf(cluster) + "-operator-tls";
  }

  public static String service(SerfCluster cluster) {
    return nameOf(cluster);
  }

  public static String slice(SerfCluster cluster, int index) {
    return nameOf(cluster) + "-" + index;
  }

  /**
   * Selects a cluster's agents. It must never change, because a DaemonSet's selector is immutable.
   */
  public static Map<String, String> selector(SerfCluster cluster) {
    return Map.of("app.kubernetes.io/name", "kserf-agent", INSTANCE_LABEL, nameOf(cluster));
  }

  public static Map<String, String> labels(SerfCluster cluster) {
    var labels = new TreeMap<>(selector(cluster));
    labels.put("app.kubernetes.io/component", "agent");
    labels.put("app.kubernetes.io/part-of", "kserf");
    labels.put(MANAGED_BY_LABEL, MANAGER);
    labels.put(SerfMemberSlice.CLUSTER_LABEL, nameOf(cluster));
    return labels;
  }

  public static ObjectMeta meta(SerfCluster cluster, String name) {
    return new ObjectMetaBuilder()
        .withName(name)
        .withNamespace(cluster.getMetadata().getNamespace())
        .withLabels(labels(cluster))
        .build();
  }

  /** Like {@link #meta}, for an object that is garbage-collected with the cluster. */
  public static ObjectMeta ownedMeta(SerfCluster cluster, String name) {
    return meta(cluster, name).edit().withOwnerReferences(ownerReferenceTo(cluster)).build();
  }

  /** The value of an annotation, or an empty string if the object lacks it. */
  public static String annotation(HasMetadata object, String name) {
    return Optional.ofNullable(object.getMetadata().getAnnotations())
        .map(all -> all.get(name))
        .orElse("");
  }

  /** A controller reference, which makes Kubernetes delete an object with its owner. */
  public static OwnerReference ownerReferenceTo(HasMetadata owner) {
    return new OwnerReferenceBuilder()
        .withApiVersion(owner.getApiVersion())
        .withKind(owner.getKind())
        .withName(nameOf(owner))
        .withUid(owner.getMetadata().getUid())
        .withController(true)
        .build();
  }

  /**
   * Whether an object belongs to a cluster. As in Kubernetes' own controllers, an object without an
   * owner is matched by its labels, so it is adopted.
   */
  public static boolean isOwnedBy(SerfCluster cluster, HasMetadata object) {
    var owners = object.getMetadata().getOwnerReferences();
    var labels = object.getMetadata().getLabels();
    return owners.isEmpty()
        ? MANAGER.equals(labels.get(MANAGED_BY_LABEL))
            && nameOf(cluster).equals(labels.get(INSTANCE_LABEL))
        : object.hasOwnerReferenceFor(cluster);
  }

  /**
   * Whether an object belonged to a deleted cluster of the same name. Kubernetes is about to delete
   * it, so it must not be used.
   */
  public static boolean isLeftOver(SerfCluster cluster, HasMetadata object) {
    return !isOwnedBy(cluster, object)
        && object.getMetadata().getOwnerReferences().stream()
            .anyMatch(
                owner ->
                    owner.getKind().equals(cluster.getKind())
                        && owner.getName().equals(nameOf(cluster)));
  }

  public static String nameOf(HasMetadata object) {
    return object.getMetadata().getName();
  }

  /** Returns {@code namespace/name}, or just the name of a cluster-scoped object. */
  public static String pathOf(HasMetadata object) {
    var namespace = object.getMetadata().getNamespace();
    return namespace == null ? nameOf(object) : namespace + "/" + nameOf(object);
  }

  /** Resource versions increase, so that reads and watch events of one kind can be put in order. */
  public static long versionOf(HasMetadata object) {
    return Long.parseLong(object.getMetadata().getResourceVersion());
  }

  /** Whether both are versions of one object, and not merely objects of the same name. */
  public static boolean isSame(HasMetadata one, HasMetadata other) {
    return one.getMetadata().getUid().equals(other.getMetadata().getUid());
  }
}
