package io.kserf.operator.cluster.members;

import static io.kserf.api.v1alpha1.members.ObservedFailureCause.UNREACHABLE;
import static io.kserf.api.v1alpha1.members.ObservedMemberStatus.ALIVE;
import static io.kserf.api.v1alpha1.members.ObservedMemberStatus.FAILED;
import static io.kserf.api.v1alpha1.members.ObservedMemberStatus.LEAVING;
import static io.kserf.api.v1alpha1.members.ObservedMemberStatus.LEFT;
import static io.kserf.operator.agents.membership.Views.alive;
import static io.kserf.operator.agents.membership.Views.failed;
import static io.kserf.operator.agents.membership.Views.left;
import static io.kserf.operator.agents.membership.Views.seen;
import static io.kserf.operator.agents.membership.Views.view;
import static io.kserf.operator.cluster.members.SampleMembers.NOON;
import static io.kserf.operator.cluster.members.SampleMembers.member;
import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.api.v1alpha1.members.ObservedMember;
import io.kserf.api.v1alpha1.members.ObservedMemberBuilder;
import io.kserf.operator.agents.membership.ClusterView;
import io.kserf.operator.cluster.members.MemberList.MembershipChange;
import io.kserf.operator.common.agents.MemberObservation;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class MemberListTest {
  private static final NodeMetadata AGENTS = NodeMetadata.of(Set.of("a", "b", "c"));
  private static final Instant EARLIER = NOON.minusSeconds(3600);

  @Test
  void aMemberSeenForTheFirstTimeHasJoinedNow() {
    var memberList = next(List.of(), alive("a"));

    assertThat(memberList.members())
        .extracting(ObservedMember::lastTransitionTime)
        .containsExactly(NOON);
    assertThat(changes(memberList)).containsExactly("MemberJoined a");
  }

  @Test
  void anUnchangedMemberIsNotReportedAndKeepsItsTimes() {
    var before = member("a", ALIVE);

    var memberList = next(List.of(before), alive("a"));

    assertThat(memberList.members()).containsExactly(before);
    assertThat(memberList.changes()).isEmpty();
  }

  @Test
  void aFailureIsReportedOnceWithTheMembersName() {
    var memberList = next(List.of(member("a", ALIVE), member("b", ALIVE)), alive("a"), failed("b"));

    assertThat(changes(memberList)).containsExactly("MemberFailed b");
    assertThat(memberList.members().getLast().lastTransitionTime()).isEqualTo(NOON);
    assertThat(next(memberList.members(), alive("a"), failed("b")).changes()).isEmpty();
  }

  @Test
  void anUnreachableMemberIsMarkedButHasNotChangedItsStatus() {
    var unreachable = new MemberObservation("b", "b:7946", ALIVE, null, Map.of(), true);

    var memberList = next(List.of(member("a", ALIVE), member("b", ALIVE)), alive("a"), unreachable);

    assertThat(MemberSummary.of(MemberList.of(memberList.members())))
        .extracting(ObservedMember::unreachable)
        .containsExactly(true, null);
    assertThat(memberList.changes()).isEmpty();
  }

  @Test
  void aFailureIsReportedWithItsCause() {
    var unreachable = new MemberObservation("b", "b:7946", FAILED, UNREACHABLE, Map.of());

    var memberList = next(List.of(member("a", ALIVE), member("b", ALIVE)), alive("a"), unreachable);

    assertThat(memberList.members().getLast().failureCause()).isEqualTo(UNREACHABLE);
    assertThat(memberList.changes().getFirst().text())
        .isEqualTo("member b (b:7946) failed: its machine does not respond");
  }

  @Test
  void anOperatorThatWasRestartedDoesNotRepeatOldFailures() {
    var recorded = List.of(member("a", ALIVE), member("b", FAILED));

    assertThat(next(recorded, alive("a"), failed("b")).changes()).isEmpty();
  }

  @Test
  void aFailedMemberThatIsBackHasRecoveredAndJoinedAnew() {
    var memberList = next(List.of(member("a", FAILED)), alive("a"));

    assertThat(changes(memberList)).containsExactly("MemberRecovered a");
    assertThat(memberList.members().getFirst().lastTransitionTime()).isEqualTo(NOON);
  }

  @Test
  void leavingIsNotReportedButHavingLeftIs() {
    assertThat(next(List.of(member("a", ALIVE)), seen("a", LEAVING)).changes()).isEmpty();
    assertThat(changes(next(List.of(member("a", LEAVING)), left("a"))))
        .containsExactly("MemberLeft a");
  }

  @Test
  void aMemberThatLeftAndIsBackHasJoined() {
    assertThat(changes(next(List.of(member("a", LEFT)), alive("a"))))
        .containsExactly("MemberJoined a");
  }

  @Test
  void aFailedMemberThatWasForcedToLeaveHasLeft() {
    assertThat(changes(next(List.of(member("a", FAILED)), left("a"))))
        .containsExactly("MemberLeft a");
  }

  @Test
  void whenNoAgentAnswersEverythingStaysAsItWas() {
    var before = List.of(member("a", ALIVE), member("b", FAILED));

    var memberList = merge(before, ClusterView.unknown(), AGENTS, NOON);

    assertThat(memberList.members()).isEqualTo(before);
    assertThat(memberList.changes()).isEmpty();
  }

  @Test
  void anAliveMemberThatAllAgentsHaveForgottenHasFailed() {
    var memberList = next(List.of(member("a", ALIVE), member("vm", ALIVE)), alive("a"));

    assertThat(changes(memberList)).containsExactly("MemberFailed vm");
    assertThat(memberList.members()).hasSize(2);
  }

  @Test
  void agentsThatHaveJustStartedAndKnowOnlyThemselvesHaveNotFailed() {
    var before = List.of(member("a", ALIVE), member("b", ALIVE), member("c", ALIVE));
    var alone =
        ClusterView.merge(
            List.of(view("a", alive("a")), view("b", alive("b")), view("c", alive("c"))));

    var memberList = merge(before, alone, AGENTS, NOON);

    assertThat(memberList.members()).isEqualTo(before);
    assertThat(memberList.changes()).isEmpty();
  }

  @Test
  void aForgottenMemberIsShownForAWhileAndThenDropped() {
    var justNow = member("vm", FAILED, NOON.minus(MemberList.KEEP_UNLISTED), null);
    var longAgo = member("vm", FAILED, NOON.minus(MemberList.KEEP_UNLISTED).minusSeconds(1), null);

    assertThat(merge(List.of(justNow), two(alive("a")), AGENTS, NOON).members()).hasSize(2);
    var memberList = merge(List.of(longAgo), two(alive("a")), AGENTS, NOON);
    assertThat(memberList.members()).extracting(ObservedMember::name).containsExactly("a");
    assertThat(changes(memberList)).contains("MemberForgotten vm");
  }

  @Test
  void theMemberOfADeadNodeStaysFailedAfterAllAgentsHaveRestarted() {
    var dead = member("c", FAILED, EARLIER, null);

    assertThat(merge(List.of(dead), two(alive("a")), AGENTS, NOON).members()).contains(dead);
  }

  @Test
  void oneAgentOfThreeCannotDropAMember() {
    var longAgo = member("vm", FAILED, EARLIER, null);

    assertThat(next(List.of(longAgo), alive("a")).members())
        .extracting(ObservedMember::name)
        .containsExactly("a", "vm");
  }

  @Test
  void onlyMembersThatAreNoAgentsAreExternal() {
    var memberList = next(List.of(), alive("a"), alive("vm"));

    assertThat(memberList.members())
        .extracting(ObservedMember::external)
        .containsExactly(null, true);
  }

  @Test
  void anAgentWhoseNodeIsGoneDoesNotBecomeExternal() {
    var memberList = merge(List.of(member("d", ALIVE)), two(failed("d")), AGENTS, NOON);

    assertThat(memberList.members().getFirst().external()).isNull();
  }

  @Test
  void aMemberOnANodeHasItsZone() {
    var around = new NodeMetadata(Set.of("a"), Map.of("a", "z1"));

    var member = merge(List.of(), two(alive("a")), around, NOON).members().getFirst();

    assertThat(member.zone()).isEqualTo("z1");
  }

  @Test
  void aMemberWhoseNodeIsGoneKeepsWhatWasKnownOfIt() {
    var before = ObservedMemberBuilder.builder(member("d", ALIVE)).zone("z1").build();

    var member = merge(List.of(before), two(failed("d")), AGENTS, NOON).members().getFirst();

    assertThat(member.zone()).isEqualTo("z1");
    assertThat(member.external()).isNull();
  }

  @Test
  void anExternalMemberHasTheZoneOfItsTag() {
    var tagged = new MemberObservation("vm", "vm:7946", ALIVE, null, Map.of("zone", "z9"));

    var member = merge(List.of(), two(tagged), AGENTS, NOON).members().getFirst();

    assertThat(member.external()).isTrue();
    assertThat(member.zone()).isEqualTo("z9");
    assertThat(merge(List.of(member), two(alive("vm")), AGENTS, NOON).members().getFirst())
        .as("the member no longer has the tag")
        .extracting(ObservedMember::zone)
        .isNull();
  }

  private record Merged(List<ObservedMember> members, List<MembershipChange> changes) {}

  private static Merged merge(
      List<ObservedMember> before, ClusterView view, NodeMetadata nodes, Instant now) {
    var known = MemberList.of(before);
    var merged = known.merge(view, nodes, now);
    return new Merged(merged.members(), merged.changesSince(known));
  }

  /** As one agent sees it. */
  private static Merged next(List<ObservedMember> before, MemberObservation... seen) {
    return merge(before, ClusterView.merge(List.of(view("a", seen))), AGENTS, NOON);
  }

  /** As two agents of three see it. */
  private static ClusterView two(MemberObservation... seen) {
    return ClusterView.merge(List.of(view("a", seen), view("b", seen)));
  }

  private static List<String> changes(Merged memberList) {
    var changes = new ArrayList<String>();
    memberList
        .changes()
        .forEach(change -> changes.add(change.kind().reason() + " " + change.member().name()));
    return changes;
  }
}
