package io.kserf.operator.agents.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.operator.common.agents.AgentEndpoint;
import io.kserf.operator.common.agents.AgentReport;
import io.kserf.operator.common.agents.AgentReports;
import io.kserf.operator.common.agents.AgentSample;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PollScheduleTest {
  private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");
  private static final List<String> AGENTS =
      IntStream.range(0, 5_000).mapToObj("node-%04d"::formatted).toList();

  private final PollSchedule schedule = new PollSchedule();
  private AgentReports reports =
      AgentReports.of(AGENTS.stream().map(PollScheduleTest::answering).toList());

  @Test
  void oneLostAgentCostsOneSampleOfTheOthers() {
    schedule.onAgentLost();

    assertThat(batchSizes(6)).containsExactly(25, 25, 25, 25, 1, 1);
  }

  @Test
  void requestedAgentsArePolledOnceAtALimitedRateAndDisplaceNoSample() {
    schedule.request(AGENTS.subList(0, 30));
    schedule.request(AGENTS.subList(0, 30));

    assertThat(batchSizes(3)).containsExactly(26, 6, 1);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 500, 2_499})
  void aLossOfTheMajorityThatNothingReportsIsFoundInOneRoundOfFullBatches(int knownAsSilent) {
    AGENTS.subList(0, knownAsSilent).forEach(this::markSilent);
    var cutOff = Set.copyOf(AGENTS.subList(0, 2_500));

    for (int i = 0; i < AGENTS.size() / PollSchedule.BATCH_SIZE + 10; i++) {
      for (var agent : schedule.nextBatch(reports)) {
        if (cutOff.contains(agent)) {
          markSilent(agent);
          schedule.onAgentLost();
        }
      }
    }

    assertThat(AgentSample.reachesMajority(reports)).isFalse();
  }

  private List<Integer> batchSizes(int batches) {
    var sizes = new ArrayList<Integer>();
    for (int i = 0; i < batches; i++) {
      sizes.add(schedule.nextBatch(reports).size());
    }
    return sizes;
  }

  private void markSilent(String agent) {
    reports = reports.with(agent, answering(agent).unreachable("no answer", NOW));
  }

  private static AgentReport answering(String agent) {
    return AgentReport.unknown(new AgentEndpoint(agent, "", "", false), NOW).answering(null, NOW);
  }
}
