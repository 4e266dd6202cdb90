package io.kserf.operator.healing.kubernetes;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.kserf.api.v1alpha1.MemberSelector;
import io.kserf.api.v1alpha1.ObservedMember;
import io.kserf.api.v1alpha1.ObservedMemberStatus;
import io.kserf.api.v1alpha1.SerfHealingPolicy;
import io.kserf.api.v1alpha1.SerfHealingPolicyStatus;
import io.kserf.api.v1alpha1.StepState;
import io.kserf.operator.cluster.MemberSlices;
import io.kserf.operator.healing.ClusterSnapshot;
import io.kserf.operator.healing.Healing;
import io.kserf.operator.healing.NodeHealthEvaluator.NodeHealth;
import io.kserf.operator.healing.PodReadiness;
import io.kserf.operator.healing.StepOutcome;
import io.kserf.operator.membership.TargetMatcher;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/**
 * One run of the operator's process: the production code of healing, whose requests go over the
 * simulated network. It blocks while it waits for the API server, as the real one does, and time
 * goes on for all others.
 */
final class SimulatedOperator implements HealingContext, NodeReader, SimulatedCluster.AgentReports {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final Duration AFTER_ERROR = Duration.ofSeconds(2);
  private static final Duration RESYNC = Duration.ofSeconds(15);

  private final SimulatedCluster simulatedCluster;
  private final SerfHealingPolicy policy;
  private final HealingOracle healingOracle;
  private final SimulatedProcess simulatedProcess;
  private final MonotonicClock clock;
  private final NodeLeaseTracker leases;
  private final SnapshotCollector snapshotCollector;
  private final AgentLines agents;
  private final ProbingAgents probes;
  private List<ObservedMember> members;
  private boolean writes;
  private boolean triggered;

  /** The API server did not answer in time, or the operator has died meanwhile. */
  private static final class Unanswered extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  /** Starts on a machine that runs. */
  SimulatedOperator(
      SimulatedCluster simulatedCluster, SerfHealingPolicy policy, HealingOracle healingOracle) {
    this.simulatedCluster = simulatedCluster;
    this.policy = policy;
    this.healingOracle = healingOracle;
    this.simulatedProcess = simulatedCluster.operator.process();
    this.clock = new MonotonicClock(simulatedCluster.clock, simulatedCluster.time()::nowNanos);
    this.leases = new NodeLeaseTracker(ControlPlane.UNUSED_CLIENT, clock);
    this.snapshotCollector = new SnapshotCollector(leases, simulatedCluster.clock, clock);
    this.members = simulatedCluster.controlPlane.members;
    this.agents = new AgentLines(simulatedCluster, simulatedProcess, this::writeMembers);
    this.probes = new ProbingAgents(simulatedCluster, simulatedProcess, agents, policy);
    simulatedCluster.listen(this);
    resync();
  }

  boolean isAlive() {
    return simulatedCluster.operator.isRunning()
        && simulatedCluster.operator.process() == simulatedProcess;
  }

  /** Works until the process ends, at most for this long. */
  void work(Duration limit) {
    long end = simulatedCluster.time().nowNanos() + limit.toNanos();
    while (isAlive() && simulatedCluster.time().nowNanos() < end) {
      long pause = reconcile().toNanos();
      long left = Math.max(0, end - simulatedCluster.time().nowNanos());
      simulatedCluster
          .time()
          .runUntil(() -> triggered || !isAlive(), Duration.ofNanos(Math.min(pause, left)));
    }
  }

  private Duration reconcile() {
    triggered = false;
    try {
      var status = ask(() -> simulatedCluster.controlPlane.status);
      var result = new HealingLoop(policy, status, this, clock).run();
      saveStatus(result.status());
      return result.nextRunIn();
    } catch (Unanswered e) {
      return AFTER_ERROR;
    }
  }

  private <T> T ask(Supplier<T> request) {
    var answer = new AtomicReference<Optional<T>>();
    simulatedProcess.call(
        SimulatedCluster.API_SERVER, TIMEOUT, () -> Optional.of(request.get()), answer::set);
    simulatedCluster
        .time()
        .runUntil(() -> answer.get() != null || !isAlive(), TIMEOUT.multipliedBy(2));
    return Optional.ofNullable(answer.get())
        .flatMap(got -> got)
        .filter(got -> isAlive())
        .orElseThrow(Unanswered::new);
  }

  // The list of members, which the reconciler of SerfClusters writes.

  private void resync() {
    writeMembers();
    var _ = simulatedProcess.timers().after(RESYNC.toNanos(), this::resync);
  }

  private void writeMembers() {
    var next =
        MemberSlices.next(
            members, agents.views(), simulatedCluster.zones(), simulatedCluster.clock.instant());
    if (writes || next.equals(members)) {
      return;
    }
    writes = true;
    simulatedProcess.call(
        SimulatedCluster.API_SERVER,
        TIMEOUT,
        () -> {
          simulatedCluster.controlPlane.members = next;
          return Optional.of(next);
        },
        written -> {
          writes = false;
          written.ifPresent(
              now -> {
                members = now;
                triggered = true;
                writeMembers();
              });
        });
  }

  @Override
  public void onAgent(String agent) {
    agents.onStreamEvent(agent);
  }

  @Override
  public void onLease(Lease lease) {
    leases.observe(lease);
  }

  // What it reads.

  @Override
  public ClusterSnapshot collectSnapshot(List<Healing> healings) {
    agents.doubt(
        members.stream()
            .filter(member -> member.status() == ObservedMemberStatus.FAILED)
            .map(ObservedMember::name)
            .toList());
    return snapshotCollector.collect(
        TargetMatcher.of(MemberSelector.ALL), members, probes, healings, this);
  }

  @Override
  public Optional<String> claimControlPlane(String node) {
    throw new AssertionError("no node is the control plane's");
  }

  @Override
  public void releaseControlPlane() {}

  @Override
  public Optional<Node> watched(String name) {
    return Optional.of(simulatedCluster.controlPlane.node(name));
  }

  @Override
  public Optional<Node> read(String name) {
    return Optional.of(ask(() -> simulatedCluster.controlPlane.node(name)));
  }

  @Override
  public Collection<Lease> leases(List<String> nodes) {
    return ask(
        () ->
            nodes.stream()
                .map(simulatedCluster.controlPlane::lease)
                .filter(Objects::nonNull)
                .toList());
  }

  @Override
  public Collection<Lease> leases() {
    return ask(simulatedCluster.controlPlane::leases);
  }

  // What it does.

  @Override
  public void saveStatus(SerfHealingPolicyStatus status) {
    if (!status.equals(simulatedCluster.controlPlane.status)) {
      ask(() -> simulatedCluster.controlPlane.status = status);
    }
  }

  @Override
  public void recordChanges(SerfHealingPolicyStatus before, SerfHealingPolicyStatus now) {}

  @Override
  public StepOutcome attempt(StepRequest request, boolean undo) {
    if (!undo && request.isOutdated()) {
      return StepRequest.OUTDATED;
    }
    try {
      return ask(() -> undo ? undo(request) : carryOut(request));
    } catch (Unanswered e) {
      return undo ? new StepOutcome.Postponed("no answer") : new StepOutcome.Retry("no answer");
    }
  }

  private StepOutcome carryOut(StepRequest request) {
    if (simulatedCluster.controlPlane.steps(request.node()).add(request.step().title())) {
      healingOracle.onStep(request.node(), request.step().title());
    }
    return StepOutcome.completed(StepState.DONE);
  }

  private StepOutcome undo(StepRequest request) {
    simulatedCluster.controlPlane.steps(request.node()).remove(request.step().title());
    return StepOutcome.completed(StepState.REVERTED);
  }

  @Override
  public boolean markPods(PodReadiness.Change change) {
    try {
      return ask(() -> true);
    } catch (Unanswered e) {
      return false;
    }
  }

  @Override
  public boolean updateNodeConditions(List<NodeHealth> findings) {
    return true;
  }

  @Override
  public List<String> writeProblems(Collection<String> nodes) {
    return List.of();
  }

  @Override
  public void restartAgent(String node) {
    throw new AssertionError("the policy has no agentRestartDelay");
  }

  @Override
  public String addressOf(String node) {
    return "10.0.0.1";
  }
}
