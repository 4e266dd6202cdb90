package io.kserf.operator.healing.diagnosis;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.kserf.api.v1alpha1.healing.Diagnosis;
import io.kserf.api.v1alpha1.healing.GrayFailures;
import io.kserf.api.v1alpha1.healing.HealingEvidence;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicySpec;
import io.kserf.operator.agents.AgentReports;
import io.kserf.operator.agents.AgentSample;
import io.kserf.operator.agents.PortProbeResult;
import io.kserf.operator.healing.diagnosis.NodeHealthEvaluator.Finding;
import io.kserf.operator.healing.diagnosis.NodeSnapshot.MemberState;
import io.kserf.operator.healing.diagnosis.NodeSnapshot.PeerReport;
import io.kserf.operator.kubernetes.DiffableMap;
import io.kserf.operator.kubernetes.ResourceNames;
import io.kserf.operator.kubernetes.watches.ClusterNode;
import io.kserf.rpc.protocol.RpcRequest;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Collects the evidence about the Nodes of one policy, and diagnoses each Node. Not thread-safe.
 *
 * <p>A diagnosis is about a Node object with its UID, because names and addresses are reused. So a
 * member counts only if it has one of the Node's addresses and was not already lost when the Node
 * was created. A probe counts only if no newer Node has taken the address.
 *
 * <p>A node is settled while its member is alive, its agent answers and it neither flaps nor has a
 * gray failure. Time alone cannot change its diagnosis, so it is examined again only when its Node
 * or a report changes.
 */
public final class NodeMonitor {
  /** Evidence expires after this time, because the node may be back by then. */
  public static final Duration EVIDENCE_LIFETIME = Duration.ofSeconds(5);

  /** For this long after a false alarm, the node's link is assumed to be slow or unreliable. */
  private static final Duration FALSE_ALARM_MEMORY = Duration.ofMinutes(2);

  /** When a link is back, the kubelet and the agent reconnect within this time. */
  static final Duration RECONNECT_TIME = Duration.ofSeconds(30);

  /** Gossip reports a silent machine within this time. */
  private static final Duration GOSSIP_DELAY = Duration.ofSeconds(10);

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
  private final BooleanSupplier leads;
  private final InstantSource clock;
  private final Instant startedAt;
  private final Map<String, NodeHistory> histories = new HashMap<>();
  private final Set<String> unsettled = new HashSet<>();
  private final Set<String> lostElsewhere = new HashSet<>();
  private final Map<String, Set<String>> agentsByZone = new HashMap<>();
  private DiffableMap<NodeHealth> diagnoses = DiffableMap.empty();
  private Inputs last = new Inputs(Instant.MIN, "", DiffableMap.empty(), AgentReports.NONE, false);
  private boolean hasProbed;
  private Instant nextReconnect = Instant.MIN;

  /**
   * The agents of the policy's cluster, and the kubelets' Leases. No method blocks. Each callback
   * is called later, exactly once, on the thread of the monitor.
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

  private record Inputs(
      Instant now,
      Object selector,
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
      boolean isJustLost) {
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
  public NodeMonitor(
      Effects effects, NodeLeaseTracker tracker, BooleanSupplier leads, InstantSource clock) {
    this.leads = leads;
    podNetwork = new PodNetworkMonitor(effects, clock);
    this.effects = effects;
    this.clock = clock;
    leases = new LeaseReads(effects, tracker, clock);
    portProbes = new PortProbes(effects, clock);
    startedAt = clock.instant();
  }

  /**
   * Diagnoses the nodes that the policy selects with the evidence that has arrived, and requests
   * new evidence.
   *
   * @param all every Node, as the watch has them, by name
   * @param tracked the names of nodes to examine even if they are settled
   * @param beingHealed the UIDs of the Nodes that have an unfinished healing
   * @param hungKubelets the UIDs of the Nodes that are being healed because their kubelets hung
   * @param mayGetStep whether a step may still run on the Node with this UID
   */
  public Findings observe(
      SerfHealingPolicySpec policy,
      DiffableMap<Node> all,
      Set<String> tracked,
      Set<String> beingHealed,
      Set<String> hungKubelets,
      Predicate<String> mayGetStep) {
    var now = clock.instant();
    var reports = effects.reports();
    var inputs =
        new Inputs(now, policy.nodeSelector(), all, reports, AgentSample.reachesMajority(reports));
    var network =
        policy.grayFailures().enabled()
            ? podNetwork.observe(diagnoses, leads.getAsBoolean())
            : PodNetworkMonitor.Result.NONE;
    var names = namesToExamine(inputs, tracked);
    names.addAll(network.failures().keySet());
    var observers = new Observers(reports.views(), all);
    var observed = new ArrayList<Observed>();
    for (var name : names) {
      agentsByZone.values().removeIf(agents -> agents.remove(name) && agents.isEmpty());
      lostElsewhere.remove(name);
      var node = all.get(name);
      if (node != null && policy.nodeSelector().matches(node.getMetadata().getLabels())) {
        observed.add(observeMember(node, observers, beingHealed, inputs));
      } else {
        histories.remove(name);
        if (node != null && observers.memberOf(node).majority().isLost()) {
          lostElsewhere.add(name);
        }
      }
    }
    portProbes.request(nodesToProbe(observed, all.values(), policy.evidence(), mayGetStep));
    requestEvidence(observed, policy, inputs);
    reconnectWithoutMember(observed, mayGetStep, now);
    var insufficientData =
        Optional.of(reports)
            .filter(_ -> !inputs.reachesMajority())
            .map(it -> "the operator reaches %d of %d agents".formatted(it.answering(), it.size()));
    if (insufficientData.isPresent()) {
      portProbes.clear(); // The agents that probed may be the ones that are cut off.
      leases.giveKubeletsTime(); // The partition may also separate them from the API server.
    }

    boolean isAnyLost = observed.stream().anyMatch(node -> node.history.member.isLost());
    var examined = new LinkedHashMap<String, NodeHealth>();
    var confirmedAt = new HashMap<String, Instant>();
    unsettled.clear();
    for (var node : observed) {
      var snapshot = snapshotOf(node, reports.answers(node.name()), isAnyLost, now);
      node.history.observeRecovery(
          node.node,
          policy.grayFailures().enabled(),
          hungKubelets.contains(node.history.uid),
          podNetwork,
          now);
      var health = diagnose(node, snapshot, policy, network, insufficientData, now);
      examined.put(node.name(), health);
      confirmedAt.put(node.name(), node.history.confirmedAt);
      if (!health.finding().equals(Finding.MEMBER_ALIVE)
          || !snapshot.agentAnswers()
          || health.isFlapping()
          || health.grayFailure().isPresent()
          || ClusterNode.isUnheardOf(node.node)) {
        unsettled.add(node.name());
      }
    }
    diagnoses = diagnoses.with(names, examined::get);
    last = inputs;
    return new Findings(
        now,
        diagnoses,
        List.copyOf(examined.values()),
        confirmedAt,
        Set.copyOf(lostElsewhere),
        reports.size(),
        insufficientData,
        hasProbed,
        observed.stream().anyMatch(node -> node.hasJustLeft(now)),
        network);
  }

  private SortedSet<String> namesToExamine(Inputs inputs, Set<String> tracked) {
    var names = new TreeSet<>(unsettled);
    names.addAll(tracked);
    names.addAll(inputs.nodes().differingKeys(last.nodes()));
    names.addAll(inputs.reports().changedSince(last.reports()));
    if (!inputs.selector().equals(last.selector())
        || inputs.reachesMajority() != last.reachesMajority()) {
      names.addAll(inputs.nodes().keySet());
    }
    return names;
  }

  private NodeHealth diagnose(
      Observed node,
      NodeSnapshot snapshot,
      SerfHealingPolicySpec policy,
      PodNetworkMonitor.Result network,
      Optional<String> insufficientData,
      Instant now) {
    var name = node.name();
    var evaluator = new NodeHealthEvaluator(policy.evidence(), now, leases.requestedAt(name));
    var finding =
        insufficientData
            .map(why -> Finding.of(Diagnosis.INSUFFICIENT_DATA, why))
            .orElseGet(() -> evaluator.diagnose(snapshot));
    Optional<GrayFailure> grayFailure = Optional.empty();
    if (policy.grayFailures().enabled() && insufficientData.isEmpty()) {
      grayFailure =
          evaluator.grayFailureOf(name, snapshot, network, podNetwork.hostSilentFrom(name));
    }
    if (grayFailure.orElse(null) instanceof GrayFailure(var kind, var message, var _)) {
      if (kind == GrayFailure.Kind.KUBELET_HUNG && isHangDown(node, policy, now)) {
        finding = new Finding(Diagnosis.NODE_DOWN, message, false, true);
      } else if (kind == GrayFailure.Kind.HOST_UNREACHABLE) {
        // The member of a node that can only send keeps failing and coming back.
        finding = Finding.of(Diagnosis.AGENT_DOWN, message);
      }
    }
    // If the Lease cannot be read, the operator may be the one that is cut off. Its requests would
    // then arrive just when the partition heals.
    finding = isRecent(node.history.confirmedAt, now) ? finding : finding.outdated();
    return node.history.record(
        node.node, node.address, snapshot, finding, grayFailure, evaluator, now);
  }

  /** A kubelet that only cannot reach the API server still answers at its port, and is not down. */
  private boolean isHangDown(Observed node, SerfHealingPolicySpec policy, Instant now) {
    if (policy.grayFailures().hungKubelet() != GrayFailures.HungKubelet.NODE_DOWN) {
      return false;
    }
    var history = node.history;
    if (now.isAfter(history.nextKubeletCheck)) {
      history.nextKubeletCheck = now.plus(RECONNECT_INTERVAL);
      effects.checkKubelet(
          node.address,
          policy.evidence().probePort(),
          hangs -> history.lastKubeletHang = hangs ? clock.instant() : Instant.MIN);
    }
    return isRecent(history.lastKubeletHang, now);
  }

  /** Whether evidence of this time has not expired. */
  public static boolean isRecent(Instant collectedAt, Instant now) {
    return now.isBefore(collectedAt.plus(EVIDENCE_LIFETIME));
  }

  private void requestEvidence(
      List<Observed> observed, SerfHealingPolicySpec policy, Inputs inputs) {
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
    // Agents that have not joined each other yet have nothing to probe.
    hasProbed =
        hasProbed
            || (inputs.reports().views().stream().anyMatch(view -> view.members().size() > 1)
                && effects.hasProbed(aliveNodes(inputs).toList()));
    Predicate<Observed> isSuspect =
        node ->
            node.history.member == MemberState.FAILED
                || (policy.grayFailures().enabled() && ClusterNode.isUnheardOf(node.node))
                || (node.history.member == MemberState.ABSENT
                    && leaseOf(node)
                        .filter(it -> NodeHealthEvaluator.isLate(it, inputs.now()))
                        .isPresent());
    leases.request(
        namesOf(observed, isSuspect),
        aliveNodes(inputs).limit(SAMPLED_LEASES).toList(),
        histories.size());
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
          .filter(node -> node.address.isEmpty() && node.history.awaySince.isPresent())
          .filter(node -> mayGetStep.test(node.history.uid))
          .limit(MAX_AGENTS_TO_VERIFY)
          .forEach(node -> effects.reconnect(node.name()));
    }
  }

  /** This is the only sign of a new loss if the node's agent has failed before. */
  private boolean hasJustFallenSilent(Observed node, Instant now) {
    return !isRecent(node.history.lastSilence, now)
        && portProbes.of(node.name()).filter(port -> port.result().answered() == 0).isPresent();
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

  private NodeSnapshot snapshotOf(Observed node, boolean answers, boolean isAnyLost, Instant now) {
    var history = node.history;
    history.confirm(leases.answeredAt(node.name()).orElse(now));
    history.lastAnswer = answers ? now : history.lastAnswer;
    var port = portProbes.of(node.name());
    if (port.filter(probe -> probe.result().answered() == 0).isPresent()) {
      history.lastSilence = now;
    }
    // An agent that returns with an old member list revives dead members for a while.
    boolean mayGossipBeWrong =
        now.isBefore(history.lastAnswer.plus(GOSSIP_DELAY)) || ClusterNode.isUnheardOf(node.node);
    return new NodeSnapshot(
        NodeHealth.zoneOf(node.node),
        history.member,
        history.memberSince,
        node.reports,
        agentsByZone.size() > 1,
        answers,
        now.isBefore(history.lastAnswer.plus(RECONNECT_TIME)),
        leaseOf(node),
        ClusterNode.isReady(node.node),
        port,
        now.isBefore(history.lastSilence.plus(RECONNECT_TIME)),
        Duration.between(history.awaySince.orElse(now), now),
        now.isBefore(history.lastFalseAlarm.plus(FALSE_ALARM_MEMORY)),
        isAnyLost && !answers && mayGossipBeWrong);
  }

  private Observed observeMember(
      Node node, Observers observers, Set<String> beingHealed, Inputs inputs) {
    var name = ResourceNames.nameOf(node);
    var history = historyOf(node, inputs.now());
    if (inputs.reports().of(name).isPresent()) {
      agentsByZone.computeIfAbsent(NodeHealth.zoneOf(node), _ -> new HashSet<>()).add(name);
    }
    var member = observers.memberOf(node);
    boolean hasFailed =
        history.member == MemberState.FAILED
            || beingHealed.contains(history.uid)
            || NodeHealth.isReportedDown(node);
    var state = observers.isEmpty() ? history.member : member.state(hasFailed);
    boolean isJustLost = history.observeMember(state, inputs.now());
    return history.ignoresMember
        ? new Observed(node, history, List.of(), "", false)
        : new Observed(node, history, member.reports(), member.address(), isJustLost);
  }

  private NodeHistory historyOf(Node node, Instant now) {
    var metadata = node.getMetadata();
    var history = histories.get(metadata.getName());
    if (history == null || !history.uid.equals(metadata.getUid())) {
      boolean isNewNode = Instant.parse(metadata.getCreationTimestamp()).isAfter(startedAt);
      history = new NodeHistory(metadata.getUid(), now, isNewNode);
      histories.put(metadata.getName(), history);
    } else if (!unsettled.contains(metadata.getName())) {
      // The previous passes have skipped the node because its agent answered.
      history.confirm(last.now());
      history.lastAnswer = last.now();
    }
    return history;
  }

  /**
   * Once Kubernetes has given up on a node, it is probed only until its last step has run, or if it
   * has additional addresses.
   */
  private List<String> nodesToProbe(
      List<Observed> observed,
      Collection<Node> all,
      HealingEvidence evidence,
      Predicate<String> mayGetStep) {
    var now = clock.instant();
    Predicate<Observed> isGivenUp =
        node ->
            !ClusterNode.isReady(node.node)
                && leaseOf(node)
                    .filter(
                        lease ->
                            now.isAfter(lease.lastRenewal().plus(lease.interval().multipliedBy(5))))
                    .isPresent();
    Predicate<Observed> isSuspect =
        node ->
            node.history.member.isLost()
                || node.hasJustLeft(now)
                || node.history.awaySince.isPresent();
    return observed.stream()
        .filter(node -> evidence.probePort() != 0 && !node.address.isEmpty())
        .filter(
            evidence.addressTags().isEmpty()
                ? isSuspect.and(
                    node ->
                        mayGetStep.test(node.node.getMetadata().getUid()) || !isGivenUp.test(node))
                : isSuspect.or(isGivenUp))
        // Agents probe a limited number of nodes at once, so the most recently lost nodes come
        // first. The others are judged by their Leases.
        .sorted(
            Comparator.comparing((Observed node) -> node.history.member.isLost())
                .thenComparing(node -> node.history.memberSince)
                .reversed())
        .filter(
            node ->
                all.stream()
                    .noneMatch(other -> Observers.hasTakenAddress(other, node.node, node.address)))
        .limit(RpcRequest.ProbePort.MAX_NODES)
        .map(Observed::name)
        .toList();
  }

  private Optional<NodeSnapshot.Lease> leaseOf(Observed node) {
    return leases.leaseOf(node.name(), node.history.firstSeen);
  }
}
