package io.kserf.healing.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.healing.Healings;
import io.kserf.healing.diagnosis.Findings;
import io.kserf.healing.evidence.GrayFailure;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Gray failures in virtual time, with the real Serf engine and a policy that also fences, judged by
 * the {@link HealingOracle}. {@code -Dhealing.gray-seeds} sets the number of runs of each case.
 */
@Execution(ExecutionMode.SAME_THREAD) // Simulations only compute, so they run one at a time.
class GrayFailureMatrixIT {
  private static final int SEEDS = Integer.getInteger("healing.gray-seeds", 1);
  private static final Duration FAULT_TIME = Duration.ofMinutes(2);
  private static final String POLICY =
      """
      evidence: {rebootTimeout: 90s}
      steps: [{taint: {}}, {after: 30s, fence: {methods: [{redfish: {secretRef: {name: bmc}}}]}, timeout: 1m}]
      grayFailures: {enabled: true, steps: [{taint: {key: degraded}}, {after: 40s, evict: {}}]}
      """;

  enum GrayFault {
    NO_FORWARDING,
    NO_NEW_CONNECTIONS,
    ONLY_API_SERVER,
    PACKET_LOSS,
    HUNG_KUBELET,
    BROKEN_PAIR,
    ALL_NODES
  }

  private SimulatedCluster cluster;
  private HealingOracle oracle;

  @ParameterizedTest
  @CsvSource({
    "NO_FORWARDING, 10, PODS_UNREACHABLE",
    "NO_NEW_CONNECTIONS, 10, HOST_UNREACHABLE",
    "ONLY_API_SERVER, 14, HOST_UNREACHABLE",
    "PACKET_LOSS, 60, PACKET_LOSS",
    "HUNG_KUBELET, 60, KUBELET_HUNG",
    "BROKEN_PAIR, 16, BROKEN_PATH",
    "ALL_NODES, 10,"
  })
  void aFaultIsNamedInTimeAndOnlyADegradedNodeIsEvicted(
      GrayFault fault, int seconds, GrayFailure.@Nullable Kind kind) {
    for (int seed = 1; seed <= SEEDS; seed++) {
      start(seed, POLICY);
      var machines = workers(seed);
      var machine = machines.getFirst();
      boolean isOwnFault = fault != GrayFault.BROKEN_PAIR && fault != GrayFault.ALL_NODES;
      machine.degradedSince = Optional.of(cluster.now()).filter(_ -> isOwnFault);
      inject(fault, machine, machines.getLast());
      cluster.in(FAULT_TIME, () -> repair(machine));

      cluster.network.time().run(Duration.ofSeconds(seconds));
      assertThat(kindOn(machine)).as("seed %d", seed).isEqualTo(Optional.ofNullable(kind));
      assertThat(findings().cluster().podNetwork().widespread().isPresent())
          .isEqualTo(kind == null);

      assertThat(finish()).as("seed %d", seed).isEmpty();
      assertThat(oracle.actions.degradedSteps.contains(machine.name + " gets step evict"))
          .as("seed %d", seed)
          .isEqualTo(isOwnFault);
      assertThat(machine.boots).as("seed %d: the machine is not fenced", seed).isOne();
    }
  }

  @ParameterizedTest
  @EnumSource(
      names = {
        "OVERLOAD",
        "SLOW_LINK",
        "SHORT_OUTAGES",
        "PARTITION",
        "AGENT_UPDATE",
        "API_SERVER_DOWN",
        "FLAPPING",
        "REBOOT"
      })
  void otherFaultsAreNotMistakenForGrayFailures(Fault fault) {
    for (int seed = 1; seed <= SEEDS; seed++) {
      start(seed, POLICY);
      fault.inject(cluster, new SplittableRandom(seed).nextLong());
      assertThat(finish()).as("seed %d", seed).isEmpty();
    }
  }

  @Test
  void aChangeOfLeaderIsNoRecovery() {
    assertHealingOutlasts(
        GrayFault.NO_FORWARDING,
        () -> oracle.leaseHolder.orElseThrow().machine.killOperatorFor(FAULT_TIME));
  }

  @Test
  void aWidespreadFailureIsNoRecovery() {
    assertHealingOutlasts(
        GrayFault.PACKET_LOSS,
        () -> cluster.podNetwork.notForwarding.addAll(workers(1).subList(1, 3)));
  }

  @Test
  void aRestartOfTheObserversIsNoRecovery() {
    assertHealingOutlasts(
        GrayFault.PACKET_LOSS, () -> new FaultInjector(cluster, 1).replaceAgents());
  }

  @Test
  void aNewOperatorFindsADegradedNodeAgainAfterAWidespreadFailure() {
    assertHealingOutlasts(
        GrayFault.NO_FORWARDING,
        () -> {
          var others = workers(1).subList(1, 3);
          List.copyOf(cluster.operators)
              .forEach(it -> it.machine.killOperatorFor(Duration.ofSeconds(1)));
          cluster.in(Duration.ofSeconds(30), () -> cluster.podNetwork.notForwarding.addAll(others));
          cluster.in(
              Duration.ofSeconds(45),
              () -> others.forEach(cluster.podNetwork.notForwarding::remove));
          cluster.network.time().run(FAULT_TIME);
          assertThat(kindOn(workers(1).getFirst())).contains(GrayFailure.Kind.PODS_UNREACHABLE);
        });
  }

  @Test
  void aRecoveryDoesNotCountWhileNoNodeIsInvestigated() {
    start(1, POLICY + "recovery: {stableFor: 20s}");
    var machine = workers(1).getFirst();
    machine.degradedSince = Optional.of(cluster.now());
    inject(GrayFault.NO_FORWARDING, machine, machine);
    cluster.network.time().run(FAULT_TIME);
    repair(machine);
    cluster.podNetwork.notForwarding.addAll(workers(1).subList(1, 3));
    cluster.network.time().run(Duration.ofSeconds(35));
    assertThat(oracle.isMarked(machine)).isTrue();

    cluster.podNetwork.notForwarding.clear();
    cluster.network.time().run(FAULT_TIME);
    assertThat(oracle.isMarked(machine)).isFalse();
    assertThat(oracle.result().violations()).isEmpty();
  }

  /** Undoing the steps would delete working replacements in favour of the broken pods. */
  private void assertHealingOutlasts(GrayFault fault, Runnable event) {
    start(1, POLICY.replace("after: 40s, evict", "replacePods") + "recovery: {stableFor: 20s}");
    var machine = workers(1).getFirst();
    machine.degradedSince = Optional.of(cluster.now());
    inject(fault, machine, machine);
    cluster.network.time().run(FAULT_TIME);
    event.run();
    for (int second = 0; second < FAULT_TIME.toSeconds(); second++) {
      assertThat(oracle.isMarked(machine)).as("the taint after %d s", second).isTrue();
      cluster.network.time().run(Duration.ofSeconds(1));
    }

    repair(machine);
    cluster.network.time().run(FAULT_TIME);
    assertThat(oracle.isMarked(machine)).as("the taint after the repair").isFalse();
    assertThat(oracle.result().violations()).isEmpty();
  }

  /** The oracle knows no such choice, so this test checks the result itself. */
  @Test
  void aPolicyCanHaveAHungKubeletFenced() {
    start(1, POLICY.replace("true", "true, hungKubelet: NodeDown"));
    var machine = workers(1).getFirst();
    machine.isKubeletHung = true;
    machine.onFence = () -> machine.isKubeletHung = false;
    cluster.network.time().run(Duration.ofMinutes(4));

    assertThat(cluster.controlPlane.fences.values())
        .singleElement()
        .matches(it -> it.statusOrEmpty().releaseTime() != null, "has released the node");
    assertThat(machine.boots).isEqualTo(2);
    assertThat(oracle.isMarked(machine)).isFalse();
  }

  private Findings findings() {
    var reports = oracle.leaseHolder.orElseThrow().lastPass.reports().values();
    return reports.iterator().next().result().orElseThrow().findings();
  }

  private Optional<GrayFailure.Kind> kindOn(SimulatedMachine machine) {
    return findings().of(Stream.of(machine.name)).getFirst().grayFailure().map(GrayFailure::kind);
  }

  private List<SimulatedMachine> workers(int seed) {
    return new FaultInjector(cluster, seed)
        .some(10).stream().filter(it -> it.operatorHost.isEmpty() && !it.isControlPlane).toList();
  }

  private void start(int seed, String policy) {
    cluster = new SimulatedCluster(seed, SimulatedCluster.Shape.USUAL);
    oracle = HealingScenario.install(cluster, List.of(Healings.policy(policy)));
    cluster.network.time().run(HealingScenario.WARM_UP);
  }

  private void inject(GrayFault fault, SimulatedMachine machine, SimulatedMachine peer) {
    switch (fault) {
      case NO_FORWARDING -> cluster.podNetwork.notForwarding.add(machine);
      case NO_NEW_CONNECTIONS -> cluster.podNetwork.withoutNewConnections.add(machine);
      case ONLY_API_SERVER ->
          cluster.machines.values().stream()
              .filter(it -> it != machine)
              .forEach(it -> sever(it, machine));
      case PACKET_LOSS -> machine.allHosts().forEach(it -> cluster.network.setLoss(it, 0.4));
      case HUNG_KUBELET -> machine.isKubeletHung = true;
      case BROKEN_PAIR -> sever(peer, machine);
      case ALL_NODES -> cluster.podNetwork.notForwarding.addAll(cluster.machines.values());
    }
  }

  private void sever(SimulatedMachine from, SimulatedMachine to) {
    from.allHosts()
        .forEach(one -> to.allHosts().forEach(other -> cluster.network.sever(one, other)));
  }

  private void repair(SimulatedMachine machine) {
    cluster.healNetwork();
    cluster.podNetwork.notForwarding.clear();
    cluster.podNetwork.withoutNewConnections.clear();
    machine.isKubeletHung = false;
    machine.degradedSince = Optional.empty();
  }

  private List<HealingOracle.Violation> finish() {
    return HealingScenario.runToEnd(cluster, oracle).violations();
  }
}
