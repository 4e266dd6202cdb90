package io.kserf.operator.handler;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kserf.api.v1alpha1.common.LabelSelector;
import io.kserf.api.v1alpha1.handler.SerfHandler;
import io.kserf.operator.common.resources.ProblemException;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.common.resources.TenantLimits;
import io.kserf.operator.kubernetes.watches.Fields;
import io.kserf.operator.kubernetes.watches.StreamingClient;
import io.kserf.operator.kubernetes.watches.WatchCache;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;

/**
 * The watches of one SerfHandler: the pods that it selects, and the versions of its ConfigMaps. One
 * watch of all pods would need fewer connections, but its memory would grow with the whole
 * Kubernetes cluster. Reads wait for the first list, and throw {@link KubernetesClientException} if
 * it fails. Thread-safe.
 */
final class HandlerWatches implements AutoCloseable {
  /** After the loss of an API server, hundreds of handshakes at once would delay healing. */
  private static final Duration JITTER = Duration.ofSeconds(10);

  private final WatchCache<Pod, SelectedPod> pods;
  private final SortedMap<String, WatchCache<ConfigMap, Long>> configMaps = new TreeMap<>();

  /**
   * @param podQuota shared by the SerfHandlers of the namespace
   * @param changed must not block
   */
  HandlerWatches(
      SerfHandler handler, Semaphore podQuota, Runnable changed, KubernetesClient client) {
    var spec = handler.getSpec();
    var namespace = handler.getMetadata().getNamespace();
    var selected =
        StreamingClient.of(client, Pod.class, SelectedPod.FIELDS)
            .inNamespace(namespace)
            .withLabels(textOf(spec.podSelector()));
    pods =
        new WatchCache<>(
                selected,
                pod -> Optional.of(SelectedPod.of(pod, spec)).filter(it -> !it.isEnding()),
                changed,
                podQuota,
                JITTER)
            .start();
    for (var name : Set.copyOf(spec.configMaps())) {
      var named =
          StreamingClient.of(client, ConfigMap.class, Fields.of())
              .inNamespace(namespace)
              .withFields("metadata.name=" + name);
      configMaps.put(
          name,
          new WatchCache<>(
                  named,
                  map -> Optional.of(ResourceNames.versionOf(map)),
                  changed,
                  new Semaphore(1),
                  JITTER)
              .start());
    }
  }

  private static String textOf(LabelSelector selector) {
    var terms = new StringJoiner(",");
    selector.matchLabels().forEach((key, value) -> terms.add(key + "=" + value));
    for (var expression : selector.matchExpressions()) {
      var values = "(" + String.join(",", expression.values()) + ")";
      terms.add(
          switch (expression.operator()) {
            case IN -> expression.key() + " in " + values;
            case NOT_IN -> expression.key() + " notin " + values;
            case EXISTS -> expression.key();
            case DOES_NOT_EXIST -> "!" + expression.key();
          });
    }
    return terms.toString();
  }

  /**
   * The running pods, sorted by name.
   *
   * @throws ProblemException if the SerfHandlers of the namespace select too many pods
   */
  List<SelectedPod> pods() {
    var all = pods.snapshot().values();
    if (pods.isOverQuota()) {
      throw ProblemException.temporary(
          TenantLimits.EXCEEDED,
          "the SerfHandlers of this namespace select more than %d pods in total: narrow spec.podSelector, or use fewer SerfHandlers"
              .formatted(TenantLimits.SELECTED_PODS));
    }
    return all.stream().sorted(Comparator.comparing(SelectedPod::name)).toList();
  }

  /**
   * The resource versions of the ConfigMaps that exist, by name. A hash of the data would miss a
   * change that is quickly reverted, although a pod may have loaded it.
   */
  SortedMap<String, Long> configMapVersions() {
    var versions = new TreeMap<String, Long>();
    configMaps.forEach(
        (name, cache) -> cache.snapshot().values().forEach(version -> versions.put(name, version)));
    return versions;
  }

  @Override
  public void close() {
    pods.close();
    configMaps.values().forEach(WatchCache::close);
  }
}
