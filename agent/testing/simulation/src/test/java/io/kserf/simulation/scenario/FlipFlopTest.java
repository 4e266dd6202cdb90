package io.kserf.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.simulation.measurement.Report;
import java.util.List;
import org.junit.jupiter.api.Test;

class FlipFlopTest {
  /**
   * Two members lose 80 % of their packets. With this seed, a suspect message is lost and the
   * following dead message arrives. Members must verify a dead message that no suspicion preceded,
   * or they would all declare a healthy member failed.
   */
  @Test
  void membersWithBadLinksDeclareNoHealthyMemberFailed() {
    var report = new Report(_ -> {});
    var flags = List.of("--nodes", "40", "--duration", "2m", "--set", "bad=2");
    FlipFlop.SCENARIO.body().accept(FlipFlop.SCENARIO.defaults().withFlags(flags), report);

    assertThat(report.rows())
        .hasSize(2)
        .allSatisfy(row -> assertThat(row.subList(4, 6)).containsExactly(0, "yes"));
  }
}
