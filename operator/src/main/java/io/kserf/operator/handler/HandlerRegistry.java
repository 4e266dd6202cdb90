package io.kserf.operator.handler;

import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.kserf.api.v1alpha1.common.NamespacedClusterRef;
import io.kserf.api.v1alpha1.handler.SerfHandler;
import io.kserf.operator.agents.AgentConnections;
import io.kserf.operator.agents.AgentEventSource;
import io.kserf.operator.agents.connection.HandlerStats;
import io.kserf.operator.common.agents.AgentReport;
import io.kserf.operator.common.leadership.Leadership;
import io.kserf.rpc.RpcException;
import io.kserf.rpc.protocol.HandlerSync;
import io.kserf.rpc.protocol.RpcRequest;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * The SerfHandlers of all clusters. Until the operator has read the handlers of a cluster and their
 * pods, it leaves the agents' endpoints as they are and sends no message: an incomplete list would
 * remove endpoints that work, and leave pods out. Thread-safe.
 */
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
  private final SerfHandlerReconciler reconciler;

  private record Loaded(String uid, long generation, NamespacedClusterRef cluster) {
    static Loaded of(SerfHandler handler) {
      var metadata = handler.getMetadata();
      return new Loaded(
          metadata.getUid(),
          metadata.getGeneration(),
          handler.getSpec().clusterRef().from(handler));
    }
  }

  HandlerRegistry(
      SerfHandlerReconciler reconciler,
      AgentEventSource agents,
      Leadership leadership,
      Clock clock) {
    this.reconciler = reconciler;
    this.agents = agents;
    this.leadership = leadership;
    this.clock = clock;
    agents.onPoll(this::onPoll);
  }

  /**
   * The handlers of a cluster, for a message of a namespace; empty while some have not been read
   * yet. After the operator's start, only the handlers of that namespace can delay the message.
   */
  public Optional<ClusterHandlers> ifLoaded(NamespacedClusterRef cluster, String namespace) {
    return startIfLoaded(cluster)
            && reconciler.list(namespace).stream().noneMatch(handler -> isLoading(handler, cluster))
        ? Optional.of(of(cluster))
        : Optional.empty();
  }

  /** Returns whether the agents of a cluster are being synchronized. */
  private boolean startIfLoaded(NamespacedClusterRef cluster) {
    if (!synchronizing.contains(cluster) && leadership.leads() && reconciler.isListed()) {
      var now = clock.instant();
      boolean isLate =
          now.isAfter(loadingSince.computeIfAbsent(cluster, _ -> now).plus(MAX_LOADING_TIME));
      if ((isLate || reconciler.list().stream().noneMatch(handler -> isLoading(handler, cluster)))
          && synchronizing.add(cluster)) {
        of(cluster).pollAll();
        // Any other agent may still have the endpoints of a previous operator.
        agents.find(cluster.namespace(), cluster.name()).ifPresent(AgentConnections::pollAll);
      }
    }
    return synchronizing.contains(cluster);
  }

  private boolean isLoading(SerfHandler handler, NamespacedClusterRef cluster) {
    var current = Loaded.of(handler);
    return current.cluster().equals(cluster)
        && !current.equals(loaded.get(ResourceID.fromResource(handler)));
  }

  /** Sets the pods of a SerfHandler, and returns their states. */
  List<ClusterHandlers.PodState> put(
      SerfHandler handler, String signingKey, List<SelectedPod> pods) {
    var current = Loaded.of(handler);
    var id = ResourceID.fromResource(handler);
    var states = of(current.cluster()).put(Receiver.Handler.of(handler, signingKey), pods);
    if (loaded.put(id, current) instanceof Loaded previous
        && !previous.cluster().equals(current.cluster())
        && clusters.get(previous.cluster()) instanceof ClusterHandlers former) {
      former.remove(id);
    }
    startIfLoaded(current.cluster());
    return states;
  }

  /** Stops the delivery to a SerfHandler that has a problem, or no events. */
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

  private void onPoll(ResourceID id, String agent, HandlerStats stats) {
    var cluster = new NamespacedClusterRef(id.getNamespace().orElseThrow(), id.getName());
    if (startIfLoaded(cluster)) {
      of(cluster).onAgentAnswered(agent, stats);
    }
  }

  private ClusterHandlers of(NamespacedClusterRef cluster) {
    return clusters.computeIfAbsent(
        cluster,
        _ ->
            new ClusterHandlers(
                agentsOf(cluster), reconciler::stillHasAddress, reconciler::trigger, clock));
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
      public int answering() {
        return connections.get().map(found -> found.reports().answering()).orElse(0);
      }

      @Override
      public boolean isActive() {
        return leadership.leads() && synchronizing.contains(cluster);
      }

      @Override
      public HandlerSync.Report sync(String node, Supplier<RpcRequest.SyncHandlers> request) {
        return connections
            .get()
            .flatMap(found -> found.to(node))
            .orElseThrow(() -> new RpcException("the agent is gone"))
            .call(agent -> agent.syncHandlers(request.get()));
      }
    };
  }
}
