package io.kserf.operator.handler;

import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.kserf.api.v1alpha1.common.NamespacedClusterRef;
import io.kserf.api.v1alpha1.handler.SerfHandler;
import io.kserf.operator.agents.AgentConnections;
import io.kserf.operator.agents.AgentEventSource;
import io.kserf.operator.agents.connection.AgentReport;
import io.kserf.operator.leadership.Leadership;
import io.kserf.rpc.RpcClient;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The SerfHandlers of all clusters. Until the operator has read the handlers of a cluster and their
 * pods, it leaves the agents' endpoints as they are and sends no message: an incomplete list would
 * remove endpoints that work, and leave pods out. Thread-safe.
 */
@Singleton
public final class HandlerRegistry {
  /** How long a SerfHandler that cannot be read may delay the others. */
  private static final Duration MAX_LOADING_TIME = Duration.ofSeconds(30);

  private final AgentEventSource agents;
  private final Leadership leadership;
  private final Clock clock;
  private final Map<NamespacedClusterRef, ClusterHandlers> clusters = new ConcurrentHashMap<>();
  private final Map<ResourceID, Loaded> loaded = new ConcurrentHashMap<>();
  private final Map<NamespacedClusterRef, Instant> loadingSince = new ConcurrentHashMap<>();
  private final Set<NamespacedClusterRef> synchronizing = ConcurrentHashMap.newKeySet();
  private volatile @Nullable Source source;

  /** The controller of SerfHandlers. */
  interface Source {
    /** All SerfHandlers in the informer's cache. */
    Stream<SerfHandler> handlers();

    /**
     * Reads a pod from the API server, and returns whether it is the same pod at the same address.
     */
    boolean stillHasAddress(SelectedPod pod);

    /** Triggers a reconciliation. */
    void reconcile(ResourceID handler);
  }

  private record Loaded(String uid, long generation, NamespacedClusterRef cluster) {
    static Loaded of(SerfHandler handler) {
      var metadata = handler.getMetadata();
      return new Loaded(
          metadata.getUid(),
          metadata.getGeneration(),
          handler.getSpec().clusterRef().from(handler));
    }
  }

  public HandlerRegistry(AgentEventSource agents, Leadership leadership, Clock clock) {
    this.agents = agents;
    this.leadership = leadership;
    this.clock = clock;
    agents.onPoll(this::onPoll);
  }

  /** Called when the watch of SerfHandlers is complete. */
  void start(Source started) {
    source = started;
  }

  /** The handlers of a cluster; empty while some have not been read yet. */
  public Optional<ClusterHandlers> ifLoaded(NamespacedClusterRef cluster) {
    var current = source;
    if (current == null) {
      return Optional.empty();
    }
    var now = clock.instant();
    if (current.handlers().filter(handler -> isLoading(handler, cluster)).findAny().isEmpty()) {
      loadingSince.remove(cluster);
    } else if (now.isBefore(
        loadingSince.computeIfAbsent(cluster, _ -> now).plus(MAX_LOADING_TIME))) {
      return Optional.empty();
    }
    var handlers = of(cluster);
    if (synchronizing.add(cluster)) {
      handlers.pollAll();
    }
    return Optional.of(handlers);
  }

  private boolean isLoading(SerfHandler handler, NamespacedClusterRef cluster) {
    var current = Loaded.of(handler);
    return current.cluster().equals(cluster)
        && handler.getMetadata().getDeletionTimestamp() == null
        && !current.equals(loaded.get(ResourceID.fromResource(handler)));
  }

  /** Sets the pods of a SerfHandler, and returns their states. */
  List<ClusterHandlers.PodState> put(
      SerfHandler handler, String signingKey, List<SelectedPod> pods) {
    var current = Loaded.of(handler);
    var id = ResourceID.fromResource(handler);
    var states = of(current.cluster()).put(Receiver.Handler.of(handler, signingKey), pods);
    if (loaded.put(id, current) instanceof Loaded previous
        && !previous.cluster().equals(current.cluster())) {
      of(previous.cluster()).remove(id);
    }
    if (!synchronizing.contains(current.cluster())) {
      ifLoaded(current.cluster());
    }
    return states;
  }

  /** Stops the delivery to a SerfHandler that has a problem. */
  void disable(SerfHandler handler) {
    remove(handler);
    loaded.put(ResourceID.fromResource(handler), Loaded.of(handler));
  }

  void remove(SerfHandler handler) {
    var id = ResourceID.fromResource(handler);
    if (loaded.remove(id) instanceof Loaded previous
        && clusters.get(previous.cluster()) instanceof ClusterHandlers handlers) {
      handlers.remove(id);
    }
  }

  private void onPoll(ResourceID id, String agent, RpcClient calls, boolean hasEndpoints) {
    var cluster = new NamespacedClusterRef(id.getNamespace().orElseThrow(), id.getName());
    if (leadership.leads() && (synchronizing.contains(cluster) || ifLoaded(cluster).isPresent())) {
      of(cluster).synchronize(agent, hasEndpoints, calls::syncHandlers);
    }
  }

  private ClusterHandlers of(NamespacedClusterRef cluster) {
    var started = Objects.requireNonNull(source, "handlers are read after the start");
    return clusters.computeIfAbsent(
        cluster,
        _ ->
            new ClusterHandlers(
                agentsOf(cluster), started::stillHasAddress, started::reconcile, clock));
  }

  private ClusterHandlers.Agents agentsOf(NamespacedClusterRef cluster) {
    Supplier<Optional<AgentConnections>> connections =
        () -> agents.find(cluster.namespace(), cluster.name());
    return new ClusterHandlers.Agents() {
      @Override
      public Optional<AgentReport> report(String node) {
        return connections.get().flatMap(found -> found.reports().of(node));
      }

      @Override
      public void poll(String node) {
        connections.get().ifPresent(found -> found.pollNow(node));
      }
    };
  }
}
