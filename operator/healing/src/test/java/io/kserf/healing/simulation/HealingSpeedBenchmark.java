package io.kserf.healing.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.healing.Healings;
import io.kserf.swim.SwimConfig.Profile;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * How long it takes from a power loss until the node is cordoned, with the real engine in virtual
 * time, so that the load of the test machine does not matter. Run it with {@code kserf-bench
 * healing}, which also measures the operator's own part.
 */
class HealingSpeedBenchmark {
  private static final int RUNS = Integer.getInteger("healing.runs", 200);

  @Test
  void fromPowerLossToTheCordon() {
    measure(Profile.LAN);
    measure(Profile.FAST);
  }

  private static void measure(Profile profile) {
    var policy = Healings.policy("steps: [{cordon: {}}]");
    var leaseDuration = SimulatedCluster.Shape.USUAL.leaseDuration();
    var seconds =
        LongStream.rangeClosed(1, RUNS)
            .parallel()
            .mapToDouble(
                seed ->
                    secondsToCordon(
                        new SimulatedCluster(
                            seed, new SimulatedCluster.Shape(10, profile, leaseDuration, false)),
                        policy))
            .sorted()
            .toArray();
    System.out.printf(
        Locale.ROOT,
        "profile %s,  %d runs: median %.1f s, p99 %.1f s, maximum %.1f s%n",
        profile,
        RUNS,
        seconds[RUNS / 2],
        seconds[RUNS * 99 / 100],
        seconds[RUNS - 1]);
  }

  private static double secondsToCordon(SimulatedCluster cluster, SerfHealingPolicy policy) {
    var oracle = HealingScenario.install(cluster, List.of(policy));
    var machine = List.copyOf(cluster.machines.values()).get(cluster.random.nextInt(10));
    var delay = HealingScenario.WARM_UP.plusMillis(cluster.random.nextInt(10_000));
    var lostAt = cluster.now().plus(delay);
    cluster.in(delay, machine::turnOff);
    cluster
        .network
        .time()
        .runUntil(() -> oracle.actions.lastStep.isAfter(lostAt), Duration.ofMinutes(2));
    assertThat(oracle.actions.lastStep).isAfter(lostAt);
    return Duration.between(lostAt, oracle.actions.lastStep).toMillis() / 1000.0;
  }
}
