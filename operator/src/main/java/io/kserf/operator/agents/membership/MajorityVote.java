package io.kserf.operator.agents.membership;

import io.kserf.api.v1alpha1.members.ObservedMemberStatus;
import io.kserf.operator.common.agents.MemberObservation;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The vote of several agents on one member.
 *
 * <p>Statuses are ordered from good to bad: alive, alive but unreachable, leaving, left, failed,
 * unknown. The result is the worst status for which a strict majority votes for that status or a
 * worse one. So one agent alone never declares a member failed if another disagrees, and in a tie
 * the better status wins: acting on a false failure costs more than detecting a true one a moment
 * later.
 */
final class MajorityVote {
  /**
   * The order of {@link ObservedMemberStatus}; votes of agents that do not know the member come
   * last.
   */
  private static final Comparator<Optional<MemberObservation>> FROM_GOOD_TO_BAD =
      Comparator.comparing(
          vote -> vote.orElse(null),
          Comparator.nullsLast(
              Comparator.comparing(MemberObservation::status)
                  .thenComparing(MemberObservation::isUnreachable)));

  private MajorityVote() {}

  /**
   * The member as a majority sees it.
   *
   * @param votes one for each agent, empty from an agent that does not know the member; in the
   *     order of the agents' names, because address and tags are taken from the first agent that
   *     voted for the result, if possible from one that knows why the member has failed
   * @return empty if a majority does not know the member
   */
  static Optional<MemberObservation> decide(List<Optional<MemberObservation>> votes) {
    // The lower median of the sorted votes is that status: more than half of them are equal or
    // worse, and at most half are worse. The sort keeps the order of the agents.
    var sorted = votes.stream().sorted(FROM_GOOD_TO_BAD).toList();
    var median = sorted.get((sorted.size() - 1) / 2);
    return sorted.stream()
        .filter(vote -> FROM_GOOD_TO_BAD.compare(vote, median) == 0)
        .min(Comparator.comparing(vote -> vote.map(MemberObservation::failureCause).isEmpty()))
        .orElseThrow();
  }

  /** Whether all agents report the same status of the member. */
  static boolean isUnanimous(List<Optional<MemberObservation>> votes) {
    return votes.stream().map(vote -> vote.map(MemberObservation::status)).distinct().count() <= 1;
  }
}
