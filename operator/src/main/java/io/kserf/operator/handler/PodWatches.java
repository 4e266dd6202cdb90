package io.kserf.operator.handler;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.ResourceCache;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.ResourceEventAware;
import io.kserf.api.v1alpha1.common.LabelSelector;
import io.kserf.api.v1alpha1.handler.SerfHandler;
import io.kserf.operator.kubernetes.Json;
import io.kserf.operator.kubernetes.TriggeringEventSource;
import io.kserf.operator.watches.EventSources;
import io.kserf.operator.watches.TrimmedItemStore;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.stream.Stream;

/**
 * Watches the pods that each SerfHandler selects. One watch of all pods would need fewer
 * connections, but its memory would grow with the whole Kubernetes cluster. Thread-safe.
 */
final class PodWatches extends TriggeringEventSource<SelectedPod, SerfHandler>
    implements ResourceEventAware<SerfHandler>, HandlerRegistry.Source {
  private final HandlerRegistry registry;
  private final ResourceCache<SerfHandler> handlers;
  private final KubernetesClient client;
  private final Map<ResourceID, Watch> watches = new ConcurrentHashMap<>();

  /**
   * @param listed completes when the first list of pods has arrived
   */
  private record Watch(
      LabelSelector selector, SharedIndexInformer<Pod> informer, CompletableFuture<?> listed) {
    boolean hasEnded() {
      return informer.stopped().toCompletableFuture().isDone();
    }
  }

  PodWatches(HandlerRegistry registry, EventSourceContext<SerfHandler> context) {
    super(SelectedPod.class, "selected-pods");
    this.registry = registry;
    this.handlers = context.getPrimaryCache();
    this.client = context.getClient();
  }

  /**
   * The running pods of a handler, sorted by name. Empty until they have been listed; the handler
   * is reconciled then.
   *
   * @throws KubernetesClientException if they cannot be listed
   */
  Optional<List<SelectedPod>> of(SerfHandler handler) {
    var id = ResourceID.fromResource(handler);
    var selector = handler.getSpec().podSelector();
    var watch = watches.get(id);
    if (watch != null && watch.listed().isCompletedExceptionally()) {
      close(id);
      throw KubernetesClientException.launderThrowable(watch.listed().exceptionNow());
    }
    if (watch == null || !watch.selector().equals(selector) || watch.hasEnded()) {
      close(id);
      watch = open(id, selector);
      watches.put(id, watch);
    }
    if (watch.listed().state() != Future.State.SUCCESS) {
      return Optional.empty();
    }
    return Optional.of(
        watch.informer().getStore().list().stream()
            .map(PodWatches::summary)
            .filter(pod -> !pod.isEnding())
            .sorted(Comparator.comparing(SelectedPod::name))
            .toList());
  }

  private Watch open(ResourceID handler, LabelSelector selector) {
    var informer =
        client
            .pods()
            .inNamespace(handler.getNamespace().orElseThrow())
            .withLabelSelector(
                Json.convert(selector, io.fabric8.kubernetes.api.model.LabelSelector.class))
            .withLimit(EventSources.PAGE_SIZE)
            .runnableInformer(0)
            .itemStore(TrimmedItemStore.ofPods(SelectedPod::of));
    informer.addEventHandler(
        new ResourceEventHandler<>() {
          @Override
          public void onAdd(Pod pod) {
            reconcile(handler);
          }

          @Override
          public void onUpdate(Pod before, Pod after) {
            if (!summary(before).equals(summary(after))) {
              reconcile(handler);
            }
          }

          @Override
          public void onDelete(Pod pod, boolean isFinalStateUnknown) {
            reconcile(handler);
          }
        });
    var listed = informer.start().toCompletableFuture();
    var _ = listed.thenRun(() -> reconcile(handler));
    return new Watch(selector, informer, listed);
  }

  private static SelectedPod summary(Pod trimmed) {
    return TrimmedItemStore.summaryOf(trimmed, SelectedPod.class);
  }

  /** Stops watching the pods of a handler. */
  void close(ResourceID handler) {
    Optional.ofNullable(watches.remove(handler)).ifPresent(watch -> watch.informer().close());
  }

  @Override
  public Stream<SerfHandler> handlers() {
    return handlers.list();
  }

  @Override
  public boolean stillHasAddress(SelectedPod pod) {
    var current = client.pods().inNamespace(pod.namespace()).withName(pod.name()).get();
    return current != null && SelectedPod.of(current).hasSameAddressAs(pod);
  }

  @Override
  public void onResourceDeleted(SerfHandler handler) {
    close(ResourceID.fromResource(handler));
    registry.remove(handler);
  }

  @Override
  public void start() {
    super.start();
    registry.start(this);
  }

  @Override
  public void stop() {
    super.stop();
    watches.keySet().forEach(this::close);
  }
}
