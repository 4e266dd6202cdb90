package io.kserf.operator.cluster.status;

import static io.kserf.operator.agents.membership.Views.alive;
import static io.kserf.operator.agents.membership.Views.failed;
import static io.kserf.operator.cluster.members.SampleMembers.NOON;
import static io.kserf.operator.cluster.members.SampleMembers.member;
import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.api.v1alpha1.members.ObservedMemberStatus;
import io.kserf.operator.agents.connection.BlockedPath;
import io.kserf.operator.cluster.plan.Observed;
import io.kserf.operator.common.resources.Problem;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class GossipConnectivityTest {
  private static final Instant LONG_AGO = NOON.minusSeconds(60);

  @Test
  void gossipIsBlockedIfAnAgentAnswersTheOperatorButFailedForTheOthers() {
    assertThat(problems(blocked(LONG_AGO)))
        .singleElement()
        .satisfies(
            problem -> {
              assertThat(problem.reason()).isEqualTo("GossipBlocked");
              assertThat(problem.message())
                  .contains(
                      "agent on node c answers the operator",
                      "blocks port 9747 (UDP and TCP)",
                      "CPU starvation");
            });
  }

  @Test
  void anAgentThatHasJustFailedIsNotReportedYet() {
    assertThat(problems(blocked(NOON.minusSeconds(10)))).isEmpty();
  }

  @Test
  void anAgentThatOthersCannotReachStaysReportedWhileItsPushPullsReviveIt() {
    var justBack = member("c", ObservedMemberStatus.ALIVE, NOON.minusSeconds(3), null);
    var observed =
        healthy().answeringSince(LONG_AGO).path(path("c", "a", 2)).path(path("c", "b", 1));

    assertThat(problems(observed.known(justBack)))
        .extracting(Problem::reason)
        .containsExactly("GossipBlocked");
  }

  @Test
  void anAgentThatOthersReachByStreamsLacksOnlyDatagramsEvenAfterItsReturn() {
    var justBack = member("c", ObservedMemberStatus.ALIVE, NOON.minusSeconds(3), null);
    var observed =
        healthy().answeringSince(LONG_AGO).path(path("c", "a", 3)).path(path("a", "c", 1));

    assertThat(problems(observed.known(justBack)))
        .extracting(Problem::reason)
        .containsExactly("DatagramsBlocked");
  }

  @Test
  void anAgentThatAnswersForLongButIsUnknownToOthersCannotJoin() {
    var observed =
        Observed.nodes("a", "b", "c")
            .sees("a", alive("a"), alive("b"))
            .sees("b", alive("a"), alive("b"))
            .sees("c", alive("c"))
            .answeringSince(LONG_AGO);

    assertThat(problems(observed)).extracting(Problem::reason).containsExactly("GossipBlocked");
  }

  @Test
  void noFirewallIsSuspectedIfTheAgentDoesNotAnswer() {
    var observed =
        Observed.nodes("a", "b", "c")
            .sees("a", alive("a"), alive("b"), failed("c"))
            .sees("b", alive("a"), alive("b"), failed("c"))
            .silent("c", 60, "refused")
            .known(member("c", ObservedMemberStatus.FAILED, LONG_AGO, null));

    assertThat(problems(observed)).isEmpty();
  }

  @Test
  void noFirewallIsSuspectedIfTheAgentHasAnotherKey() {
    var observed =
        blocked(LONG_AGO)
            .cannot(
                "c cannot join a:9747: remote state is encrypted and encryption is not configured");

    assertThat(problems(observed)).isEmpty();
  }

  @Test
  void aMemberThatOthersReachOnlyByStreamsGetsNoDatagrams() {
    var observed = healthy().path(path("a", "c", 2)).path(path("b", "c", 1));

    assertThat(problems(observed))
        .singleElement()
        .satisfies(
            problem -> {
              assertThat(problem.reason()).isEqualTo("DatagramsBlocked");
              assertThat(problem.message())
                  .startsWith("UDP probes between c and 2 other members get no answer")
                  .contains("firewall", "9747/udp", "CPU starvation");
            });
  }

  @Test
  void theMemberThatMostOthersCannotReachIsTheCauseAndNotThoseThatItReports() {
    var observed =
        healthy()
            .path(path("a", "c", 5))
            .path(path("b", "c", 5))
            .path(path("c", "a", 5))
            .path(path("c", "b", 5));

    assertThat(problems(observed))
        .singleElement()
        .satisfies(problem -> assertThat(problem.message()).contains("between c and 2 other"));
  }

  @Test
  void aMemberThatReachesNoOtherIsTheCauseItself() {
    var observed =
        healthy().path(path("c", "a", 3)).path(path("c", "b", 3)).path(path("a", "c", 1));

    assertThat(problems(observed))
        .singleElement()
        .satisfies(problem -> assertThat(problem.message()).contains("between c and 2 other"));
  }

  @Test
  void ofTwoMembersEitherMayBeTheCause() {
    assertThat(problems(healthy().path(path("c", "a", 3))))
        .singleElement()
        .satisfies(
            problem ->
                assertThat(problem.message())
                    .startsWith("UDP probes between a and c get no answer"));
  }

  @Test
  void manyAffectedMembersAreCountedAndNotListed() {
    var observed = healthy();
    for (int i = 0; i < 50; i++) {
      observed.path(path("peer-" + i, "c", 3));
    }
    observed.path(path("a", "b", 3));

    assertThat(problems(observed))
        .extracting(Problem::message)
        .singleElement()
        .asString()
        .contains("between c and 50 other members", "more members with such failures: 1")
        .doesNotContain("peer-");
  }

  @Test
  void aLostDatagramIsNoFirewall() {
    assertThat(problems(healthy().path(path("a", "c", 2)))).isEmpty();
  }

  @Test
  void oldFailuresAreIgnored() {
    assertThat(problems(healthy().path(new BlockedPath("a", "c", true, 9, NOON.minusSeconds(61)))))
        .isEmpty();
  }

  @Test
  void failedPushPullsShowThatStreamsAreBlocked() {
    assertThat(problems(healthy().path(new BlockedPath("a", "c", false, 3, NOON))))
        .singleElement()
        .satisfies(
            problem -> {
              assertThat(problem.reason()).isEqualTo("StreamsBlocked");
              assertThat(problem.message())
                  .startsWith("TCP connections between c and a fail")
                  .contains("9747/tcp");
            });
  }

  private static BlockedPath path(String from, String to, int times) {
    return new BlockedPath(from, to, true, times, NOON.minusSeconds(5));
  }

  private static Observed healthy() {
    return Observed.nodes("a", "b", "c")
        .sees("a", alive("a"), alive("b"), alive("c"))
        .sees("b", alive("a"), alive("b"), alive("c"))
        .sees("c", alive("a"), alive("b"), alive("c"));
  }

  private static Observed blocked(Instant since) {
    return Observed.nodes("a", "b", "c")
        .sees("a", alive("a"), alive("b"), failed("c"))
        .sees("b", alive("a"), alive("b"), failed("c"))
        .sees("c", failed("a"), failed("b"), alive("c"))
        .answeringSince(LONG_AGO)
        .known(member("c", ObservedMemberStatus.FAILED, since, null));
  }

  private static List<Problem> problems(Observed observed) {
    var now = observed.now();
    return GossipConnectivity.of(now, now.mergeMembers());
  }
}
