package io.kserf.operator.kubernetes.watches;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeCondition;
import io.fabric8.kubernetes.api.model.NodeSpec;
import io.fabric8.kubernetes.api.model.NodeStatus;
import io.fabric8.kubernetes.api.model.NodeSystemInfo;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import io.fabric8.kubernetes.client.informers.cache.ItemStore;
import io.kserf.operator.common.resources.ClusterNode;
import io.kserf.operator.common.util.DiffableMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stores only the fields of watched objects that the operator uses, because thousands of complete
 * Nodes would exhaust its memory. An object from this store must not be written back.
 *
 * <p>Objects are trimmed in place, because the informer passes the same object to its event
 * handlers.
 */
public final class TrimmedItemStore<R extends HasMetadata> implements ItemStore<R> {
  /**
   * The domain of the annotations that the operator reads. Subdomains such as healing.kserf.io/
   * also match.
   */
  private static final String ANNOTATION_DOMAIN = "kserf.io/";

  /** The additional property that holds a record with the essentials of spec and status. */
  private static final String SUMMARY = "summary";

  private volatile DiffableMap<R> byKey = DiffableMap.empty(); // written while holding this

  private final Consumer<R> trim;

  private TrimmedItemStore(Consumer<R> trim) {
    this.trim = trim;
  }

  @Override
  public @Nullable R put(String key, R object) {
    object.getMetadata().setManagedFields(List.of());
    trim.accept(object);
    return replace(key, object);
  }

  private synchronized @Nullable R replace(String key, @Nullable R object) {
    var previous = byKey.get(key);
    byKey = byKey.with(key, object);
    return previous;
  }

  /**
   * The objects at this moment, by {@code NAMESPACE/NAME}, or by name if they are cluster-scoped.
   */
  public DiffableMap<R> snapshot() {
    return byKey;
  }

  @Override
  public String getKey(R object) {
    return Cache.metaNamespaceKeyFunc(object);
  }

  @Override
  public @Nullable R get(String key) {
    return byKey.get(key);
  }

  @Override
  public @Nullable R remove(String key) {
    return replace(key, null);
  }

  @Override
  public Stream<String> keySet() {
    return byKey.keySet().stream();
  }

  @Override
  public Stream<R> values() {
    return byKey.values().stream();
  }

  @Override
  public int size() {
    return byKey.size();
  }

  /** Keeps everything except managed fields, which are larger than the rest if lists are long. */
  public static <R extends HasMetadata> TrimmedItemStore<R> withoutManagedFields() {
    return new TrimmedItemStore<>(whole -> {});
  }

  /** Keeps name and spec. */
  public static TrimmedItemStore<Lease> ofLeases() {
    return new TrimmedItemStore<>(lease -> keepMetadata(lease, _ -> false, _ -> false));
  }

  /** What {@link ClusterNode#of} returned for a node of {@link #ofNodes}. */
  public static ClusterNode clusterNode(Node trimmed) {
    return (ClusterNode) Objects.requireNonNull(trimmed.getAdditionalProperties().get(SUMMARY));
  }

  private static Map<String, Object> summary(Record summary) {
    return Map.of(SUMMARY, summary);
  }

  /**
   * Keeps {@link #clusterNode}, labels, taints, IP addresses, the boot ID, the providerID, Kserf's
   * annotations, and whether a node is ready and schedulable.
   *
   * @param annotations further annotations to keep
   * @param conditions types of further conditions to keep in full. All others keep only their
   *     status
   */
  public static TrimmedItemStore<Node> ofNodes(Set<String> annotations, Set<String> conditions) {
    return new TrimmedItemStore<>(
        node -> {
          keepMetadata(
              node,
              _ -> true,
              name -> name.contains(ANNOTATION_DOMAIN) || annotations.contains(name));
          node.setAdditionalProperties(summary(ClusterNode.of(node)));
          var spec = new NodeSpec();
          spec.setTaints(List.copyOf(node.getSpec().getTaints()));
          spec.setUnschedulable(node.getSpec().getUnschedulable());
          spec.setProviderID(node.getSpec().getProviderID());
          spec.setPodCIDRs(List.copyOf(node.getSpec().getPodCIDRs()));
          node.setSpec(spec);
          var status = new NodeStatus();
          status.setAddresses(
              node.getStatus().getAddresses().stream()
                  .filter(address -> address.getType().endsWith("IP"))
                  .toList());
          status.setConditions(
              node.getStatus().getConditions().stream()
                  .map(
                      it ->
                          "Ready".equals(it.getType()) || conditions.contains(it.getType())
                              ? it
                              : statusOnly(it))
                  .toList());
          status.setNodeInfo(new NodeSystemInfo());
          status.getNodeInfo().setBootID(ClusterNode.bootId(node));
          node.setStatus(status);
        });
  }

  private static NodeCondition statusOnly(NodeCondition condition) {
    var trimmed = new NodeCondition();
    trimmed.setType(condition.getType().intern());
    trimmed.setStatus(condition.getStatus().intern());
    trimmed.setAdditionalProperties(Map.of());
    return trimmed;
  }

  /** Keeps only the matching labels and annotations, and drops owners and finalizers. */
  private static void keepMetadata(
      HasMetadata object, Predicate<String> labels, Predicate<String> annotations) {
    var metadata = object.getMetadata();
    metadata.setLabels(keep(labels, metadata.getLabels()));
    metadata.setAnnotations(keep(annotations, metadata.getAnnotations()));
    metadata.setOwnerReferences(List.of());
    metadata.setFinalizers(List.of());
    metadata.setAdditionalProperties(Map.of());
  }

  private static Map<String, String> keep(
      Predicate<String> names, @Nullable Map<String, String> all) {
    return Objects.requireNonNullElse(all, Map.<String, String>of()).entrySet().stream()
        .filter(entry -> names.test(entry.getKey()))
        .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));
  }
}
