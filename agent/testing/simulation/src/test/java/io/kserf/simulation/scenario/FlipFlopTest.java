package io.kserf.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class FlipFlopTest {
  /**
   * Two members lose 80 % of their packets. With this seed a suspect message was lost and the dead
   * message that followed arrived, so that all members declared a healthy one failed. Now they
   * verify a dead message that no suspicion preceded.
   */
  @Test
  void membersWithBadLinksDeclareNoHealthyMemberFailed() {
    var scenario = new FlipFlop();
    var reportOutput = new ReportOutput(what -> {});
    var options = scenario.defaults().withNodes(40).withDuration(Duration.ofMinutes(2));

    scenario.run(options.set("bad", "2"), reportOutput);

    assertThat(reportOutput.reports().getFirst().rows())
        .hasSize(2)
        .allSatisfy(row -> assertThat(row.subList(4, 6)).containsExactly(0, "yes"));
  }
}
