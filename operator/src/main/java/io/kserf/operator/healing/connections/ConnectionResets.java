package io.kserf.operator.healing.connections;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicySpec;
import io.kserf.connections.sync.SyncReport;
import io.kserf.connections.sync.WatchedNode;
import io.kserf.operator.agents.connection.AgentReport;
import io.kserf.operator.apiserver.ApiServerErrors;
import io.kserf.operator.apiserver.UrgentRequests;
import io.kserf.operator.conditions.Listing;
import io.kserf.operator.healing.diagnosis.NodeExemption;
import io.kserf.operator.healing.diagnosis.NodeHealth;
import io.kserf.operator.healing.steps.PodRequests;
import io.kserf.operator.kubernetes.ResourceNames;
import io.kserf.operator.kubernetes.Secrets;
import io.kserf.swim.Address;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@code traffic.resetConnections} for one policy: maintains the DaemonSet, keeps every
 * node's list of watched nodes current, and collects what the nodes have reset. All requests are
 * sent in the background, one round at a time. Thread-safe.
 */
public final class ConnectionResets implements AutoCloseable {
  /** How often the DaemonSet is applied and the pod network is examined. */
  private static final Duration SETUP_INTERVAL = Duration.ofMinutes(1);

  private static final Duration IDLE_INTERVAL = Duration.ofSeconds(30);

  /** The interval while a node has just been lost, or while a node does not answer. */
  private static final Duration BUSY_INTERVAL = Duration.ofSeconds(2);

  /** In large clusters, rounds that are not urgent are spaced by this time for each node. */
  private static final Duration PAUSE_PER_NODE = Duration.ofMillis(5);

  private static final Duration BUSY_FOR = Duration.ofMinutes(1);
  private static final long SAMPLED_PODS = 500;

  private static final String OBSERVING = "Observing";
  private static final String NO_NODES_WATCHED = "NoNodesWatched";

  private final KubernetesClient client;
  private final InstantSource clock;
  private final Runnable changed;
  private final Listener listener;
  private final AtomicBoolean isRunning = new AtomicBoolean();
  private final AtomicReference<@Nullable Runnable> nextRound = new AtomicReference<>();
  private volatile Optional<Readiness> readiness = Optional.empty();

  // Only the running round uses these.
  private @Nullable SyncClient syncClient;
  private @Nullable Setup setup;
  private Instant setUpAt = Instant.MIN;
  private Optional<Readiness> setupFailure = Optional.empty();
  private @Nullable SerfHealingPolicySpec syncedSpec;
  private Instant syncedAt = Instant.MIN;
  private final Map<String, Integer> unrecorded = new HashMap<>();

  /** Receives results on any thread. */
  public interface Listener {
    /**
     * All nodes together have reset this many connections to a node, or would have in Observe mode.
     */
    void onReset(SerfHealingPolicy policy, NodeHealth node, int connections);
  }

  /** The condition {@code ConnectionResetReady}. */
  public record Readiness(boolean isReady, String reason, String message) {
    /** The DaemonSet has been deleted. */
    public static final Readiness DISABLED = new Readiness(false, "Disabled", "");

    /** Whether the nodes need no attention, so that rounds may be rare. */
    private boolean isSettled() {
      return isReady || reason.equals(OBSERVING) || reason.equals(NO_NODES_WATCHED);
    }
  }

  /** What a round needs from the API server. It is read in advance, and again at intervals. */
  private record Setup(byte[] key, int gossipPort, boolean followsPodCidrs) {}

  /**
   * @param changed is called, on any thread, when {@link #readiness} has changed
   */
  public ConnectionResets(
      KubernetesClient client, InstantSource clock, Runnable changed, Listener listener) {
    this.changed = changed;
    this.client = client;
    this.clock = clock;
    this.listener = listener;
  }

  /** Returns the result of the last round; empty if there was none. */
  public Optional<Readiness> readiness() {
    return readiness;
  }

  /**
   * Starts a round. If one is running, a round with the latest arguments follows it. Only the
   * leader may call this.
   *
   * @param nodes the nodes that the policy selects
   * @param all all Nodes
   * @param agents all agents of the policy's cluster
   */
  public void update(
      SerfHealingPolicy policy,
      Collection<NodeHealth> nodes,
      Collection<Node> all,
      Collection<AgentReport> agents) {
    nextRound.set(() -> runRound(policy, nodes, all, agents));
    startNextRound();
  }

  private void startNextRound() {
    if (nextRound.get() != null && isRunning.compareAndSet(false, true)) {
      Thread.ofVirtual()
          .name("reset-connections")
          .start(
              () -> {
                try {
                  Optional.ofNullable(nextRound.getAndSet(null)).ifPresent(Runnable::run);
                } finally {
                  isRunning.set(false);
                  startNextRound();
                }
              });
    }
  }

  private void runRound(
      SerfHealingPolicy policy,
      Collection<NodeHealth> nodes,
      Collection<Node> all,
      Collection<AgentReport> agents) {
    var before = readiness;
    try {
      if (policy.getSpec().traffic().resetConnections().enabled()) {
        sync(policy, nodes, all, agents);
      } else {
        remove(policy);
      }
    } catch (KubernetesClientException e) {
      readiness = Optional.of(failure(e));
    }
    if (!readiness.equals(before)) {
      changed.run();
    }
  }

  private static Readiness failure(KubernetesClientException e) {
    return new Readiness(false, "RequestFailed", ApiServerErrors.of(e));
  }

  private void remove(SerfHealingPolicy policy) {
    client
        .apps()
        .daemonSets()
        .inNamespace(policy.getSpec().clusterRef().namespace())
        .withName(ResetDaemonSet.nameOf(policy))
        .delete();
    setup = null;
    readiness = Optional.of(Readiness.DISABLED);
  }

  private void sync(
      SerfHealingPolicy policy,
      Collection<NodeHealth> nodes,
      Collection<Node> all,
      Collection<AgentReport> agents) {
    var now = clock.instant();
    boolean isUrgent =
        nodes.stream()
            .anyMatch(node -> node.finding().isSilent() && !node.isAwayFor(BUSY_FOR, now));
    var current = setup;
    boolean isNewSpec = !policy.getSpec().equals(syncedSpec);
    if (current == null || isNewSpec || (!isUrgent && now.isAfter(setUpAt.plus(SETUP_INTERVAL)))) {
      setUpAt = now;
      try {
        current = setUp(policy, all);
        setupFailure = Optional.empty();
      } catch (KubernetesClientException e) {
        // A pause or Observe mode must reach the nodes even if the DaemonSet cannot be written.
        if (current == null) {
          throw e;
        }
        setupFailure = Optional.of(failure(e));
      }
      setup = current;
    }
    if (syncClient == null) {
      syncClient = new SyncClient();
    }
    var names = all.stream().map(ResourceNames::nameOf).collect(Collectors.toSet());
    var watched =
        WatchedNodes.of(
            policy,
            nodes,
            names,
            current.gossipPort(),
            current.followsPodCidrs() ? null : this::podsOn,
            now);
    boolean isChanged = syncClient.isNew(watched);
    boolean isBusy =
        isUrgent || !unrecorded.isEmpty() || readiness.filter(Readiness::isSettled).isEmpty();
    var pause =
        PAUSE_PER_NODE
            .multipliedBy(agents.size())
            .plus(isChanged ? Duration.ZERO : isBusy ? BUSY_INTERVAL : IDLE_INTERVAL);
    if (!isNewSpec && !(isChanged && isUrgent) && now.isBefore(syncedAt.plus(pause))) {
      return;
    }
    int port = policy.getSpec().traffic().resetConnections().port();
    var lost =
        nodes.stream()
            .filter(NodeHealth::isUnhealthy)
            .map(NodeHealth::name)
            .collect(Collectors.toSet());
    var receivers = new TreeMap<String, Address>();
    agents.stream()
        .map(AgentReport::agent)
        .filter(agent -> names.contains(agent.name()) && !lost.contains(agent.name()))
        .forEach(
            agent -> receivers.put(agent.name(), Address.parse(agent.rpcAddress()).withPort(port)));
    var reports =
        syncClient.send(
            watched,
            policy.getSpec().mode() == SerfHealingPolicySpec.Mode.ENFORCE,
            receivers,
            current.key());
    syncedAt = clock.instant();
    syncedSpec = policy.getSpec();
    readiness =
        Optional.of(
            setupFailure.orElse(
                readinessOf(
                    policy,
                    watched.values(),
                    receivers.keySet(),
                    reports,
                    current.followsPodCidrs())));
    record(policy, nodes, reports.values());
  }

  private Setup setUp(SerfHealingPolicy policy, Collection<Node> nodes) {
    var ref = policy.getSpec().clusterRef();
    var cluster =
        UrgentRequests.send(
            client.resources(SerfCluster.class).inNamespace(ref.namespace()).withName(ref.name())
                ::get);
    var agents =
        cluster == null
            ? null
            : UrgentRequests.send(
                client
                        .apps()
                        .daemonSets()
                        .inNamespace(ref.namespace())
                        .withName(ResourceNames.agents(cluster))
                    ::get);
    if (cluster == null || agents == null) {
      throw new KubernetesClientException("SerfCluster " + ref.name() + " has no agents yet");
    }
    var secret =
        Secrets.read(cluster, ResetDaemonSet.nameOf(policy), client)
            .orElseGet(() -> client.resource(ResetDaemonSet.secret(policy, newKey())).create());
    var daemonSet = ResetDaemonSet.of(policy, cluster, agents.getSpec().getTemplate().getSpec());
    UrgentRequests.send(
        () ->
            client
                .resource(daemonSet)
                .fieldManager(ResourceNames.MANAGER)
                .forceConflicts()
                .serverSideApply());
    var sample =
        UrgentRequests.send(
            () ->
                PodRequests.pods(client)
                    .withFields("spec.hostNetwork=false,status.phase=Running")
                    .first(SAMPLED_PODS));
    return new Setup(
        Secrets.text(secret, ResetDaemonSet.KEY)
            .orElseGet(ConnectionResets::newKey)
            .getBytes(UTF_8),
        cluster.getSpec().ports().gossip(),
        WatchedNodes.followsPodCidrs(
            sample, nodes.stream().collect(Collectors.toMap(ResourceNames::nameOf, node -> node))));
  }

  private static String newKey() {
    var key = new byte[32];
    new SecureRandom().nextBytes(key);
    return Base64.getEncoder().encodeToString(key);
  }

  private List<Pod> podsOn(String node) {
    return PodRequests.podsOn(node, client);
  }

  /**
   * @param nodes the nodes that should reset connections
   */
  static Readiness readinessOf(
      SerfHealingPolicy policy,
      Collection<WatchedNode> watched,
      Set<String> nodes,
      Map<String, SyncReport> reports,
      boolean followsPodCidrs) {
    if (nodes.isEmpty()) {
      return new Readiness(
          false,
          "NotRunning",
          "no healthy node runs an agent: check SerfCluster "
              + policy.getSpec().clusterRef().name());
    }
    var nodesByProblem = new LinkedHashMap<String, List<String>>();
    for (var node : nodes) {
      if (reports.get(node) instanceof SyncReport report
          && report.problem() instanceof String problem) {
        nodesByProblem.computeIfAbsent(problem, _ -> new ArrayList<>()).add(node);
      }
    }
    if (!nodesByProblem.isEmpty()) {
      var lines =
          nodesByProblem.entrySet().stream()
              .map(entry -> Listing.ofFirst(3, entry.getValue(), ", ") + ": " + entry.getKey())
              .toList();
      return new Readiness(
          false,
          "CannotReset",
          "%d of %d nodes would not reset connections: %s"
              .formatted(
                  nodesByProblem.values().stream().mapToInt(List::size).sum(),
                  nodes.size(),
                  Listing.ofFirst(3, lines, "; ")));
    }
    var silent = nodes.stream().filter(node -> !reports.containsKey(node)).toList();
    if (!silent.isEmpty()) {
      return new Readiness(
          false,
          "NotRunning",
          "%d of %d nodes do not accept the operator's requests on port %d (%s): check the pods of DaemonSet %s and the nodes' firewalls"
              .formatted(
                  silent.size(),
                  nodes.size(),
                  policy.getSpec().traffic().resetConnections().port(),
                  Listing.ofFirst(3, silent, ", "),
                  ResetDaemonSet.nameOf(policy)));
    }
    if (watched.stream().allMatch(WatchedNode::isSpared)) {
      return new Readiness(
          false,
          NO_NODES_WATCHED,
          NodeExemption.isPaused(policy)
              ? "annotation %s of this policy is true".formatted(NodeExemption.PAUSED_ANNOTATION)
              : "no node matches spec.nodeSelector, or every selected node is paused, is exempt or lacks an address to probe");
    }
    if (policy.getSpec().mode() == SerfHealingPolicySpec.Mode.OBSERVE) {
      return new Readiness(
          false,
          OBSERVING,
          "%d nodes only count connections, and would reset them in mode Enforce"
              .formatted(nodes.size()));
    }
    return followsPodCidrs
        ? new Readiness(
            true,
            "PodCidrs",
            "%d nodes can reset connections, even without the API server".formatted(nodes.size()))
        : new Readiness(
            true,
            "PodAddresses",
            "%d nodes can reset connections; the pods do not follow spec.podCIDRs, so the operator must supply their addresses after a failure"
                .formatted(nodes.size()));
  }

  /** Reports a node's total once a round has added nothing to it. */
  private void record(
      SerfHealingPolicy policy, Collection<NodeHealth> nodes, Collection<SyncReport> reports) {
    var added = new HashMap<String, Integer>();
    reports.forEach(
        report -> report.resets().forEach((node, count) -> added.merge(node, count, Integer::sum)));
    var totals = Map.copyOf(unrecorded);
    unrecorded.clear();
    for (var node : nodes) {
      int total = totals.getOrDefault(node.name(), 0);
      if (added.get(node.name()) instanceof Integer count) {
        unrecorded.put(node.name(), total + count);
      } else if (total > 0) {
        listener.onReset(policy, node, total);
      }
    }
  }

  @Override
  public void close() {
    nextRound.set(null);
    if (syncClient != null) {
      syncClient.close();
    }
  }
}
