package io.kserf.operator.healing.diagnosis;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeAddress;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.kserf.api.v1alpha1.healing.Diagnosis;
import io.kserf.api.v1alpha1.healing.HealingEvidence;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicySpec;
import io.kserf.operator.agents.AgentSample;
import io.kserf.operator.agents.PortProbeResult;
import io.kserf.operator.agents.connection.AgentReport;
import io.kserf.operator.cluster.workload.ClusterNode;
import io.kserf.operator.healing.diagnosis.NodeHealthEvaluator.Finding;
import io.kserf.operator.healing.diagnosis.NodeSnapshot.MemberState;
import io.kserf.operator.healing.diagnosis.NodeSnapshot.PeerReport;
import io.kserf.operator.kubernetes.ResourceNames;
import io.kserf.operator.membership.AgentView;
import io.kserf.rpc.protocol.RpcRequest;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Collects the evidence about the Nodes of one policy, diagnoses each Node, and tracks how long it
 * has been away or back. Not thread-safe.
 *
 * <p>A diagnosis is about a Node object with its UID, because names and addresses are reused. So a
 * member counts only if it has one of the Node's addresses and was not already lost when the Node
 * was created. A probe counts only if no newer Node has taken the address.
 *
 * <p>All durations are those that this process has observed without interruption. A new operator
 * starts again from zero, because the node may have been back while no operator was running.
 */
public final class NodeMonitor {
  /** Evidence expires after this time, because the node may be back by then. */
  public static final Duration EVIDENCE_LIFETIME = Duration.ofSeconds(5);

  /**
   * After a longer gap between two observations, the operator does not know what happened
   * meanwhile.
   */
  private static final Duration MAX_GAP = Duration.ofSeconds(15);

  /** For this long after a false alarm, the node's link is assumed to be slow or unreliable. */
  private static final Duration FALSE_ALARM_MEMORY = Duration.ofMinutes(2);

  /** When a link is back, the kubelet and the agent reconnect within this time. */
  private static final Duration RECONNECT_TIME = Duration.ofSeconds(30);

  /** Gossip reports a silent machine within this time. */
  private static final Duration GOSSIP_DELAY = Duration.ofSeconds(10);

  /** A machine is probed for this long after its member has left, because it may shut down. */
  private static final Duration SHUTDOWN_TIME = Duration.ofMinutes(2);

  /** In larger clusters, only the agents of lost members are checked, to limit the load. */
  private static final int MAX_AGENTS_TO_VERIFY = 100;

  private final Effects effects;
  private final LeaseReads leases;
  private final PortProbes portProbes;
  private final InstantSource clock;
  private final Instant startedAt;
  private final Map<String, History> historyByUid = new HashMap<>();
  private boolean hasProbed;

  /**
   * The agents of the policy's cluster, and the kubelets' Leases. No method blocks. Each callback
   * is called later, exactly once, on the thread of the monitor.
   */
  public interface Effects {
    List<AgentReport> reports();

    /** Checks now whether the agents of these nodes still answer. */
    void verifyAlive(Collection<String> nodes);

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
   * The diagnoses at one moment.
   *
   * @param observedAt when the agents' reports were read
   * @param nodes the selected nodes, sorted by name
   * @param lostElsewhere the Nodes that are not selected and whose members are lost
   * @param agents the number of agents in the cluster
   * @param insufficientData why no node can be diagnosed; empty if diagnoses are possible
   * @param hasProbed whether the first probe of the machines has ended. Before that, a silent port
   *     is no evidence
   * @param hasLeavingNodes whether any machine is probed because its member has just left
   */
  public record Findings(
      Instant observedAt,
      List<NodeHealth> nodes,
      Set<String> lostElsewhere,
      int agents,
      Optional<String> insufficientData,
      boolean hasProbed,
      boolean hasLeavingNodes) {}

  private static final class History {
    final Instant firstSeen;
    final FlapDetector flapping = new FlapDetector();
    boolean ignoresMember;
    MemberState member = MemberState.ABSENT;
    Instant memberSince;
    boolean isJustLost;
    Instant confirmedAt = Instant.EPOCH;
    Instant lastAnswer = Instant.MIN;
    Instant lastSilence = Instant.MIN;
    Instant lastFalseAlarm = Instant.MIN;
    Optional<Instant> awaySince = Optional.empty();
    Optional<Instant> upSince = Optional.empty();

    History(Instant now, boolean isNewNode) {
      firstSeen = now;
      memberSince = now;
      ignoresMember = isNewNode;
    }
  }

  /**
   * A Node with the agents' reports about its member.
   *
   * @param address the member's address; empty if no agent lists a member of this Node
   */
  private record Observed(Node node, History history, List<PeerReport> reports, String address) {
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
  public NodeMonitor(Effects effects, NodeLeaseTracker tracker, InstantSource clock) {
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
   * @param all every Node, as the watch has them, sorted by name
   * @param beingHealed the UIDs of the Nodes that have an unfinished healing
   * @param mayGetStep whether a step may still run on the Node with this UID
   */
  public Findings observe(
      SerfHealingPolicySpec policy,
      List<Node> all,
      Set<String> beingHealed,
      Predicate<String> mayGetStep) {
    var now = clock.instant();
    var reports = effects.reports();
    var views = AgentReport.views(reports);
    var observers = new Observers(views, all);
    var bySelection =
        all.stream()
            .collect(
                Collectors.groupingBy(
                    node -> policy.nodeSelector().matches(node.getMetadata().getLabels())));
    var selected = bySelection.getOrDefault(true, List.of());
    var observed =
        selected.stream().map(node -> observeMember(node, observers, beingHealed, now)).toList();
    if (historyByUid.size() > selected.size()) {
      var current = observed.stream().map(Observed::history).collect(Collectors.toSet());
      historyByUid.values().retainAll(current);
    }
    portProbes.request(nodesToProbe(observed, all, policy.evidence(), mayGetStep));
    requestEvidence(observed, views, now);

    var answering =
        reports.stream()
            .filter(AgentReport::answers)
            .map(report -> report.agent().name())
            .collect(Collectors.toSet());
    var insufficientData =
        Optional.of(
                "the operator reaches %d of %d agents".formatted(answering.size(), reports.size()))
            .filter(_ -> !AgentSample.reachesMajority(reports));
    if (insufficientData.isPresent()) {
      portProbes.clear(); // The agents that probed may be the ones that are cut off.
      leases.giveKubeletsTime(); // The partition may also separate them from the API server.
    }
    boolean isAnyLost = observed.stream().anyMatch(node -> node.history.member.isLost());
    boolean hasSeveralZones = hasSeveralZones(selected, reports);
    var nodes = new ArrayList<NodeHealth>();
    for (var node : observed) {
      var history = node.history;
      confirm(history, leases.answeredAt(node.name()).orElse(now));
      boolean answers = answering.contains(node.name());
      history.lastAnswer = answers ? now : history.lastAnswer;
      boolean fellSilentWithOthers =
          isAnyLost && !answers && now.isBefore(history.lastAnswer.plus(GOSSIP_DELAY));
      // Nearly all nodes are alive, and need no further evidence.
      var snapshot =
          history.member == MemberState.ALIVE && !fellSilentWithOthers
              ? Optional.<NodeSnapshot>empty()
              : Optional.of(snapshotOf(node, hasSeveralZones, answers, fellSilentWithOthers, now));
      var evaluator =
          new NodeHealthEvaluator(policy.evidence(), now, leases.requestedAt(node.name()));
      var finding =
          insufficientData
              .map(why -> Finding.of(Diagnosis.INSUFFICIENT_DATA, why))
              .orElseGet(() -> snapshot.map(evaluator::diagnose).orElse(Finding.MEMBER_ALIVE));
      // If the Lease cannot be read, the operator may be the one that is cut off.
      boolean isRecent = now.isBefore(history.confirmedAt.plus(EVIDENCE_LIFETIME));
      nodes.add(record(node, snapshot, isRecent ? finding : finding.uncertain(), evaluator, now));
    }
    return new Findings(
        now,
        nodes,
        observers.lostAmong(bySelection.getOrDefault(false, List.of())),
        reports.size(),
        insufficientData,
        hasProbed,
        observed.stream().anyMatch(node -> node.hasJustLeft(now)));
  }

  /**
   * Returns the time at which all evidence about a node of the last {@link #observe} was current.
   * For a suspect node, that is when the API server last answered a request for its Lease.
   */
  public Instant confirmedAt(NodeHealth node) {
    return Objects.requireNonNull(historyByUid.get(node.uid())).confirmedAt;
  }

  /** False for a node that seems to be away, unless its Lease was read since then, and recently. */
  public boolean isConfirmed(NodeHealth node) {
    return node.awaySince().isEmpty()
        || (node.isAwayFor(Duration.ZERO, confirmedAt(node))
            && clock.instant().isBefore(confirmedAt(node).plus(EVIDENCE_LIFETIME)));
  }

  private static void confirm(History history, Instant at) {
    if (at.isAfter(history.confirmedAt.plus(MAX_GAP))) {
      history.awaySince = Optional.empty();
    }
    history.confirmedAt = at.isAfter(history.confirmedAt) ? at : history.confirmedAt;
  }

  private void requestEvidence(List<Observed> observed, List<AgentView> views, Instant now) {
    // If a member fails together with the members that watch it, gossip reports it later than the
    // others. So after each new loss all agents are checked, to detect a storm before any step.
    boolean checksAll =
        observed.size() <= MAX_AGENTS_TO_VERIFY
            && observed.stream().anyMatch(node -> node.history.isJustLost);
    effects.verifyAlive(namesOf(observed, node -> checksAll || node.history.member.isLost()));
    var alive = namesOf(observed, node -> node.history.member == MemberState.ALIVE);
    // Agents that have not joined each other yet have nothing to probe.
    hasProbed =
        hasProbed
            || (views.stream().anyMatch(view -> view.members().size() > 1)
                && effects.hasProbed(alive));
    Predicate<Observed> isSuspect =
        node ->
            node.history.member == MemberState.FAILED
                || (node.history.member == MemberState.ABSENT
                    && leaseOf(node).filter(it -> NodeHealthEvaluator.isLate(it, now)).isPresent());
    leases.request(namesOf(observed, isSuspect), alive);
  }

  private static List<String> namesOf(List<Observed> nodes, Predicate<Observed> filter) {
    return nodes.stream().filter(filter).map(Observed::name).toList();
  }

  private NodeSnapshot snapshotOf(
      Observed node, boolean hasOtherZones, boolean answers, boolean fellSilent, Instant now) {
    var history = node.history;
    var port = portProbes.of(node.name());
    if (port.filter(probe -> probe.result().answered() == 0).isPresent()) {
      history.lastSilence = now;
    }
    return new NodeSnapshot(
        NodeHealth.zoneOf(node.node),
        history.member,
        history.memberSince,
        node.reports,
        hasOtherZones,
        answers,
        leaseOf(node),
        ClusterNode.isReady(node.node),
        port,
        now.isBefore(history.lastSilence.plus(RECONNECT_TIME)),
        Duration.between(history.awaySince.orElse(now), now),
        now.isBefore(history.lastFalseAlarm.plus(FALSE_ALARM_MEMORY)),
        fellSilent);
  }

  private static boolean hasSeveralZones(List<Node> selected, List<AgentReport> reports) {
    var withAgents =
        reports.stream().map(report -> report.agent().name()).collect(Collectors.toSet());
    return selected.stream()
        .filter(node -> withAgents.contains(ResourceNames.nameOf(node)))
        .map(NodeHealth::zoneOf)
        .distinct()
        .skip(1)
        .findAny()
        .isPresent();
  }

  private Observed observeMember(
      Node node, Observers observers, Set<String> beingHealed, Instant now) {
    var history =
        historyByUid.computeIfAbsent(
            node.getMetadata().getUid(),
            _ ->
                new History(
                    now,
                    Instant.parse(node.getMetadata().getCreationTimestamp()).isAfter(startedAt)));
    var member = observers.memberOf(node);
    boolean hasFailed =
        history.member == MemberState.FAILED || beingHealed.contains(node.getMetadata().getUid());
    var state = observers.isEmpty() ? history.member : member.state(hasFailed);
    history.ignoresMember &= state != MemberState.ALIVE;
    if (history.ignoresMember) {
      return new Observed(node, history, List.of(), "");
    }
    if (history.member == MemberState.UNREACHABLE && state == MemberState.ALIVE) {
      history.lastFalseAlarm = now;
    }
    history.isJustLost = state.isLost() && state != history.member;
    if (state != history.member) {
      history.member = state;
      history.memberSince = now;
    }
    return new Observed(node, history, member.reports(), member.address());
  }

  /**
   * Once Kubernetes has given up on a node, it is probed only until its last step has run, or if it
   * has additional addresses.
   */
  private List<String> nodesToProbe(
      List<Observed> observed,
      List<Node> all,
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
    Predicate<Observed> isSuspect = node -> node.history.member.isLost() || node.hasJustLeft(now);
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

  /**
   * Updates the node's history. Any sign of life, and any period without a diagnosis, resets the
   * time that the node has been away.
   *
   * @param snapshot may be empty only if the member is alive
   */
  private static NodeHealth record(
      Observed node,
      Optional<NodeSnapshot> snapshot,
      Finding finding,
      NodeHealthEvaluator evaluator,
      Instant now) {
    var history = node.history;
    var diagnosis = finding.diagnosis();
    if (diagnosis == Diagnosis.AGENT_DOWN || diagnosis == Diagnosis.PARTITIONED) {
      history.lastFalseAlarm = now;
    }
    boolean isAway =
        diagnosis == Diagnosis.UNCONFIRMED
            || diagnosis == Diagnosis.REBOOTING
            || diagnosis == Diagnosis.NODE_DOWN;
    history.awaySince = isAway ? history.awaySince.or(() -> Optional.of(now)) : Optional.empty();
    if (diagnosis == Diagnosis.NODE_DOWN
        && !evaluator.isPortSilentFor(snapshot.orElseThrow(), Duration.ZERO)
        && snapshot.get().lease().isPresent()) {
      // Without a probe, the machine may have run until just before its next renewal was due.
      var lease = snapshot.get().lease().get();
      var nextRenewal = lease.lastRenewal().plus(lease.interval());
      history.awaySince =
          history.awaySince.map(
              since ->
                  since.isBefore(nextRenewal) && nextRenewal.isBefore(now) ? nextRenewal : since);
    }
    boolean isUp =
        diagnosis != Diagnosis.INSUFFICIENT_DATA
            && (history.member == MemberState.ALIVE
                || evaluator.isKubeletAlive(snapshot.orElseThrow()));
    history.upSince = isUp ? history.upSince.or(() -> Optional.of(now)) : Optional.empty();
    var address =
        node.address.isEmpty()
            ? node.node.getStatus().getAddresses().stream()
                .map(NodeAddress::getAddress)
                .findFirst()
                .orElse("")
            : node.address;
    // An agent that was frozen can revive a dead member for some seconds with its old member list.
    if (isUp && (history.member != MemberState.ALIVE || history.lastAnswer.equals(now))) {
      history.flapping.onUp();
    }
    if (history.member == MemberState.FAILED) {
      history.flapping.onMemberFailed(snapshot.orElseThrow(), finding, evaluator, now);
    }
    return new NodeHealth(
        node.node,
        address,
        history.member,
        finding,
        snapshot
            .flatMap(NodeSnapshot::lease)
            .filter(NodeSnapshot.Lease::seenRenewed)
            .map(NodeSnapshot.Lease::lastRenewal),
        history.awaySince,
        history.upSince,
        history.flapping.isFlapping(now));
  }
}
