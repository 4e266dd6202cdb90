package io.kserf.operator.cluster.plan;

import static io.kserf.operator.agents.membership.Views.alive;
import static io.kserf.operator.agents.membership.Views.failed;
import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.api.v1alpha1.cluster.Ports;
import io.kserf.api.v1alpha1.cluster.SerfClusterSpec;
import io.kserf.api.v1alpha1.cluster.SerfClusterSpecBuilder;
import io.kserf.api.v1alpha1.members.ObservedMemberStatus;
import io.kserf.operator.agents.AgentCommand;
import io.kserf.operator.cluster.members.SampleMembers;
import io.kserf.operator.common.agents.MemberObservation;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AgentPlanTest {
  @Test
  void whereClusterAndTagsAreAsTheyShouldBeNothingIsDone() {
    var observed =
        Observed.nodes("a", "b")
            .sees("a", alive("a"), alive("b"))
            .sees("b", alive("a"), alive("b"));

    assertThat(AgentPlan.from(observed.now()).commands()).isEmpty();
  }

  @Test
  void aFreshAgentIsInstructedToJoinTheLargestCluster() {
    var observed =
        Observed.nodes("a", "b", "c")
            .sees("a", alive("a"))
            .sees("b", alive("b"), alive("c"))
            .sees("c", alive("b"), alive("c"));

    assertThat(AgentPlan.from(observed.now()).commands())
        .containsExactly(new AgentCommand.Join("a", List.of("b:9747", "c:9747")));
  }

  @Test
  void whileTheGossipPortChangesAgentsAreJoinedAtThePortOfTheirPod() {
    var spec =
        SerfClusterSpecBuilder.builder(SerfClusterSpec.defaults())
            .ports(new Ports(8000, 8001, 8002, 9748, 9749))
            .build();
    var observed =
        Observed.nodes("b", "c")
            .of(SampleMembers.cluster(spec))
            .node("a", Map.of())
            .sees("a", alive("a"))
            .sees("b", alive("b"), alive("c"))
            .sees("c", alive("b"), alive("c"))
            .now();

    assertThat(AgentPlan.from(observed).commands())
        .containsExactly(new AgentCommand.Join("a", List.of("b:9747", "c:9747")));
    assertThat(observed.seeds()).containsExactly("a:8000", "b:9747", "c:9747");
  }

  @Test
  void oneAgentOfEachOtherPartitionIsInstructedToJoin() {
    var observed =
        Observed.nodes("a", "b", "c", "d", "e")
            .sees("a", alive("a"), alive("b"), alive("c"), failed("d"), failed("e"))
            .sees("d", failed("a"), failed("b"), failed("c"), alive("d"), alive("e"))
            .answers("b")
            .answers("c")
            .answers("e");

    assertThat(AgentPlan.from(observed.now()).commands())
        .containsExactly(new AgentCommand.Join("d", List.of("a:9747", "b:9747", "c:9747")));
  }

  @Test
  void anAgentThatDoesNotAnswerIsNeitherInstructedNorJoined() {
    var observed =
        Observed.nodes("a", "b", "c")
            .silent("a", 60, "connection refused")
            .sees("b", alive("b"))
            .sees("c", alive("c"));

    assertThat(AgentPlan.from(observed.now()).commands())
        .containsExactly(new AgentCommand.Join("c", List.of("b:9747")));
  }

  @Test
  void whenNoAgentAnswersNothingIsDone() {
    var observed = Observed.nodes("a").of(SampleMembers.cluster(SampleMembers.seeded("10.1.2.3")));

    assertThat(AgentPlan.from(observed.silent("a", 60, "refused").now()).commands()).isEmpty();
  }

  @Test
  void anExternalSeedThatIsNotAliveIsJoined() {
    var observed =
        Observed.nodes("a")
            .of(SampleMembers.cluster(SampleMembers.seeded("vm:1")))
            .sees("a", alive("a"));

    assertThat(AgentPlan.from(observed.now()).commands())
        .containsExactly(new AgentCommand.Join("a", List.of("vm:1")));
    assertThat(AgentPlan.from(observed.now()).hasJoins()).isTrue();
  }

  @Test
  void anExternalSeedThatIsAliveIsLeftAlone() {
    var observed =
        Observed.nodes("a")
            .of(SampleMembers.cluster(SampleMembers.seeded("10.1.2.3", "10.1.2.4:9000")))
            .sees("a", alive("a"), at("vm-1", "10.1.2.3:7946"), at("vm-2", "10.1.2.4:9000"));

    assertThat(AgentPlan.from(observed.now()).commands()).isEmpty();
  }

  @Test
  void anExternalSeedIsRecognizedByItsAddressHoweverThatIsWritten() {
    var observed =
        Observed.nodes("a")
            .of(SampleMembers.cluster(SampleMembers.seeded("[FD00:0:0::3]", "[fd00::4]:9000")))
            .sees("a", alive("a"), at("vm-1", "[fd00::3]:7946"), at("vm-2", "[fd00::4]:9000"));

    assertThat(AgentPlan.from(observed.now()).commands()).isEmpty();
  }

  @Test
  void aSeedThatIsAHostsNameCountsAsPresentWhileAnyExternalMemberIsAlive() {
    var observed =
        Observed.nodes("a")
            .of(SampleMembers.cluster(SampleMembers.seeded("vm.example.com:7946")))
            .sees("a", alive("a"), at("vm", "10.1.2.3:7946"));

    assertThat(AgentPlan.from(observed.now()).commands()).isEmpty();
  }

  @Test
  void tagsThatDifferAreSetAndOthersDeleted() {
    var observed =
        Observed.nodes()
            .of(SampleMembers.cluster(SampleMembers.tagged(Map.of("role", "node", "env", "prod"))))
            .node("a", Map.of())
            .sees("a", tagged("a", Map.of("role", "web", "env", "prod", "old", "x")));

    assertThat(AgentPlan.from(observed.now()).commands())
        .containsExactly(new AgentCommand.SetTags("a", Map.of("role", "node"), List.of("old")));
  }

  @Test
  void labelsOfTheNodeBecomeTagsAndMissingOnesDoNot() {
    var observed =
        Observed.nodes()
            .of(SampleMembers.cluster(SampleMembers.tagged(Map.of(), "zone", "rack")))
            .node("a", Map.of("zone", "z1"))
            .sees("a", alive("a"));

    assertThat(AgentPlan.from(observed.now()).commands())
        .containsExactly(new AgentCommand.SetTags("a", Map.of("zone", "z1"), List.of()));
  }

  @Test
  void theTagsOfExternalMembersAreTheirOwn() {
    var observed =
        Observed.nodes("a").sees("a", alive("a"), tagged("vm", Map.of("role", "database")));

    assertThat(AgentPlan.from(observed.now()).commands()).isEmpty();
  }

  private static MemberObservation at(String name, String address) {
    return new MemberObservation(name, address, ObservedMemberStatus.ALIVE, null, Map.of());
  }

  private static MemberObservation tagged(String name, Map<String, String> tags) {
    return new MemberObservation(name, name + ":7946", ObservedMemberStatus.ALIVE, null, tags);
  }
}
