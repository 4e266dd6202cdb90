package io.kserf.operator.agents.membership;

import static io.kserf.api.v1alpha1.members.ObservedFailureCause.CRASHED;
import static io.kserf.api.v1alpha1.members.ObservedMemberStatus.ALIVE;
import static io.kserf.api.v1alpha1.members.ObservedMemberStatus.FAILED;
import static io.kserf.api.v1alpha1.members.ObservedMemberStatus.LEAVING;
import static io.kserf.api.v1alpha1.members.ObservedMemberStatus.LEFT;
import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.api.v1alpha1.members.ObservedMemberStatus;
import io.kserf.operator.common.agents.MemberObservation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Size;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class MajorityVoteTest {
  @Test
  void aMajorityThatSawItFailDecides() {
    assertThat(decide(FAILED, ALIVE, FAILED)).contains(FAILED);
  }

  @Test
  void oneAgentAloneDoesNotDeclareAMemberFailed() {
    assertThat(decide(ALIVE, FAILED, ALIVE)).contains(ALIVE);
  }

  @Test
  void inATieTheBetterStatusWins() {
    assertThat(decide(ALIVE, FAILED)).contains(ALIVE);
    assertThat(decide(LEFT, FAILED)).contains(LEFT);
    assertThat(decide(ALIVE, ALIVE, FAILED, FAILED)).contains(ALIVE);
  }

  @Test
  void aWorseStatusConfirmsABetterOne() {
    // Only one reports that it left, but a majority reports that it is not alive.
    assertThat(decide(ALIVE, LEFT, FAILED)).contains(LEFT);
  }

  @Test
  void aSingleAgentDecides() {
    assertThat(decide(FAILED)).contains(FAILED);
  }

  @Test
  void aMemberThatAMajorityDoesNotKnowIsNoMember() {
    assertThat(decide(ALIVE, null, null)).isEmpty();
  }

  @Test
  void aMemberThatHalfOfThemKnowIsOne() {
    assertThat(decide(ALIVE, null)).contains(ALIVE);
  }

  @Test
  void addressAndTagsComeFromTheFirstAgentOfTheMajority() {
    var old = new MemberObservation("m", "10.0.0.1:7946", FAILED, null, Map.of("v", "1"));
    var moved = new MemberObservation("m", "10.0.0.2:7946", ALIVE, null, Map.of("v", "2"));
    var same = new MemberObservation("m", "10.0.0.2:7946", ALIVE, null, Map.of("v", "3"));

    var decided =
        MajorityVote.decide(List.of(Optional.of(old), Optional.of(moved), Optional.of(same)));

    assertThat(decided).contains(moved);
  }

  @Test
  void anAgentThatKnowsWhyTheMemberFailedComesFirst() {
    var unexplained = new MemberObservation("m", "10.0.0.1:7946", FAILED, null, Map.of());
    var crashed = new MemberObservation("m", "10.0.0.1:7946", FAILED, CRASHED, Map.of());

    var decided = MajorityVote.decide(List.of(Optional.of(unexplained), Optional.of(crashed)));

    assertThat(decided).contains(crashed);
  }

  @Property
  void theResultIsTheWorstThatAStrictMajorityConfirms(
      @ForAll @Size(min = 1, max = 9) List<ObservedMemberStatus> statuses) {
    var decided = decide(statuses.toArray(ObservedMemberStatus[]::new)).orElseThrow();

    assertThat(atLeastAsBad(statuses, decided) * 2).isGreaterThan(statuses.size());
    Stream.of(ObservedMemberStatus.values())
        .filter(worse -> worse.compareTo(decided) > 0)
        .forEach(
            worse ->
                assertThat(atLeastAsBad(statuses, worse) * 2).isLessThanOrEqualTo(statuses.size()));
  }

  @Test
  void aMemberIsUnreachableIfAMajoritySeesThatOrWorse() {
    var alive = votes(ALIVE).getFirst();
    var failed = votes(FAILED).getFirst();
    var unreachable =
        Optional.of(new MemberObservation("m", "m:7946", ALIVE, null, Map.of(), true));

    assertThat(MajorityVote.decide(List.of(unreachable, alive, alive))).isEqualTo(alive);
    assertThat(MajorityVote.decide(List.of(alive, unreachable, failed))).isEqualTo(unreachable);
  }

  @Test
  void disagreementShowsAlsoWhereOneAgentDoesNotKnowTheMember() {
    assertThat(MajorityVote.isUnanimous(votes(ALIVE, ALIVE))).isTrue();
    assertThat(MajorityVote.isUnanimous(votes(ALIVE, LEAVING))).isFalse();
    assertThat(MajorityVote.isUnanimous(votes(ALIVE, null))).isFalse();
  }

  private static long atLeastAsBad(
      List<ObservedMemberStatus> statuses, ObservedMemberStatus status) {
    return statuses.stream().filter(said -> said.compareTo(status) >= 0).count();
  }

  private static Optional<ObservedMemberStatus> decide(@Nullable ObservedMemberStatus... statuses) {
    return MajorityVote.decide(votes(statuses)).map(MemberObservation::status);
  }

  private static List<Optional<MemberObservation>> votes(
      @Nullable ObservedMemberStatus... statuses) {
    var votes = new ArrayList<Optional<MemberObservation>>();
    Arrays.stream(statuses)
        .forEach(
            status ->
                votes.add(
                    Optional.ofNullable(status)
                        .map(
                            known ->
                                new MemberObservation(
                                    "m", "10.0.0.1:7946", known, null, Map.of()))));
    return votes;
  }
}
