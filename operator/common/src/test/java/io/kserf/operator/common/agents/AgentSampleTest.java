package io.kserf.operator.common.agents;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AgentSampleTest {
  private static final Instant NOW = Instant.EPOCH;

  /** The numbers of the agents, in the order in which they are polled. */
  private static final List<Integer> POLL_ORDER =
      IntStream.range(0, 5_000)
          .boxed()
          .sorted(Comparator.comparing(AgentSampleTest::agent, AgentSample.RANDOM_ORDER))
          .toList();

  @Test
  void aLargeClusterIsReachedOnceMostOfTheSampleHasAnswered() {
    assertThat(reachesMajority(AgentSample.MIN_ANSWERS - 1, _ -> true)).isFalse();
    assertThat(reachesMajority(AgentSample.MIN_ANSWERS, _ -> true)).isTrue();
  }

  @Test
  void anOperatorThatReachesHalfOfTheAgentsHasNoMajorityWhileTheOthersAreStillTimingOut() {
    List<IntPredicate> sides = List.of(i -> i < 2_500, i -> i >= 2_500, i -> i % 2 == 0);
    for (var side : sides) {
      for (int polled : new int[] {100, 200, 1_000, 5_000}) {
        assertThat(reachesMajority(polled, side)).isFalse();
      }
    }
  }

  @Test
  void aMajorityOfAllAgentsSufficesWhateverTheSampleSays() {
    assertThat(reachesMajority(5_000, i -> i <= 2_500)).isTrue();
  }

  @Test
  void theSampleNoLongerCountsOnceHalfOfAllAgentsAreSilent() {
    var reports =
        IntStream.range(0, POLL_ORDER.size())
            .mapToObj(
                rank -> {
                  var unknown = AgentReport.unknown(agent(POLL_ORDER.get(rank)), NOW);
                  return rank < 2_500
                      ? unknown.answering(null, NOW)
                      : unknown.unreachable("no answer", NOW);
                })
            .toList();

    assertThat(AgentSample.reachesMajority(AgentReports.of(reports))).isFalse();
  }

  /** The first agents were polled. Those that are reachable have answered; no poll timed out. */
  private static boolean reachesMajority(int polled, IntPredicate isReachable) {
    return AgentSample.reachesMajority(
        AgentReports.of(
            IntStream.range(0, POLL_ORDER.size())
                .mapToObj(
                    rank -> {
                      var unknown = AgentReport.unknown(agent(POLL_ORDER.get(rank)), NOW);
                      return rank < polled && isReachable.test(POLL_ORDER.get(rank))
                          ? unknown.answering(null, NOW)
                          : unknown;
                    })
                .toList()));
  }

  private static AgentEndpoint agent(int number) {
    return new AgentEndpoint("node-%04d".formatted(number), "", "", false);
  }
}
