package io.kserf.operator.cluster.plan;

import static io.kserf.operator.cluster.members.SampleMembers.NOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.operator.agents.membership.Views;
import io.kserf.operator.cluster.members.MemberList;
import io.kserf.operator.common.agents.AgentEndpoint;
import io.kserf.operator.common.agents.AgentReport;
import io.kserf.operator.common.agents.AgentReports;
import io.kserf.operator.common.agents.AgentView;
import io.kserf.operator.common.agents.MemberObservation;
import java.util.List;
import java.util.Random;
import java.util.Set;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

class AgentInventoryTest {
  private static final List<String> AGENTS = List.of("a", "b", "c");
  private static final List<String> MEMBERS = List.of("a", "b", "c", "d", "vm");

  /** A reconciliation examines only what has changed, which must not change its results. */
  @Property(tries = 100)
  void updatesGiveTheSameResultsAsStartingAfresh(@ForAll long seed) {
    var random = new Random(seed);
    var all = Observed.nodes("a", "b", "c", "d").now().agents().nodes();
    var fewer = Observed.nodes("a", "b", "c").starting("b").now().agents().nodes();
    var inventory = AgentInventory.of(all, AgentReports.NONE);
    var members = MemberList.of(List.of());
    for (int minute = 0; minute < 100; minute++) {
      var now = NOON.plusSeconds(60L * minute);
      var nodes = minute / 30 % 2 == 0 ? all : fewer;
      var reports = change(inventory.reports(), random);

      inventory = inventory.update(nodes, reports);
      var fresh = MemberList.of(members.members()).merge(inventory.view(), nodes.metadata(), now);
      members = members.merge(inventory.view(), nodes.metadata(), now);

      assertThat(inventory).isEqualTo(AgentInventory.of(nodes, reports));
      assertThat(members.members()).isEqualTo(fresh.members());
      assertThat(members.noteworthy()).isEqualTo(fresh.noteworthy());
    }
  }

  /** One agent falls silent, or changes its report about one member. */
  private static AgentReports change(AgentReports reports, Random random) {
    var agent = AGENTS.get(random.nextInt(AGENTS.size()));
    var report = AgentReport.unknown(new AgentEndpoint(agent, "", "", false), NOON);
    if (random.nextInt(15) == 0) {
      return reports.with(agent, report.unreachable("no answer", NOON));
    }
    var member = MEMBERS.get(random.nextInt(MEMBERS.size()));
    List<MemberObservation> observed =
        switch (random.nextInt(6)) {
          case 0 -> List.of();
          case 1 -> List.of(Views.failed(member));
          default -> List.of(Views.alive(member));
        };
    var view =
        reports
            .of(agent)
            .flatMap(AgentReport::viewIfAsked)
            .orElseGet(() -> AgentView.of(agent, MEMBERS.stream().map(Views::alive).toList()));
    return reports.with(agent, report.answering(view.with(Set.of(member), observed), NOON));
  }
}
