package io.kserf.healing.evidence;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.kserf.api.v1alpha1.healing.GrayFailures;
import io.kserf.api.v1alpha1.healing.HealingEvidence;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicySpec;
import io.kserf.healing.evidence.Evidence.MemberState;
import io.kserf.healing.evidence.Evidence.PeerReport;
import io.kserf.operator.common.agents.AgentReports;
import io.kserf.operator.common.agents.PortProbeResult;
import io.kserf.operator.common.resources.ClusterNode;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.common.util.DiffableMap;
import io.kserf.operator.common.util.Instants;
import io.kserf.rpc.protocol.RpcRequest;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Collects the evidence about the Nodes of one policy. Not thread-safe.
 *
 * <p>Evidence is about a Node object with its UID, because names and addresses are reused. So a
 * member counts only if it has one of the Node's addresses and was not already lost when the Node
 * was created. A probe counts only if no newer Node has taken the address.
 */
public final class EvidenceCollector {

  /** A machine is probed for this long after its member has left, because it may shut down. */
  private static final Duration SHUTDOWN_TIME = Duration.ofMinutes(2);

  /** In larger clusters, only the agents of members that are lost or have left are checked. */
  private static final int MAX_AGENTS_TO_VERIFY = 100;

  /** The Leases of this many live nodes show whether kubelets reach the API server. */
  private static final int SAMPLED_LEASES = 200;

  private static final Duration RECONNECT_INTERVAL = Duration.ofSeconds(1);

  private final Effects effects;
  private final LeaseReads leases;
  private final PortProbes portProbes;
  private final PodNetworkMonitor podNetwork;

  private final InstantSource clock;
  private final Instant startedAt;
  private final Map<String, NodeHistory> histories = new HashMap<>();

  private final Set<String> lostElsewhere = new HashSet<>();
  private final Map<String, Set<String>> agentsByZone = new HashMap<>();

  private Inputs last;
  private boolean hasProbed;
  private Instant nextReconnect;

  /**
   * The agents of the policy's cluster, and the kubelets' Leases. No method blocks. Each callback
   * is called later, exactly once, on the thread of the collector.
   */
  public interface Effects extends PodNetworkMonitor.Effects {

    /** Checks now whether the agents of these nodes still answer. */
    void verifyAlive(Collection<String> nodes);

    /** Connects to the agent of this node without waiting for the end of a backoff. */
    void reconnect(String node);

    /**
     * @param then gets true if the port accepts a connection, but does not react to a request
     */
    void checkKubelet(String ip, int port, Consumer<Boolean> then);

    /** Whether the regular probes have tried the machines of all these nodes. */
    boolean hasProbed(Collection<String> nodes);

    /**
     * Makes agents probe the machines of these nodes.
     *
     * @param then gets the results that count, by node
     */
    void probe(List<String> nodes, Consumer<Map<String, PortProbeResult>> then);

    /**
     * Reads Leases from the API server.
     *
     * @param nodes empty for all nodes
     * @param then gets an empty value if the request has failed
     */
    void readLeases(List<String> nodes, Consumer<Optional<List<Lease>>> then);
  }

  /**
   * What the actions of a policy need evidence for.
   *
   * @param tracked the names of the nodes to examine even if nothing about them has changed
   * @param healedAsDown the UIDs of the Nodes that are being healed because they were down
   * @param healedAsDegraded the cause of each healing of a degraded node, by the UID of the Node
   * @param mayGetStep whether a step may still run on the Node with this UID
   * @param isLeaving whether a Node is paused, or is being removed or maintained
   * @param investigates false in a standby, which only learns which canaries answer
   */
  public record Demand(
      Set<String> tracked,
      Set<String> healedAsDown,
      Map<String, GrayFailure.Kind> healedAsDegraded,
      Predicate<String> mayGetStep,
      Predicate<Node> isLeaving,
      boolean investigates) {}

  /**
   * The result of one pass.
   *
   * @param names the Nodes that were examined, including those that are deleted or not selected
   * @param nodes the evidence about the selected ones among them, sorted by name
   */
  public record Collected(Set<String> names, List<Evidence> nodes, ClusterEvidence cluster) {}

  private record Inputs(
      Instant now,
      Object settings,
      DiffableMap<Node> nodes,
      AgentReports reports,
      boolean reachesMajority) {}

  /**
   * A Node with the agents' reports about its member.
   *
   * @param address the member's address; empty if no agent lists a member of this Node
   */
  private record Observed(
      Node node,
      NodeHistory history,
      List<PeerReport> reports,
      String address,
      boolean isJustLost,
      boolean wasAway) {
    String name() {
      return node.getMetadata().getName();
    }

    boolean hasJustLeft(Instant now) {
      return history.member == MemberState.ABSENT
          && !address.isEmpty()
          && now.isBefore(history.memberSince.plus(SHUTDOWN_TIME));
    }
  }

  /**
   * @param clock must not jump
   */
  public EvidenceCollector(Effects effects, NodeLeaseTracker tracker, InstantSource clock) {
    podNetwork = new PodNetworkMonitor(effects, clock);
    this.effects = effects;
    this.clock = clock;
    leases = new LeaseReads(effects, tracker, clock);
    portProbes = new PortProbes(effects, clock);
    startedAt = clock.instant();
    nextReconnect = startedAt;
    last = new Inputs(startedAt, "", DiffableMap.empty(), AgentReports.NONE, false);
  }

  /**
   * Returns the evidence that has arrived about the nodes that may have changed, and requests new
   * evidence.
   *
   * @param all every Node, as the watch has them, by name
   * @param known the previous diagnoses, by name
   * @param unsettled the nodes whose diagnoses can change with time alone
   */
  public Collected collect(
      SerfHealingPolicySpec policy,
      DiffableMap<Node> all,
      Map<String, ? extends KnownNode> known,
      Set<String> unsettled,
      Demand demand) {
    var now = clock.instant();
    var reports = effects.reports();
    var observers = new Observers(reports.views(), all);
    var settings = List.of(policy.nodeSelector(), policy.grayFailures());
    var inputs =
        new Inputs(
            now,
            settings,
            all,
            reports,
            observers.reachesMajority(reports, demand.isLeaving(), now));
    var network =
        policy.grayFailures().enabled()
            ? podNetwork.observe(known, demand.healedAsDegraded(), demand.investigates())
            : PodNetworkMonitor.Result.NONE;
    var names = changedNodes(inputs);
    names.addAll(unsettled);
    names.addAll(demand.tracked());
    names.addAll(network.failures().keySet());

    var observed = new ArrayList<Observed>();
    for (var name : names) {
      agentsByZone.values().removeIf(agents -> agents.remove(name) && agents.isEmpty());
      lostElsewhere.remove(name);
      var node = all.get(name);
      if (node != null && policy.nodeSelector().matches(node.getMetadata().getLabels())) {
        var history = historyOf(node, !unsettled.contains(name), now);
        observed.add(observeMember(node, history, known.get(name), observers, demand, inputs));
      } else {
        histories.remove(name);
        if (node != null && observers.memberOf(node).majority().isLost()) {
          lostElsewhere.add(name);
        }
      }
    }

    portProbes.request(
        nodesToProbe(observed, all.values(), policy.evidence(), demand.mayGetStep()));
    checkAgents(observed, inputs);
    leases.request(
        namesOf(observed, node -> needsLeaseRead(node, policy, now)),
        aliveNodes(inputs).limit(SAMPLED_LEASES).toList(),
        histories.size());
    reconnectWithoutMember(observed, demand.mayGetStep(), now);
    checkKubelets(observed, known, policy, inputs);
    if (!inputs.reachesMajority()) {
      portProbes.clear(); // The agents that probed may be the ones that are cut off.
      leases.giveKubeletsTime(); // The partition may also separate them from the API server.
    }

    var cluster = clusterEvidence(observed, inputs, network);
    boolean isAnyLost = observed.stream().anyMatch(node -> node.history.member.isLost());
    var nodes = new ArrayList<Evidence>();
    for (var node : observed) {
      nodes.add(
          evidenceOf(
              node,
              reports.answers(node.name()),
              isAnyLost,
              cluster,
              policy.grayFailures(),
              demand));
    }
    last = inputs;
    return new Collected(names, nodes, cluster);
  }

  private ClusterEvidence clusterEvidence(
      List<Observed> observed, Inputs inputs, PodNetworkMonitor.Result network) {
    var reports = inputs.reports();
    // Agents that have not joined each other yet have nothing to probe.
    if (!hasProbed && reports.views().stream().anyMatch(view -> view.members().size() > 1)) {
      hasProbed = effects.hasProbed(aliveNodes(inputs).toList());
    }
    Optional<String> insufficientData = Optional.empty();
    if (!inputs.reachesMajority()) {
      insufficientData =
          Optional.of(
              "the operator reaches %d of %d agents"
                  .formatted(reports.answering(), reports.size()));
    }
    return new ClusterEvidence(
        inputs.now(),
        Set.copyOf(lostElsewhere),
        reports.size(),
        insufficientData,
        leases.hasFailed(),
        leases.doKubeletsReachApiServer(),
        hasProbed,
        observed.stream().anyMatch(node -> node.hasJustLeft(inputs.now())),
        network);
  }

  private SortedSet<String> changedNodes(Inputs inputs) {
    var names = new TreeSet<>(inputs.nodes().differingKeys(last.nodes()));
    names.addAll(inputs.reports().changedSince(last.reports()));
    if (!inputs.settings().equals(last.settings())
        || inputs.reachesMajority() != last.reachesMajority()) {
      names.addAll(inputs.nodes().keySet());
    }
    return names;
  }

  /** Sends a request to each kubelet that has stopped reporting although its agent works. */
  private void checkKubelets(
      List<Observed> observed,
      Map<String, ? extends KnownNode> known,
      SerfHealingPolicySpec policy,
      Inputs inputs) {
    var gray = policy.grayFailures();
    if (!gray.enabled() || gray.hungKubelet() != GrayFailures.HungKubelet.NODE_DOWN) {
      return;
    }
    for (var node : observed) {
      var history = node.history;
      boolean isDiagnosed =
          node.wasAway
              || (known.get(node.name()) instanceof KnownNode previous && previous.isDegraded());
      boolean mayHang =
          isDiagnosed
              && history.member == MemberState.ALIVE
              && inputs.reports().answers(node.name())
              && ClusterNode.isUnheardOf(node.node);
      if (mayHang
          && !Instants.isWithin(history.lastKubeletCheck, RECONNECT_INTERVAL, inputs.now())) {
        history.lastKubeletCheck = inputs.now();
        effects.checkKubelet(
            node.address,
            policy.evidence().probePort(),
            hangs -> history.lastKubeletHang = hangs ? clock.instant() : null);
      }
    }
  }

  private void checkAgents(List<Observed> observed, Inputs inputs) {
    // If a member fails together with the members that watch it, gossip reports it later than the
    // others. So after each new loss all agents are checked, to detect a storm before any step.
    boolean checksAll =
        histories.size() <= MAX_AGENTS_TO_VERIFY
            && observed.stream()
                .anyMatch(node -> node.isJustLost() || hasJustFallenSilent(node, inputs.now()));
    // In a large cluster, the last poll of an agent that has left may be minutes old.
    effects.verifyAlive(
        checksAll
            ? Set.copyOf(histories.keySet())
            : namesOf(
                observed, node -> node.history.member.isLost() || node.hasJustLeft(inputs.now())));
  }

  private boolean needsLeaseRead(Observed node, SerfHealingPolicySpec policy, Instant now) {
    if (node.history.member == MemberState.FAILED
        || (policy.grayFailures().enabled() && ClusterNode.isUnheardOf(node.node))) {
      return true;
    }
    return node.history.member == MemberState.ABSENT
        && leaseOf(node).filter(lease -> lease.isLate(now)).isPresent();
  }

  /**
   * Agents cannot probe a node whose member they do not list, so its own agent is the first sign of
   * its return.
   */
  private void reconnectWithoutMember(
      List<Observed> observed, Predicate<String> mayGetStep, Instant now) {
    if (!now.isBefore(nextReconnect)) {
      nextReconnect = now.plus(RECONNECT_INTERVAL);
      observed.stream()
          .filter(node -> node.address.isEmpty() && node.wasAway)
          .filter(node -> mayGetStep.test(node.history.uid))
          .limit(MAX_AGENTS_TO_VERIFY)
          .forEach(node -> effects.reconnect(node.name()));
    }
  }

  /** This is the only sign of a new loss if the node's agent has failed before. */
  private boolean hasJustFallenSilent(Observed node, Instant now) {
    return !Timings.isRecent(node.history.lastPortSilence, now)
        && portProbes.of(node.name()).filter(Evidence.Port::isSilent).isPresent();
  }

  /** The order is unrelated to names, so the first ones are a sample of all racks and zones. */
  private Stream<String> aliveNodes(Inputs inputs) {
    return inputs.nodes().keySet().stream()
        .filter(
            name ->
                histories.get(name) instanceof NodeHistory it && it.member == MemberState.ALIVE);
  }

  private static List<String> namesOf(List<Observed> nodes, Predicate<Observed> filter) {
    return nodes.stream().filter(filter).map(Observed::name).toList();
  }

  private Evidence evidenceOf(
      Observed node,
      boolean agentAnswers,
      boolean isAnyLost,
      ClusterEvidence cluster,
      GrayFailures gray,
      Demand demand) {
    var now = cluster.observedAt();
    var history = node.history;
    leases.confirmedAt(node.name(), now).ifPresent(history::confirm);
    if (agentAnswers) {
      history.lastAgentAnswer = now;
    }
    var port = portProbes.of(node.name());
    if (port.isPresent() && port.get().isSilent()) {
      history.lastPortSilence = now;
    }
    // An agent that returns with an old member list revives dead members for a while.
    boolean mayGossipBeWrong =
        Instants.isWithin(history.lastAgentAnswer, Timings.GOSSIP_DELAY, now)
            || ClusterNode.isUnheardOf(node.node);
    var healedFor = Optional.ofNullable(demand.healedAsDegraded().get(history.uid));
    return EvidenceBuilder.builder()
        .node(node.node)
        .address(node.address)
        .confirmedAt(Optional.ofNullable(history.confirmedAt))
        .gapEnd(history.takeGapEnd())
        .insufficientData(cluster.insufficientData())
        .member(history.member)
        .memberSince(history.memberSince)
        .peerReports(node.reports)
        .hasOtherZones(agentsByZone.size() > 1)
        .agentAnswers(agentAnswers)
        .agentAnsweredRecently(
            Instants.isWithin(history.lastAgentAnswer, Timings.RECONNECT_TIME, now))
        .lease(leaseOf(node))
        .leaseReadAt(leases.requestedAt(node.name()))
        .port(port)
        .wasSilentRecently(Instants.isWithin(history.lastPortSilence, Timings.RECONNECT_TIME, now))
        .fellSilentWithOthers(isAnyLost && !agentAnswers && mayGossipBeWrong)
        .kubeletIgnoresRequests(Timings.isRecent(history.lastKubeletHang, now))
        .healedFor(healedFor)
        .startupConditions(history.observeStartup(node.node, gray.nodeConditions(), now))
        .podNetwork(podNetwork.evidenceOf(node.node, healedFor, cluster.podNetwork()))
        .build();
  }

  private Observed observeMember(
      Node node,
      NodeHistory history,
      @Nullable KnownNode known,
      Observers observers,
      Demand demand,
      Inputs inputs) {
    var name = ResourceNames.nameOf(node);

    if (inputs.reports().of(name).isPresent()) {
      agentsByZone.computeIfAbsent(ClusterNode.zoneOf(node), _ -> new HashSet<>()).add(name);
    }
    var member = observers.memberOf(node);
    boolean hasFailed =
        history.member == MemberState.FAILED
            || demand.healedAsDown().contains(history.uid)
            || ReportedCondition.showsDown(node);
    var state = observers.isEmpty() ? history.member : member.state(hasFailed);
    boolean isJustLost = history.observeMember(state, inputs.now());
    boolean wasAway = known != null && known.uid().equals(history.uid) && known.isAway();
    return history.ignoresMember
        ? new Observed(node, history, List.of(), "", false, wasAway)
        : new Observed(node, history, member.reports(), member.address(), isJustLost, wasAway);
  }

  private NodeHistory historyOf(Node node, boolean wasSettled, Instant now) {
    var metadata = node.getMetadata();
    var history = histories.get(metadata.getName());
    if (history == null || !history.uid.equals(metadata.getUid())) {
      boolean isNewNode = Instant.parse(metadata.getCreationTimestamp()).isAfter(startedAt);
      history = new NodeHistory(metadata.getUid(), now, isNewNode);
      histories.put(metadata.getName(), history);
    } else if (wasSettled) {
      // The previous passes have skipped the node because its agent answered.
      history.confirm(last.now());
      history.lastAgentAnswer = last.now();
    }

    return history;
  }

  /**
   * Agents probe a limited number of nodes at once, so the most recently lost nodes come first. The
   * others are judged by their Leases.
   */
  private List<String> nodesToProbe(
      List<Observed> observed,
      Collection<Node> all,
      HealingEvidence required,
      Predicate<String> mayGetStep) {
    var byTimeOfLoss =
        Comparator.comparing((Observed node) -> node.history.member.isLost())
            .thenComparing(node -> node.history.memberSince);
    return observed.stream()
        .filter(node -> needsProbe(node, required, mayGetStep))
        .sorted(byTimeOfLoss.reversed())
        .filter(node -> ownsItsAddress(node, all))
        .limit(RpcRequest.ProbePort.MAX_NODES)
        .map(Observed::name)
        .toList();
  }

  /**
   * Once Kubernetes has given up on a node, it is probed only until its last step has run, or if it
   * has additional addresses.
   */
  private boolean needsProbe(
      Observed node, HealingEvidence required, Predicate<String> mayGetStep) {
    if (required.probePort() == 0 || node.address.isEmpty()) {
      return false;
    }
    var now = clock.instant();
    boolean isSuspect = node.history.member.isLost() || node.hasJustLeft(now) || node.wasAway;
    if (!required.addressTags().isEmpty()) {
      return isSuspect || isLongGone(node, now);
    }
    return isSuspect && (mayGetStep.test(node.history.uid) || !isLongGone(node, now));
  }

  private boolean isLongGone(Observed node, Instant now) {
    var lease = leaseOf(node).orElse(null);
    return !ClusterNode.isReady(node.node)
        && lease != null
        && now.isAfter(lease.lastRenewal().plus(lease.interval().multipliedBy(5)));
  }

  private static boolean ownsItsAddress(Observed node, Collection<Node> all) {
    return all.stream()
        .noneMatch(other -> Observers.hasTakenAddress(other, node.node, node.address));
  }

  private Optional<Evidence.Lease> leaseOf(Observed node) {
    return leases.leaseOf(node.name(), node.history.firstSeen);
  }
}
