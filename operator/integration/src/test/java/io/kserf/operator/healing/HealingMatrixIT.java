package io.kserf.operator.healing;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.swim.SwimConfig.Profile;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Every {@link Fault} in virtual time, with the real Serf engine and the operator's healing, judged
 * by the {@link HealingOracle}. Each build runs one seed of each fault. {@code kserf-bench
 * healing-matrix} runs many, and prints the table of docs/reference/healing-matrix.md.
 */
@Order(Integer.MAX_VALUE) // It only computes, while the last other tests wait.
class HealingMatrixIT {
  static final Duration LEASE_DURATION = Duration.ofSeconds(40);

  /** The time before the fault, in which the operator gets to know the cluster. */
  static final Duration WARM_UP = Duration.ofSeconds(15);

  private static final Duration COOL_DOWN = Duration.ofSeconds(20);

  /** The seeds take turns. The short rebootTimeout only keeps the runs short. */
  private static final List<SerfHealingPolicy> POLICIES =
      Stream.of(
              """
              evidence: {rebootTimeout: 90s}
              steps: [{cordon: {}}, {after: 30s, taint: {key: kserf.io/down, effect: NoExecute}}]
              """,
              """
              evidence: {rebootTimeout: 90s}
              steps: [{cordon: {}}, {after: 10s, fence: {methods: [{webhook: {url: 'https://bmc'}}]}}, {outOfService: {}}]
              """,
              """
              evidence: {rebootTimeout: 90s, nodeLease: Stale}
              steps: [{cordon: {}}, {after: 20s, evict: {}}]
              """)
          .map(Healings::policy)
          .toList();

  @BeforeAll
  static void printHeader() {
    System.out.println(
        "| fault | runs | rung 1: false alarms | undone late | rung 2: wrong | rung 3: wrong | rung 4: wrong | healed | missed | longest false alarm |");
    System.out.println("|---".repeat(10) + "|");
  }

  @ParameterizedTest
  @EnumSource
  @Execution(ExecutionMode.SAME_THREAD)
  void onlyMachinesThatAreAwayAreHealed(Fault fault) {
    var range =
        System.getProperty("healing.seeds", fault.ordinal() + "-" + fault.ordinal()).split("-", 2);
    var results =
        LongStream.rangeClosed(Long.parseLong(range[0]), Long.parseLong(range[1]))
            .parallel()
            .mapToObj(seed -> simulate(fault, seed))
            .toList();
    var counts =
        Stream.of(HealingOracle.Count.values())
            .map(
                count ->
                    results.stream()
                        .mapToInt(result -> result.counts().getOrDefault(count, 0))
                        .sum())
            .map(String::valueOf)
            .collect(Collectors.joining(" | "));
    var longest =
        results.stream()
            .map(HealingOracle.Result::longestFalseAlarm)
            .max(Comparator.naturalOrder())
            .orElseThrow();
    System.out.printf(
        Locale.ROOT,
        "| %s | %d | %s | %.1f s |%n",
        fault.description,
        results.size(),
        counts,
        longest.toMillis() / 1000.0);

    assertThat(results.stream().flatMap(result -> result.violations().stream())).isEmpty();
  }

  @Test
  @Execution(ExecutionMode.SAME_THREAD)
  void briefOutagesOfAMachineWhoseAgentHasCrashedAreNotFlapping() {
    assertThat(simulate(Fault.SHORT_OUTAGES, 193).violations()).isEmpty();
  }

  @Test
  @Execution(ExecutionMode.SAME_THREAD)
  void kubeletsGetTimeToRenewAfterAPartitionThatCutOffTheOperator() {
    assertThat(simulate(Fault.PARTITION, 811).violations()).isEmpty();
  }

  @Test
  @Execution(ExecutionMode.SAME_THREAD)
  void aMachineThatFailsAgainBeforeItsMemberIsBackIsFlapping() {
    assertThat(simulate(Fault.FLAPPING, 745).violations()).isEmpty();
  }

  @Test
  @Execution(ExecutionMode.SAME_THREAD)
  void aMachineWhoseKubeletStartsLongAfterItsKernelIsNotFlapping() {
    assertTrafficReturnsAfterOneOutage(
        (cluster, machine) -> {
          machine.turnOffFor(Duration.ofSeconds(70));
          cluster.in(Duration.ofSeconds(20), machine.hosts.kernel()::start);
          cluster.in(Duration.ofSeconds(69), machine.hosts.kernel()::losePower); // For turnOn.
        });
  }

  @Test
  @Execution(ExecutionMode.SAME_THREAD)
  void aGapInTheProbesOfADeadMachineIsNotFlapping() {
    assertTrafficReturnsAfterOneOutage(
        (cluster, machine) -> {
          machine.killAgent();
          cluster.in(Duration.ofSeconds(25), () -> machine.turnOffFor(Duration.ofSeconds(45)));
          cluster.in(
              Duration.ofSeconds(40),
              () -> cluster.network.interrupt(cluster.operatorHost, Duration.ofMillis(2500)));
        });
  }

  @Test
  @Execution(ExecutionMode.SAME_THREAD)
  void aMachineThatShutsDownInOrderLosesItsTrafficInSeconds() {
    var cluster = new SimulatedCluster(1, 10, Profile.LAN, LEASE_DURATION);
    var machine = cluster.machines.get("n5");
    var policy = POLICIES.getFirst();
    var off = cluster.now().plus(WARM_UP).plusSeconds(10);
    cluster.in(WARM_UP, () -> machine.stopAgent(() -> {}));
    cluster.in(WARM_UP.plusSeconds(10), machine::destroy);

    SimulatedOperator.run(
        cluster,
        policy,
        new HealingOracle(cluster, policy, "shutdown"),
        () -> !ControlPlane.isReady(cluster.controlPlane.of(machine).replica));

    assertThat(cluster.now()).isBetween(off, off.plusSeconds(3));
  }

  @Test
  @Execution(ExecutionMode.SAME_THREAD)
  void theLastMachinesToReturnFromAStormAreNotEvicted() {
    var cluster = new SimulatedCluster(1, 10, Profile.LAN, LEASE_DURATION);
    var policy = POLICIES.getFirst();
    var end = cluster.now().plus(WARM_UP).plusSeconds(130);
    for (int i = 0; i < 3; i++) {
      var machine = cluster.machines.get("n" + (5 + i));
      var outage = Duration.ofSeconds(95 + 10 * i);
      cluster.in(WARM_UP, () -> machine.disconnect(outage));
    }

    SimulatedOperator.run(
        cluster,
        policy,
        new HealingOracle(cluster, policy, "storm"),
        () -> cluster.now().isAfter(end));

    assertThat(cluster.machines.values())
        .flatMap(machine -> cluster.controlPlane.of(machine).steps)
        .as("the indexes of the steps that have run")
        .containsOnly(0);
  }

  /** The machine must be back after 70 s. Its pods would wait for another 60 s if it flapped. */
  private static void assertTrafficReturnsAfterOneOutage(
      BiConsumer<SimulatedCluster, SimulatedMachine> outage) {
    var cluster = new SimulatedCluster(1, 10, Profile.LAN, LEASE_DURATION);
    var machine = cluster.machines.get("n5");
    var policy = POLICIES.getFirst();
    var back = cluster.now().plus(WARM_UP).plusSeconds(70);
    var notReady = new ArrayList<Instant>();
    cluster.in(WARM_UP, () -> outage.accept(cluster, machine));
    cluster.every(
        Duration.ofSeconds(1),
        () -> {
          if (!ControlPlane.isReady(cluster.controlPlane.of(machine).replica)) {
            notReady.add(cluster.now());
          }
        });

    SimulatedOperator.run(
        cluster,
        policy,
        new HealingOracle(cluster, policy, "one outage"),
        () -> cluster.now().isAfter(back.plusSeconds(30)));

    assertThat(notReady.getLast()).isBetween(back.minusSeconds(2), back.plusSeconds(15));
  }

  @Test
  @Execution(ExecutionMode.SAME_THREAD)
  void aHealingRecordsTheLastHeartbeatBeforeTheFailure() {
    var cluster = new SimulatedCluster(1, 10, Profile.LAN, LEASE_DURATION);
    var policy = POLICIES.getFirst();
    var failure = cluster.now().plus(WARM_UP);
    cluster.in(WARM_UP, () -> cluster.machines.get("n5").destroy());
    var healings = cluster.controlPlane.healings;

    SimulatedOperator.run(
        cluster,
        policy,
        new HealingOracle(cluster, policy, "heartbeat"),
        () -> !healings.isEmpty());

    assertThat(healings.firstEntry().getValue().getSpec().lastHeartbeatTime())
        .isBetween(failure.minus(LEASE_DURATION.dividedBy(4)), failure);
  }

  static HealingOracle.Result simulate(Fault fault, long seed) {
    var cluster = new SimulatedCluster(seed, fault.clusterSize(), Profile.LAN, LEASE_DURATION);
    var policy = POLICIES.get((int) (seed % POLICIES.size()));
    var oracle = new HealingOracle(cluster, policy, "%s, seed %d".formatted(fault, seed));
    cluster.in(WARM_UP, () -> fault.inject(cluster));
    SimulatedOperator.run(
        cluster,
        policy,
        oracle,
        () -> cluster.sinceLastFault().compareTo(COOL_DOWN) > 0 && oracle.isSettled());
    return oracle.result();
  }
}
