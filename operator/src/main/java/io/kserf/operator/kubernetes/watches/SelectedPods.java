package io.kserf.operator.kubernetes.watches;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kserf.api.v1alpha1.common.LabelSelector;
import io.kserf.api.v1alpha1.handler.SerfHandler;
import io.kserf.operator.common.resources.ProblemException;
import io.kserf.operator.common.resources.TenantLimits;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.function.Function;

/**
 * Watches the pods that one SerfHandler selects. One watch of all pods would need fewer
 * connections, but its memory would grow with the whole Kubernetes cluster. Thread-safe.
 *
 * @param <S> the summary of a pod
 */
public final class SelectedPods<S> implements AutoCloseable {
  /** After the loss of an API server, hundreds of handshakes at once would delay healing. */
  public static final Duration JITTER = Duration.ofSeconds(10);

  private final StreamingClient<Pod> selected;
  private final Function<Pod, Optional<S>> summarize;
  private final WatchCache<Pod, S> pods;

  /**
   * @param summarize returns nothing for a pod that is ignored
   * @param quota shared by the SerfHandlers of the namespace
   * @param changed must not block
   */
  public SelectedPods(
      SerfHandler handler,
      Fields fields,
      Function<Pod, Optional<S>> summarize,
      Semaphore quota,
      Runnable changed,
      KubernetesClient client) {
    this.summarize = summarize;
    selected =
        StreamingClient.of(client, Pod.class, fields)
            .inNamespace(handler.getMetadata().getNamespace())
            .withLabels(textOf(handler.getSpec().podSelector()));
    pods = new WatchCache<>(selected, summarize, changed, quota, JITTER).start();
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
   * Returns the pods, sorted by name. Waits for the first list.
   *
   * @throws KubernetesClientException if that list fails
   * @throws ProblemException if the SerfHandlers of the namespace select too many pods
   */
  public List<S> list() {
    var all = new TreeMap<>(pods.snapshot());
    if (pods.isOverQuota()) {
      throw ProblemException.temporary(
          TenantLimits.EXCEEDED,
          "the SerfHandlers of this namespace select more than %d pods in total: narrow spec.podSelector, or use fewer SerfHandlers"
              .formatted(TenantLimits.SELECTED_PODS));
    }
    return List.copyOf(all.values());
  }

  /**
   * Reads a pod from the API server, because the watch may be late. Returns nothing if the pod is
   * no longer selected.
   */
  public Optional<S> read(String name) {
    return selected.withFields("metadata.name=" + name).first(1).stream()
        .findAny()
        .flatMap(summarize);
  }

  @Override
  public void close() {
    pods.close();
  }
}
