package io.kserf.operator.agents;

import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.api.v1alpha1.common.NamespacedClusterRef;
import io.kserf.operator.agents.connection.HandlerStats;
import io.kserf.operator.common.agents.AgentTimeouts;
import io.kserf.operator.common.agents.LostMachines;
import io.kserf.operator.kubernetes.PerClusterEventSource;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The agents of all SerfClusters as an event source: a cluster is reconciled whenever an agent's
 * report changes. Changes within 50 ms are one event, since all agents see a change at nearly the
 * same time.
 */
public final class AgentEventSource extends PerClusterEventSource<AgentConnections> {
  private static final Logger LOG = LoggerFactory.getLogger(AgentEventSource.class);
  private static final Duration DEBOUNCE = Duration.ofMillis(50);

  private final AgentTimeouts timeouts;
  private final List<Consumer<ResourceID>> listeners = new CopyOnWriteArrayList<>();
  private final Set<ResourceID> pending = ConcurrentHashMap.newKeySet();
  private final ScheduledExecutorService scheduler =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().name("agent-reports").daemon().factory());

  private volatile Consumer<String> controlPlaneListener = _ -> {};
  private Set<String> lostControlPlaneNodes = Set.of(); // Only the scheduler uses it.
  private volatile Set<NamespacedClusterRef> trustedClusters = Set.of();
  private volatile PollListener pollListener = (_, _, _) -> {};

  /** Called after each poll that an agent has answered. Must not block. */
  public interface PollListener {
    void onPoll(ResourceID cluster, String agent, HandlerStats stats);
  }

  public AgentEventSource(AgentTimeouts timeouts) {
    super(AgentConnections.class, "agent-reports", AgentConnections::close);
    this.timeouts = timeouts;
  }

  /** Returns the connections to a cluster's agents, and opens them on first use. */
  public AgentConnections of(SerfCluster cluster) {
    return open(
        cluster,
        timeouts,
        id ->
            new AgentConnections(
                timeouts,
                () -> onAgentChange(id),
                (agent, stats) -> pollListener.onPoll(id, agent, stats)));
  }

  /** Sets the only listener for polls. */
  public void onPoll(PollListener listener) {
    pollListener = listener;
  }

  /**
   * Calls {@code listener} with the name of a SerfCluster at each change of its agents' reports. It
   * must not block.
   */
  public void onChange(Consumer<ResourceID> listener) {
    listeners.add(listener);
  }

  /**
   * Sets the only listener for control plane nodes that become unreachable. It is called with the
   * node's name before any reconciler learns of the change, and must not block.
   */
  public void onControlPlaneLoss(Consumer<String> listener) {
    controlPlaneListener = listener;
  }

  /** Whether the agents of a trusted cluster confirm that the machine of a node is gone. */
  public boolean isMachineGone(String node) {
    return trusted()
        .anyMatch(connections -> LostMachines.isGone(node, connections.reports().views()));
  }

  /**
   * Sets the clusters whose agents may make the operator change its leader or its API server. Only
   * administrators can write a SerfHealingPolicy, so these are the clusters that the policies name.
   */
  public void trust(Set<NamespacedClusterRef> clusters) {
    trustedClusters = clusters;
  }

  private Stream<AgentConnections> trusted() {
    return trustedClusters.stream()
        .flatMap(cluster -> find(cluster.namespace(), cluster.name()).stream());
  }

  /** The connections to a cluster's agents, if they are open. */
  public Optional<AgentConnections> find(String namespace, String name) {
    return find(new ResourceID(name, namespace));
  }

  /** The number of clusters. */
  public int size() {
    return all().size();
  }

  /** Counts the agents of all clusters that answer, or those that do not. */
  public long agents(boolean answering) {
    return all().stream()
        .map(AgentConnections::reports)
        .mapToLong(reports -> answering ? reports.answering() : reports.notAnswering().size())
        .sum();
  }

  @Override
  public void stop() {
    super.stop();
    scheduler.shutdownNow();
  }

  private void onAgentChange(ResourceID id) {
    if (isRunning() && pending.add(id)) {
      var _ = scheduler.schedule(() -> trigger(id), DEBOUNCE.toMillis(), TimeUnit.MILLISECONDS);
    }
  }

  private void reportControlPlaneLosses() {
    var before = lostControlPlaneNodes;
    lostControlPlaneNodes =
        trusted()
            .flatMap(connections -> connections.suspectedControlPlaneNodes().stream())
            .collect(Collectors.toSet());
    lostControlPlaneNodes.stream()
        .filter(node -> !before.contains(node))
        .findFirst()
        .ifPresent(controlPlaneListener);
  }

  private void trigger(ResourceID id) {
    pending.remove(id);
    try {
      reportControlPlaneLosses();
      reconcile(id);
      listeners.forEach(listener -> listener.accept(id));
    } catch (RuntimeException e) {
      // The next resync picks up the change.
      LOG.warn("SerfCluster {}: a change of its agents was not processed", id, e);
    }
  }
}
