package io.kserf.operator.kubernetes.watches;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.javaoperatorsdk.operator.health.Status;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.EventSourceStartPriority;
import io.kserf.operator.common.util.DiffableMap;
import io.kserf.operator.kubernetes.TriggeringEventSource;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The operator's only watch of Nodes. The SDK would give each reconciler its own informer, and each
 * would list, parse and store thousands of Nodes. Thread-safe.
 */
public final class NodeWatch {
  private final TrimmedItemStore<Node> store;
  private @Nullable Started started; // guarded by this

  /**
   * @param listed completes when the store has all Nodes
   */
  private record Started(SharedIndexInformer<Node> informer, CompletionStage<Void> listed) {}

  /**
   * @param store the result of {@link TrimmedItemStore#ofNodes}
   */
  public NodeWatch(TrimmedItemStore<Node> store) {
    this.store = store;
  }

  /** All Nodes by name, trimmed. The map is complete once an event source has started. */
  public DiffableMap<Node> snapshot() {
    return store.snapshot();
  }

  /** A Node, trimmed; empty if there is none with this name. */
  public Optional<Node> get(String name) {
    return Optional.ofNullable(store.get(name));
  }

  /**
   * An event source that calls the listener if a Node is added or deleted, or has changed in a
   * relevant way. It starts before the reconciler's other event sources, and waits until all Nodes
   * are listed: a Node that is missing would count as deleted.
   *
   * @param isRelevant gets the new and the previous Node
   * @param listener gets the event source, to trigger objects with it, and must not block
   */
  public <P extends HasMetadata> EventSource<Node, P> eventSource(
      BiPredicate<Node, Node> isRelevant,
      Consumer<TriggeringEventSource<Node, P>> listener,
      KubernetesClient client) {
    return new Source<>(isRelevant, listener, client);
  }

  private synchronized Started start(KubernetesClient client) {
    if (started == null) {
      var informer =
          client
              .nodes()
              .withLimit(EventSources.PAGE_SIZE)
              .runnableInformer(0)
              .itemStore(store)
              .exceptionHandler((_, _) -> true); // The informer retries with backoff.
      started = new Started(informer, informer.start());
    }
    return started;
  }

  private synchronized boolean isWatching() {
    return started != null && started.informer().isWatching();
  }

  /** All event sources stop together, when the operator does. */
  private synchronized void stop() {
    if (started != null) {
      started.informer().stop();
    }
  }

  private final class Source<P extends HasMetadata> extends TriggeringEventSource<Node, P>
      implements ResourceEventHandler<Node> {
    private final BiPredicate<Node, Node> isRelevant;
    private final Consumer<TriggeringEventSource<Node, P>> listener;
    private final KubernetesClient client;

    Source(
        BiPredicate<Node, Node> isRelevant,
        Consumer<TriggeringEventSource<Node, P>> listener,
        KubernetesClient client) {
      super(Node.class, "nodes");
      this.isRelevant = isRelevant;
      this.listener = listener;
      this.client = client;
      setEventSourcePriority(EventSourceStartPriority.RESOURCE_STATE_LOADER);
    }

    @Override
    public void start() {
      super.start();
      var watch = NodeWatch.this.start(client);
      watch.listed().toCompletableFuture().join();
      watch.informer().addEventHandler(this);
    }

    @Override
    public void stop() {
      super.stop();
      NodeWatch.this.stop();
    }

    @Override
    public Status getStatus() {
      return isWatching() ? Status.HEALTHY : Status.UNHEALTHY;
    }

    @Override
    public void onAdd(Node node) {
      listener.accept(this);
    }

    @Override
    public void onUpdate(Node previous, Node node) {
      if (isRelevant.test(node, previous)) {
        listener.accept(this);
      }
    }

    @Override
    public void onDelete(Node node, boolean isFinalStateUnknown) {
      listener.accept(this);
    }
  }
}
