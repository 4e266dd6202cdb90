package io.kserf.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.cli.doctor.Finding.Verdict;
import io.kserf.rpc.protocol.RpcMember;
import io.kserf.swim.Address;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AgentHealthTest {
  private static final Map<String, String> HEALTHY =
      Map.of("encrypted", "true", "health_score", "0", "event_queue", "3");

  private static AgentHealth agent(Map<String, String> serf, String... statuses) {
    List<RpcMember> members =
        java.util.stream.IntStream.range(0, statuses.length)
            .mapToObj(i -> member("web" + i, statuses[i]))
            .toList();
    return new AgentHealth(Map.of("agent", Map.of("name", "web0"), "serf", serf), members);
  }

  private static RpcMember member(String name, String status) {
    byte[] ip = {10, 0, 0, 1};
    return new RpcMember(name, ip, 7946, Map.of(), status, "", 1, 5, 2, 2, 5, 5, false);
  }

  private static List<String> complaints(AgentHealth agent) {
    return agent.findings().stream()
        .filter(finding -> finding.verdict() != Verdict.OK)
        .peek(finding -> assertThat(finding.remedy()).isNotEmpty())
        .map(Finding::check)
        .toList();
  }

  @Test
  void anAgentInGoodHealthGivesNoReasonToWarn() {
    assertThat(complaints(agent(HEALTHY, "alive", "alive", "left"))).isEmpty();
  }

  @Test
  void missedAnswersFailedMembersAndFullQueuesAreWarnedOf() {
    var unhealthy = Map.of("encrypted", "false", "health_score", "3", "query_queue", "128");

    assertThat(complaints(agent(unhealthy, "alive", "failed")))
        .containsExactly("health", "members", "encryption", "queues");
  }

  @Test
  void aMemberThatIsAloneIsWarnedOf() {
    assertThat(complaints(agent(HEALTHY, "alive"))).containsExactly("members");
  }

  @Test
  void missingAndInvalidFiguresCountAsZero() {
    AgentHealth agent = agent(Map.of("health_score", "many"), "alive", "alive");

    assertThat(agent.statistic("health_score")).isZero();
    assertThat(agent.statistic("event_queue")).isZero();
    assertThat(agent.gossipAddress()).contains(Address.ipv4(10, 0, 0, 1, 7946));
  }
}
