package io.kserf.healing.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Healing in virtual time, with the real Serf engine and the operator's core, judged by the {@link
 * HealingOracle}. Each build runs one or two seeds of each {@link Fault}, and a few random
 * combinations. {@code kserf-bench healing-matrix} runs many, and prints a table of the results.
 */
@Execution(ExecutionMode.SAME_THREAD) // Simulations only compute, so they run one at a time.
class HealingMatrixIT {
  @ParameterizedTest
  @EnumSource
  void noFaultBreaksARule(Fault fault) {
    var seeds =
        System.getProperty("healing.seeds") instanceof String range
            ? seedsIn(range)
            : defaultSeedsOf(fault);
    check(fault.description, seeds, seed -> HealingScenario.of(fault, seed));
  }

  /** Each commented run breaks a rule of the oracle if the named safety rule is removed. */
  private static LongStream defaultSeedsOf(Fault fault) {
    return switch (fault) {
      // A BMC that has never reported its node as on proves nothing.
      case BROKEN_BMC -> LongStream.of(6);
      // A node that a user has cordoned is not turned off.
      case MAINTENANCE -> LongStream.of(16);
      // A control plane node is turned off only if the policy allows it (7) and etcd can spare it
      // (11).
      case ETCD_DEGRADED -> LongStream.of(7, 11);
      // A fence waits for the delay, and no machine is turned off three times in a day.
      case REBOOT_LOOP -> LongStream.of(1);
      // The delay starts again when a silent BMC answers.
      case SWITCH_RESTART -> LongStream.of(21);
      // Only an exclusive leader acts.
      case STALE_LEADER -> LongStream.of(1);
      // Control plane nodes take turns.
      case CONTROL_PLANE_NODES -> LongStream.of(4);
      // No step runs while the policy is paused.
      case PAUSED_POLICY -> LongStream.of(2);
      // A step and the mark of a database wait for the delay (2). A Service keeps its last endpoint
      // (6).
      case POWER_LOSS -> LongStream.of(2, 6);
      // A shared mark stays until its last holder undoes it.
      case HEALING_DELETED -> LongStream.of(9);
      // A restored healing undoes its marks.
      case BACKUP_RESTORED -> LongStream.of(1);
      // An operator exits after a restore of etcd.
      case ETCD_RESTORED -> LongStream.of(5);
      // No step runs during a storm.
      case ZONE_FAILURE -> LongStream.of(2);
      // An operator that reaches a minority of the agents does not act.
      case PARTITION -> LongStream.of(19);
      // An agent that answers the operator is a sign of life.
      case ONE_WAY -> LongStream.of(6);
      // An answer from a reused address is no sign of life.
      case REUSED_ADDRESS -> LongStream.of(8);
      // Pods are released when their node is back.
      case SHORT_OUTAGES -> LongStream.of(1);
      default -> LongStream.of(fault.isAboutPower() ? 1 : fault.ordinal());
    };
  }

  @Test
  void noCombinationOfFaultsBreaksARule() {
    var seeds = seedsIn(System.getProperty("healing.random-seeds", "1-4"));
    check("Two to four of these faults at random", seeds, HealingScenario::random);
  }

  /**
   * Each of these runs breaks a rule of the oracle if the named safety rule is removed. A row has a
   * random seed, and those of its faults that are needed.
   */
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a port that answers is a sign of life, 52, SLOW_LINK",
    "a pod of a node that is out of service is not made ready again, 3531, REUSED_NAME SWITCH_RESTART",
    "a node that flaps gets no traffic when it boots after a fence, 2281, POWER_LOSS BROKEN_BMC REBOOT_LOOP MAINS_LOSS",
    "an agent that does not list a member has not probed it, 6072, OVERLOAD MASS_RESTART POWER_LOSS SUSPICION_THEN_DEATH",
    "a kubelet has time to reconnect after its agent has answered, 5458, ZONE_FAILURE AGENT_UPDATE_WITH_DEAD_NODE REBOOT_LOOP STORM_ENDS",
    "the delay starts when the machine falls silent, 1279, AGENT_UPDATE_WITH_DEAD_NODE REUSED_ADDRESS HUNG_MACHINE",
    "a member that fails without being unreachable needs the longer silence, 3913, SLOW_LINK ETCD_RESTORED",
    "the operator keeps connecting to a node without a member, 3897, REUSED_ADDRESS ETCD_DEGRADED FENCE_STOPPED"
  })
  void safetyRuleHolds(String rule, long seed, String faults) {
    var scenario =
        HealingScenario.random(seed)
            .withOnly(Stream.of(faults.split(" ")).map(Fault::valueOf).toList());

    assertThat(scenario.run().violations()).as(rule).isEmpty();
  }

  private static LongStream seedsIn(String range) {
    var ends = range.split("-", 2); // A single seed is a range, too.
    return LongStream.rangeClosed(Long.parseLong(ends[0]), Long.parseLong(ends[ends.length - 1]));
  }

  /** Prints a row of the table: the runs, the healings, and the runs that break each rule. */
  private static void check(
      String title, LongStream seeds, LongFunction<HealingScenario> scenarios) {
    record Run(HealingScenario scenario, HealingOracle.Result result) {}
    var runs =
        seeds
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
}
