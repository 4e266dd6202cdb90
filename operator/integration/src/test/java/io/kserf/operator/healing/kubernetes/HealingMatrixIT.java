package io.kserf.operator.healing.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.api.v1alpha1.HealingTrigger;
import io.kserf.api.v1alpha1.SerfHealingPolicy;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Every {@link Fault} in virtual time, with the real Serf engine on ten machines and the operator's
 * healing. No node that works may be healed, and every node that is gone must be. Each build runs a
 * few seeds; the profile {@code healing} runs thousands, and prints the table of docs/healing.md.
 */
@Order(Integer.MAX_VALUE) // It only computes, while the last other tests wait.
class HealingMatrixIT {
  private static final long FIRST = firstSeed(System.getProperty("healing.seeds", "1-3"));
  private static final long LAST = lastSeed(System.getProperty("healing.seeds", "1-3"));

  /** 20 % of ten. */
  private static final int LIMIT = 2;

  private static final Duration CALM = Duration.ofSeconds(15);

  /** The defaults act as soon as the agents agree; the others wait for Leases, or for longer. */
  private static final List<SerfHealingPolicy> POLICIES =
      List.of(
          Policies.with(spec -> {}),
          Policies.with(spec -> spec.evidence(Policies.WITH_LEASE)),
          Policies.with(
              spec -> spec.trigger(new HealingTrigger(HealingTrigger.Status.FAILED, "5s"))));

  private static long firstSeed(String seeds) {
    return Long.parseLong(seeds.split("-", 2)[0]);
  }

  private static long lastSeed(String seeds) {
    return Long.parseLong(seeds.split("-", 2)[1]);
  }

  @BeforeAll
  static void head() {
    System.out.println("| trouble | runs | healed | wrong | missed |");
    System.out.println("|---|---|---|---|---|");
  }

  @ParameterizedTest
  @EnumSource
  @Execution(ExecutionMode.SAME_THREAD)
  void whateverBreaksOnlyNodesThatAreGoneAreHealed(Fault fault) {
    var oracles =
        LongStream.rangeClosed(FIRST, LAST)
            .parallel()
            .mapToObj(seed -> simulate(fault, seed))
            .toList();
    var wrong = oracles.stream().flatMap(healingOracle -> healingOracle.wrong().stream()).toList();
    var missed =
        oracles.stream().flatMap(healingOracle -> healingOracle.missed().stream()).toList();
    int healed = oracles.stream().mapToInt(HealingOracle::healed).sum();
    System.out.printf(
        "| %s | %d | %d | %d | %d |%n",
        fault.text(), LAST - FIRST + 1, healed, wrong.size(), missed.size());
    assertThat(wrong).as("wrong healings").isEmpty();
    assertThat(missed).as("missed healings").isEmpty();
  }

  private static HealingOracle simulate(Fault fault, long seed) {
    var simulatedCluster = new SimulatedCluster(seed);
    var policy = POLICIES.get((int) (seed % POLICIES.size()));
    var healingOracle =
        new HealingOracle(
            simulatedCluster, "%s, seed %d".formatted(fault, seed), Policies.STEPS, LIMIT);
    simulatedCluster.in(CALM, () -> fault.happen(simulatedCluster, simulatedCluster.random));
    long end = CALM.plus(Fault.LASTS).plus(HealingOracle.UNDONE_WITHIN).toNanos();
    while (simulatedCluster.time().nowNanos() < end) {
      var left = Duration.ofNanos(end - simulatedCluster.time().nowNanos());
      simulatedCluster.time().runUntil(simulatedCluster.operator::isRunning, left);
      if (simulatedCluster.operator.isRunning()) {
        new SimulatedOperator(simulatedCluster, policy, healingOracle)
            .work(Duration.ofNanos(end - simulatedCluster.time().nowNanos()));
      }
    }
    return healingOracle;
  }
}
