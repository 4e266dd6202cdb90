package io.kserf.operator.healing.policy.connections;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kserf.api.v1alpha1.common.NamespacedClusterRef;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicySpec;
import io.kserf.connections.sync.WatchedNode;
import io.kserf.healing.diagnosis.NodeHealth;
import io.kserf.healing.permission.Permissions;
import io.kserf.operator.agents.RepeatedWork;
import io.kserf.operator.cluster.privileged.PrivilegedPods;
import io.kserf.operator.common.agents.AgentEndpoint;
import io.kserf.operator.common.agents.AgentReport;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.common.util.Instants;
import io.kserf.operator.healing.steps.PodRequests;
import io.kserf.operator.kubernetes.apiserver.ApiServerErrors;
import io.kserf.operator.kubernetes.apiserver.UrgentRequests;
import io.kserf.rpc.protocol.ResetSync;
import io.kserf.swim.Address;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The connection resets of one SerfCluster: requests the privileged pods, keeps every node's list
 * of watched nodes current, and collects what the nodes have reset. All requests are sent in the
 * background, one round at a time. Thread-safe.
 */
final class ClusterResets implements AutoCloseable {

  /** How often the pod network is examined. */
  private static final Duration SAMPLE_INTERVAL = Duration.ofMinutes(1);

  private static final Duration IDLE_INTERVAL = Duration.ofSeconds(30);

  /** The interval while a node has just been lost, or while a node does not answer. */
  private static final Duration BUSY_INTERVAL = Duration.ofSeconds(2);

  /** In large clusters, rounds that are not urgent are spaced by this time for each node. */
  private static final Duration PAUSE_PER_NODE = Duration.ofMillis(5);

  private static final Duration BUSY_FOR = Duration.ofMinutes(1);
  private static final long SAMPLED_PODS = 500;

  private final NamespacedClusterRef ref;
  private final PrivilegedPods privilegedPods;
  private final KubernetesClient client;
  private final Permissions permissions;
  private final Clock clock;
  private final Runnable changed;
  private final ConnectionResets.Listener listener;
  private final BlockingQueue<Round> nextRound = new LinkedBlockingQueue<>();
  private final Thread thread =
      RepeatedWork.thread("reset-connections", () -> run(nextRound.take()));

  private volatile Map<String, ResetReadiness> readinessByPolicy = Map.of();

  // Only the running round uses these.
  private final SyncClient syncClient = new SyncClient();
  private final Map<String, Integer> unrecorded = new HashMap<>();
  private Optional<Boolean> lastSample = Optional.empty();
  private Optional<String> sampleFailure = Optional.empty();
  private Map<String, SerfHealingPolicySpec> syncedSpecs = Map.of();
  private @Nullable Instant sampledAt;
  private @Nullable Instant syncedAt;

  /** A policy that enables resets, with the nodes that it selects. */
  record Selection(SerfHealingPolicy policy, Collection<NodeHealth> nodes) {
    String uid() {
      return policy.getMetadata().getUid();
    }
  }

  /**
   * @param selections empty if no policy enables resets
   * @param nodes all Nodes
   */
  record Round(List<Selection> selections, Collection<Node> nodes, Collection<AgentReport> agents) {
    Stream<NodeHealth> selected() {
      return selections.stream().flatMap(selection -> selection.nodes().stream());
    }

    <T> Map<String, T> byPolicy(Function<Selection, T> value) {
      return selections.stream().collect(Collectors.toMap(Selection::uid, value));
    }
  }

  ClusterResets(
      NamespacedClusterRef ref,
      PrivilegedPods privilegedPods,
      KubernetesClient client,
      Permissions permissions,
      Clock clock,
      Runnable changed,
      ConnectionResets.Listener listener) {
    this.ref = ref;
    this.privilegedPods = privilegedPods;
    this.client = client;
    this.permissions = permissions;
    this.clock = clock;
    this.changed = changed;
    this.listener = listener;
    thread.start();
  }

  Optional<ResetReadiness> readiness(SerfHealingPolicy policy) {
    return Optional.ofNullable(readinessByPolicy.get(policy.getMetadata().getUid()));
  }

  /** Starts a round. If one is running, only the latest round follows it. */
  void start(Round round) {
    nextRound.clear();
    nextRound.add(round);
  }

  private void run(Round round) {
    privilegedPods.setResetsWanted(ref, !round.selections().isEmpty(), changed);
    if (round.selections().isEmpty()) {
      lastSample = Optional.empty();
      syncedSpecs = Map.of();
      readinessByPolicy = Map.of();
      return;
    }
    if (!(privilegedPods.resets(ref).orElse(null) instanceof PrivilegedPods.Resets pods)) {
      return;
    }
    var before = readinessByPolicy;
    try {
      // A pause or Observe mode must reach the nodes even if the DaemonSet cannot be written.
      if (pods.tls().isPresent()) {
        sync(round, pods);
      } else if (pods.failure().isPresent()) {
        readinessByPolicy = round.byPolicy(_ -> failure(pods.failure().get()));
      }
    } catch (KubernetesClientException e) {
      readinessByPolicy = round.byPolicy(_ -> failure(ApiServerErrors.of(e)));
    }
    if (!readinessByPolicy.equals(before)) {
      changed.run();
    }
  }

  private static ResetReadiness failure(String message) {
    return new ResetReadiness(false, "RequestFailed", message);
  }

  private void sync(Round round, PrivilegedPods.Resets pods) {
    var now = clock.instant();
    boolean isUrgent =
        round
            .selected()
            .anyMatch(node -> node.finding().isSilent() && !node.isAwayFor(BUSY_FOR, now));
    var specs = round.byPolicy(selection -> selection.policy().getSpec());
    boolean isNewSpec = !specs.equals(syncedSpecs);
    boolean followsPodCidrs =
        followsPodCidrs(
            round, isNewSpec || (!isUrgent && !Instants.isWithin(sampledAt, SAMPLE_INTERVAL, now)));
    var names = round.nodes().stream().map(ResourceNames::nameOf).collect(Collectors.toSet());
    var lists =
        round.byPolicy(
            selection ->
                WatchedNodes.of(
                    selection.policy(),
                    selection.nodes(),
                    names,
                    pods.ports().gossip(),
                    followsPodCidrs ? null : node -> PodRequests.podsOn(node, client),
                    permissions,
                    now));
    var watched = WatchedNodes.merge(lists.values());
    boolean isChanged = syncClient.isNew(watched);
    boolean isBusy =
        isUrgent
            || !unrecorded.isEmpty()
            || !readinessByPolicy.values().stream().allMatch(ResetReadiness::isSettled);
    var pause =
        PAUSE_PER_NODE
            .multipliedBy(round.agents().size())
            .plus(isChanged ? Duration.ZERO : isBusy ? BUSY_INTERVAL : IDLE_INTERVAL);
    boolean mayAvoid = isUrgent || watched.values().stream().anyMatch(WatchedNode::isDegraded);
    if (!isNewSpec && !(isChanged && mayAvoid) && Instants.isWithin(syncedAt, pause, now)) {
      return;
    }
    var results =
        syncClient.send(
            watched,
            receivers(round, names, pods.ports().resetConnections()),
            pods.tls().orElseThrow());
    syncedAt = clock.instant();
    syncedSpecs = specs;
    var totals = finishedTotals(results.reports().values(), names);
    var failure = pods.failure().or(() -> sampleFailure).map(ClusterResets::failure);
    var readiness = new HashMap<String, ResetReadiness>();
    for (var selection : round.selections()) {
      var own = lists.getOrDefault(selection.uid(), Map.of());
      readiness.put(
          selection.uid(),
          failure.orElse(
              ResetReadiness.of(selection.policy(), own.values(), results, followsPodCidrs)));
      for (var node : selection.nodes()) {
        // Only a policy whose entry the nodes have received reports the resets.
        if (own.get(node.name()) instanceof WatchedNode entry
            && watched.get(node.name()) instanceof WatchedNode sent
            && entry.sparing(sent.sparedPorts()).equals(sent)
            && totals.remove(node.name()) instanceof Integer total) {
          listener.onReset(selection.policy(), node, total);
        }
      }
    }
    readinessByPolicy = readiness;
  }

  private static Map<String, Address> receivers(Round round, Set<String> names, int port) {
    var lost =
        round
            .selected()
            .filter(NodeHealth::hasUnreliablePods)
            .map(NodeHealth::name)
            .collect(Collectors.toSet());
    return round.agents().stream()
        .map(AgentReport::agent)
        .filter(agent -> names.contains(agent.name()) && !lost.contains(agent.name()))
        .collect(
            Collectors.toMap(
                AgentEndpoint::name, agent -> Address.parse(agent.rpcAddress()).withPort(port)));
  }

  /** Examines a sample of the pods if that is due. After a failure, the last result is used. */
  private boolean followsPodCidrs(Round round, boolean isDue) {
    if (lastSample.isEmpty() || isDue) {
      sampledAt = clock.instant();
      try {
        var sample =
            UrgentRequests.send(
                () ->
                    PodRequests.pods(client)
                        .withFields("spec.hostNetwork=false,status.phase=Running")
                        .first(SAMPLED_PODS));
        var nodes =
            round.nodes().stream().collect(Collectors.toMap(ResourceNames::nameOf, node -> node));
        lastSample = Optional.of(WatchedNodes.followsPodCidrs(sample, nodes));
        sampleFailure = Optional.empty();
      } catch (KubernetesClientException e) {
        if (lastSample.isEmpty()) {
          throw e;
        }
        sampleFailure = Optional.of(ApiServerErrors.of(e));
      }
    }
    return lastSample.orElseThrow();
  }

  /** Returns the totals of the nodes to which this round has added no reset. */
  private Map<String, Integer> finishedTotals(
      Collection<ResetSync.Report> reports, Set<String> names) {
    var finished = new HashMap<>(unrecorded);
    for (var report : reports) {
      report
          .resets()
          .forEach(
              (node, count) -> {
                if (count > 0 && names.contains(node)) {
                  unrecorded.merge(node, count, Integer::sum);
                  finished.remove(node);
                }
              });
    }
    unrecorded.keySet().removeAll(finished.keySet());
    return finished;
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
