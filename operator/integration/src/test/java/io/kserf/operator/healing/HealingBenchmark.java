package io.kserf.operator.healing;

import static org.awaitility.Awaitility.await;

import io.kserf.api.v1alpha1.healing.HealingOutcome;
import io.kserf.operator.cluster.MembershipBenchmark;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * How long the operator itself takes for a healing, at a real API server: from when the agents
 * report that a member has failed, whose Lease is already overdue, until the last of three steps is
 * done. No figure is asserted: run it on a quiet machine with {@code kserf-bench healing}.
 */
class HealingBenchmark {
  private static final int HEALINGS = Integer.getInteger("healing.count", 20);

  /** Longer than the operator waits for Leases of {@link HealingFixture}. */
  private static final Duration OVERDUE = Duration.ofSeconds(7);

  @RegisterExtension final HealingFixture healing = new HealingFixture();

  @Test
  void fromTheAgentsReportToTheLastStep() {
    healing.policy(
        "heal",
        "recovery: {stableFor: 1s}, announce: {delay: 0s}, limits: {maxUnhealthy:"
            + " 1, cooldown: 0s, maxStartsPerMinute: 60}, steps: [{event: {name: node-lost}},"
            + " {taint: {key: status-taint.cluster-autoscaler.kubernetes.io/kserf-unreachable, effect: NoSchedule}}, {cordon: {}}]");
    var took = new ArrayList<Double>();
    for (int i = 0; i < HEALINGS; i++) {
      took.add(healing());
    }
    System.out.println(
        String.format(
            Locale.ROOT,
            "%d healings: three steps done after ms p50 %.0f, p90 %.0f, at most %.0f",
            HEALINGS,
            MembershipBenchmark.at(took, 0.5),
            MembershipBenchmark.at(took, 0.9),
            MembershipBenchmark.at(took, 1)));
  }

  private double healing() {
    healing.silenceKubelet("d");
    await().pollDelay(OVERDUE).atMost(HealingFixture.SOON).until(() -> true);
    healing.crashAgent("d"); // Finally, this makes the others report the failure.
    long reported = System.nanoTime();
    await()
        .atMost(HealingFixture.SOON)
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(10))
        .until(() -> Boolean.TRUE.equals(healing.node("d").getSpec().getUnschedulable()));
    double millis = (System.nanoTime() - reported) / 1e6;
    healing.comeBack("d");
    healing.awaitEnd("heal", HealingOutcome.RECOVERED);
    return millis;
  }
}
