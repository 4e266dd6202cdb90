package io.kserf.operator.common.agents;

import io.kserf.operator.common.util.DiffableMap;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The cluster as one agent sees it.
 *
 * @param agent the agent's own name in the cluster
 * @param members by name
 */
public record AgentView(String agent, DiffableMap<MemberObservation> members) {

  public static AgentView of(String agent, Collection<MemberObservation> members) {
    return new AgentView(agent, DiffableMap.empty()).withOnly(members);
  }

  /** The same view with a newer list of all members. */
  public AgentView withOnly(Collection<MemberObservation> observed) {
    return new AgentView(agent, members.withOnly(observed, MemberObservation::name));
  }

  /**
   * The same view with newer observations of some members.
   *
   * @param requested names of members that are removed unless they were observed
   */
  public AgentView with(Set<String> requested, Collection<MemberObservation> observed) {
    var byName = new HashMap<String, MemberObservation>();
    observed.forEach(member -> byName.put(member.name(), member));
    var names = new HashSet<>(requested);
    names.addAll(byName.keySet());
    return new AgentView(agent, members.with(names, byName::get));
  }

  /**
   * Returns a new set of the names of the members about which any report has changed. If other
   * agents report now, these are all members.
   *
   * @param earlier sorted by agent, like {@code later}
   */
  public static Set<String> changedMembers(List<AgentView> earlier, List<AgentView> later) {
    var names = new HashSet<String>();
    if (agentsOf(earlier).equals(agentsOf(later))) {
      for (int i = 0; i < later.size(); i++) {
        names.addAll(later.get(i).members.differingKeys(earlier.get(i).members));
      }
    } else {
      Stream.concat(earlier.stream(), later.stream())
          .forEach(view -> names.addAll(view.members.keySet()));
    }
    return names;
  }

  public static List<String> agentsOf(List<AgentView> views) {
    return views.stream().map(AgentView::agent).toList();
  }

  public Optional<MemberObservation> of(String member) {
    return Optional.ofNullable(members.get(member));
  }

  /** Names of the members that the agent lists as alive. */
  public SortedSet<String> alive() {
    return members.values().stream()
        .filter(MemberObservation::isAlive)
        .map(MemberObservation::name)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  public boolean isAlive(String member) {
    return of(member).filter(MemberObservation::isAlive).isPresent();
  }
}
