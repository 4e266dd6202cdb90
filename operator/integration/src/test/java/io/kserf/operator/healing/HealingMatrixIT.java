package io.kserf.operator.healing;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.api.v1alpha1.healing.StepState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Healing in virtual time, with the real Serf engine and the operator's core, judged by the {@link
 * HealingOracle}. Each build runs one seed of each {@link Fault}, and a few random combinations.
 * {@code kserf-bench healing-matrix} runs many, and prints the table of
 * docs/reference/healing-matrix.md.
 */
@Order(Integer.MAX_VALUE) // It only computes, while the last other tests wait.
class HealingMatrixIT {
  private static final Duration WARM_UP = HealingScenario.WARM_UP;

  @ParameterizedTest
  @EnumSource
  @Tag("every-fault") // Too slow to be repeated for each mutant.
  @Execution(ExecutionMode.SAME_THREAD)
  void noFaultBreaksARule(Fault fault) {
    var seeds =
        System.getProperty(
            "healing.seeds", fault.isAboutPower() ? "1" : Integer.toString(fault.ordinal()));
    check(fault.description, seeds, seed -> HealingScenario.of(fault, seed));
  }

  @Test
  @Execution(ExecutionMode.SAME_THREAD)
  void noCombinationOfFaultsBreaksARule() {
    var seeds = System.getProperty("healing.random-seeds", "1-4");
    check("Two to four of these faults at random", seeds, HealingScenario::random);
  }

  /**
   * Each of these runs breaks a rule of the oracle if the named safety rule is removed. A run
   * without a fault is a random combination.
   */
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a BMC that has never reported its node as on proves nothing, BROKEN_BMC, 11",
    "a node that a user has cordoned is not turned off, MAINTENANCE, 1",
    "only an exclusive leader acts, STALE_LEADER, 5",
    "control plane nodes take turns, CONTROL_PLANE_NODES, 12",
    "no step runs while the policy is paused, PAUSED_POLICY, 5",
    "a Service keeps its last endpoint, POWER_LOSS, 16",
    "a shared mark stays until its last holder undoes it, HEALING_DELETED, 15",
    "a restored healing undoes its marks, BACKUP_RESTORED, 5",
    "an operator exits after a restore of etcd, ETCD_RESTORED, 3",
    "a step and the mark of a database wait for the delay, POWER_LOSS, 1",
    "no step runs during a storm, ZONE_FAILURE, 2",
    "an operator that reaches a minority of the agents does not act, PARTITION, 21",
    "a false alarm lengthens the required silence, SLOW_LINK, 15",
    "an agent that answers the operator is a sign of life, ONE_WAY, 6",
    "an answer from a reused address is no sign of life, REUSED_ADDRESS, 4",
    "a delayed mark does not overwrite the status of a kubelet, HANGING_WRITES, 44",
    "pods are released when their node is back, SHORT_OUTAGES, 1",
    "a port that answers is a sign of life, , 52",
    "a node that returns after Kubernetes has given up on it gets no step, , 151",
    "a hung machine counts towards the limit after a restart, , 73",
    "a mark needs a recent read of the Lease, , 583",
    "the delay starts when the machine falls silent, , 1279",
    "a member that fails without being unreachable needs the longer silence, , 3913"
  })
  @Execution(ExecutionMode.SAME_THREAD)
  void safetyRuleHolds(String rule, @Nullable Fault fault, long seed) {
    var scenario =
        fault == null
            ? HealingScenario.random(seed).withoutPowerFaults()
            : HealingScenario.of(fault, seed);

    assertThat(scenario.run().violations()).as(rule).isEmpty();
  }

  /** This run breaks a rule of the oracle if {@code limits.maxFenced} is ignored. */
  @Test
  @Execution(ExecutionMode.SAME_THREAD)
  void onlyOneOfTwoMachinesBehindARestartingSwitchIsTurnedOff() {
    var restart = new HealingScenario.Injection(Fault.SWITCH_RESTART, Duration.ZERO, 2);

    assertThat(new HealingScenario(6, List.of(restart)).run().violations()).isEmpty();
  }

  /** Prints a row of the table: the runs, the healings, and the runs that break each rule. */
  private static void check(String title, String seeds, LongFunction<HealingScenario> scenarios) {
    record Run(HealingScenario scenario, HealingOracle.Result result) {}
    var range = seeds.split("-", 2); // A single seed is a range, too.
    var runs =
        LongStream.rangeClosed(Long.parseLong(range[0]), Long.parseLong(range[range.length - 1]))
            .parallel()
            .mapToObj(scenarios)
            .map(scenario -> new Run(scenario, scenario.run()))
            .toList();
    var broken =
        Stream.of(HealingOracle.Rule.values())
            .map(rule -> runs.stream().filter(run -> run.result().breaks(rule)).count())
            .map(String::valueOf)
            .collect(Collectors.joining(" | "));
    int healed = runs.stream().mapToInt(run -> run.result().healed()).sum();
    System.out.printf("| %s | %d | %d | %s |%n", title, runs.size(), healed, broken);

    assertThat(runs.stream().flatMap(run -> run.scenario().explain(run.result()).stream()))
        .isEmpty();
  }

  @Test
  @Execution(ExecutionMode.SAME_THREAD)
  void aMachineThatFailsAgainAfterItsHealingIsNotEvictedDuringTheCooldown() {
    var world = new World();
    world.cluster.in(WARM_UP, () -> world.machine.turnOffFor(Duration.ofSeconds(45)));
    world.cluster.in(WARM_UP.plusSeconds(130), world.machine::turnOff);

    world.runUntil(() -> world.cluster.now().isAfter(world.start.plusSeconds(180)));

    assertThat(world.cluster.controlPlane.healings).hasSize(2);
    assertThat(world.oracle.result().violations()).isEmpty();
  }

  @Test
  @Execution(ExecutionMode.SAME_THREAD)
  void briefOutagesOfAMachineWhoseAgentHasCrashedAreNotFlapping() {
    var world = new World();
    world.cluster.in(WARM_UP, world.machine::killAgent);
    for (int second : List.of(20, 35, 50)) {
      world.cluster.in(
          WARM_UP.plusSeconds(second), () -> world.machine.disconnect(Duration.ofMillis(2500)));
    }

    assertThat(world.lastNotReadyWithin(Duration.ofSeconds(90)))
        .isBefore(world.start.plusSeconds(65));
  }

  @Test
  @Execution(ExecutionMode.SAME_THREAD)
  void aMachineThatFailsAgainBeforeItsMemberIsBackIsFlapping() {
    var world = new World();
    world.cluster.in(WARM_UP, world.machine::turnOff);
    world.cluster.in(WARM_UP.plusSeconds(15), world.machine.hosts.kernel()::start);
    world.cluster.in(WARM_UP.plusSeconds(20), world.machine.hosts.kernel()::losePower);
    world.cluster.in(
        WARM_UP.plusSeconds(35), () -> world.machine.turnOn(SimulatedMachine.POD_START));

    assertThat(world.lastNotReadyWithin(Duration.ofSeconds(120)))
        .isAfter(world.start.plusSeconds(90));
  }

  @Test
  @Execution(ExecutionMode.SAME_THREAD)
  void aMachineWhoseKubeletStartsLongAfterItsKernelIsNotFlapping() {
    var world = new World();
    var kernel = world.machine.hosts.kernel();
    world.cluster.in(WARM_UP, () -> world.machine.turnOffFor(Duration.ofSeconds(70)));
    world.cluster.in(WARM_UP.plusSeconds(20), kernel::start);
    world.cluster.in(WARM_UP.plusSeconds(69), kernel::losePower); // For turnOn.

    assertTrafficReturnsAfter70Seconds(world);
  }

  @Test
  @Execution(ExecutionMode.SAME_THREAD)
  void aGapInTheProbesOfADeadMachineIsNotFlapping() {
    var world = new World();
    var cluster = world.cluster;
    cluster.in(WARM_UP, world.machine::killAgent);
    cluster.in(WARM_UP.plusSeconds(25), () -> world.machine.turnOffFor(Duration.ofSeconds(45)));
    cluster.in(
        WARM_UP.plusSeconds(40),
        () ->
            cluster.operators.forEach(
                it -> cluster.network.interrupt(it.host, Duration.ofMillis(2500))));

    assertTrafficReturnsAfter70Seconds(world);
  }

  /** The pods would wait for another 60 s if the machine flapped. */
  private static void assertTrafficReturnsAfter70Seconds(World world) {
    assertThat(world.lastNotReadyWithin(Duration.ofSeconds(100)))
        .isBetween(world.start.plusSeconds(68), world.start.plusSeconds(85));
  }

  @Test
  @Execution(ExecutionMode.SAME_THREAD)
  void aMachineThatShutsDownInOrderLosesItsTrafficInSeconds() {
    var world = new World();
    var off = world.start.plusSeconds(10);
    world.cluster.in(WARM_UP, () -> world.machine.stopAgent(() -> {}));
    world.cluster.in(WARM_UP.plusSeconds(10), world.machine::turnOff);

    world.runUntil(() -> !world.replica.isReady);

    assertThat(world.cluster.now()).isBetween(off, off.plusSeconds(3));
  }

  @Test
  @Execution(ExecutionMode.SAME_THREAD)
  void theLastMachinesToReturnFromAStormAreNotEvicted() {
    var world = new World();
    for (int i = 0; i < 3; i++) {
      var machine = world.workers.get(i);
      var outage = Duration.ofSeconds(95 + 10 * i);
      world.cluster.in(WARM_UP, () -> machine.disconnect(outage));
    }

    world.runUntil(() -> world.cluster.now().isAfter(world.start.plusSeconds(130)));

    assertThat(world.cluster.controlPlane.healings.values())
        .isNotEmpty()
        .allMatch(healing -> healing.getStatus().steps().getLast().state() == StepState.PENDING);
  }

  @Test
  @Execution(ExecutionMode.SAME_THREAD)
  void aHealingRecordsTheLastHeartbeatBeforeTheFailure() {
    var world = new World();
    var healings = world.cluster.controlPlane.healings;
    world.cluster.in(WARM_UP, world.machine::turnOff);

    world.runUntil(() -> !healings.isEmpty());

    assertThat(healings.firstEntry().getValue().getSpec().lastHeartbeatTime())
        .isBetween(world.start.minusSeconds(10), world.start);
  }

  /** A cluster with the first policy, for a test that scripts its own faults. */
  private static final class World {
    final SimulatedCluster cluster = new SimulatedCluster(1, SimulatedCluster.Shape.USUAL);
    final List<SimulatedMachine> workers =
        cluster.machines.values().stream()
            .filter(it -> !it.isControlPlane && it.operatorHost.isEmpty())
            .toList();
    final SimulatedMachine machine = workers.getFirst();
    final SimulatedPod replica = cluster.controlPlane.replicaOn(machine);

    /** The end of the warm-up. */
    final Instant start = cluster.now().plus(WARM_UP);

    final HealingOracle oracle =
        HealingScenario.install(cluster, List.of(HealingScenario.policyOf(5)));

    void runUntil(BooleanSupplier condition) {
      assertThat(cluster.network.time().runUntil(condition, Duration.ofMinutes(5))).isTrue();
    }

    Instant lastNotReadyWithin(Duration duration) {
      var last = start;
      while (cluster.now().isBefore(start.plus(duration))) {
        cluster.network.time().run(Duration.ofSeconds(1));
        last = replica.isReady ? last : cluster.now();
      }
      return last;
    }
  }
}
