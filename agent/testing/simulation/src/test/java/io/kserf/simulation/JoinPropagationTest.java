package io.kserf.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.simulation.cluster.ObservedStatuses;
import io.kserf.simulation.cluster.VirtualCluster;
import io.kserf.swim.Pacing;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** How long a join takes to reach all members, for each pacing. */
class JoinPropagationTest {
  private static final int SIZE = 30;
  private static final int JOINS = 10;

  /** With 33 to 64 members, each member starts a push/pull every 60 seconds. */
  private static final int TWO_PUSH_PULLS_MILLIS = 120_000;

  @Test
  void eagerGossipReachesAllMembersInAThirdOfTheTime() {
    assertThat(medianMillisOfAJoin(Pacing.EAGER)).isLessThan(medianMillisOfAJoin(Pacing.SERF) / 3);
  }

  /**
   * The mean would mislead: with any pacing, gossip occasionally misses a member, which then learns
   * of the join by push/pull.
   */
  private static int medianMillisOfAJoin(Pacing pacing) {
    var cluster =
        new VirtualCluster(
            1,
            SIZE,
            lan -> lan.withPacing(pacing).withExtendedDetection(pacing.equals(Pacing.EAGER)));
    cluster.form(Duration.ofMillis(20));
    assertThat(cluster.runUntilViewsAgree(Duration.ofMinutes(2))).isTrue();
    return IntStream.range(0, JOINS)
        .map(join -> millisUntilAJoinIsEverywhere(cluster))
        .sorted()
        .skip(JOINS / 2)
        .findFirst()
        .orElseThrow();
  }

  private static int millisUntilAJoinIsEverywhere(VirtualCluster cluster) {
    // Earlier gossip is over, and nothing is piggybacked any more.
    cluster.run(Duration.ofSeconds(10));
    int number = cluster.hosts().size();
    var newcomer = cluster.add("n" + number);
    newcomer.start();
    cluster.join(newcomer, cluster.host(0));
    int millis = 0;
    while (!IntStream.rangeClosed(0, number)
        .allMatch(i -> cluster.views().of(i, number) == ObservedStatuses.Status.ALIVE)) {
      cluster.run(Duration.ofMillis(1));
      millis++;
      assertThat(millis)
          .as("%s is known by all", newcomer.name())
          .isLessThan(TWO_PUSH_PULLS_MILLIS);
    }
    return millis;
  }
}
