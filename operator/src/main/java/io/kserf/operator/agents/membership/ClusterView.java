package io.kserf.operator.agents.membership;

import io.kserf.operator.common.agents.AgentView;
import io.kserf.operator.common.agents.MemberObservation;
import io.kserf.operator.common.util.DiffableMap;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The cluster as a majority of the observers sees it.
 *
 * @param views the views of the observers that answered, sorted by agent
 * @param members the members by name, each as a majority sees it
 * @param disputed the names of the members whose status the voters disagree on
 */
public record ClusterView(
    List<AgentView> views, DiffableMap<MemberObservation> members, SortedSet<String> disputed) {

  /** Merges by majority, member by member; see {@link MajorityVote}. The order does not matter. */
  public static ClusterView merge(Collection<AgentView> views) {
    return unknown().update(views);
  }

  /** Returns the same as {@link #merge}, but votes only on members whose reports have changed. */
  public ClusterView update(Collection<AgentView> newViews) {
    var voters = newViews.stream().sorted(Comparator.comparing(AgentView::agent)).toList();
    var names = AgentView.changedMembers(views, voters);
    var stillDisputed = new TreeSet<>(disputed);
    stillDisputed.removeIf(names::contains);
    var decided = new HashMap<String, MemberObservation>();
    for (var name : voters.isEmpty() ? Set.<String>of() : names) {
      if (commonObservation(name, voters) instanceof MemberObservation common) {
        decided.put(name, common);
        continue;
      }
      var votes = voters.stream().map(view -> view.of(name)).toList();
      MajorityVote.decide(votes).ifPresent(seen -> decided.put(name, seen));
      if (!MajorityVote.isUnanimous(votes)) {
        stillDisputed.add(name);
      }
    }
    return new ClusterView(
        voters,
        members.with(names, decided::get),
        Collections.unmodifiableSortedSet(stillDisputed));
  }

  /** Null unless all agents report the same, as they do for nearly all members. */
  private static @Nullable MemberObservation commonObservation(String name, List<AgentView> views) {
    var first = views.getFirst().members().get(name);
    for (var view : views) {
      if (!Objects.equals(first, view.members().get(name))) {
        return null;
      }
    }
    return first;
  }

  public static ClusterView unknown() {
    return new ClusterView(List.of(), DiffableMap.empty(), Collections.emptySortedSet());
  }

  /** Whether no agent has answered, so that nothing is known. */
  public boolean isUnknown() {
    return views.isEmpty();
  }

  /** The names of the observers that answered, sorted. */
  public List<String> voters() {
    return AgentView.agentsOf(views);
  }

  public Optional<MemberObservation> of(String member) {
    return Optional.ofNullable(members.get(member));
  }

  public boolean isAlive(String member) {
    return of(member).filter(MemberObservation::isAlive).isPresent();
  }

  /** The tags of a member, none if it is not known. */
  public Map<String, String> tagsOf(String member) {
    return of(member).map(MemberObservation::tags).orElse(Map.of());
  }
}
