package io.kserf.operator.membership;

import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The cluster as one agent sees it.
 *
 * @param agent the agent's own name in the cluster
 * @param members by name
 */
public record AgentView(String agent, Map<String, MemberObservation> members) {

  public AgentView {
    // Map.copyOf probes linearly, which is slow for thousands of consecutively numbered names.
    members = Collections.unmodifiableMap(new HashMap<>(members));
  }

  public static AgentView of(String agent, Collection<MemberObservation> members) {
    return new AgentView(
        agent,
        members.stream()
            .collect(
                Collectors.toMap(
                    MemberObservation::name, Function.identity(), (one, other) -> other)));
  }

  /**
   * The same view with newer observations of some members.
   *
   * @param requested names of the members that were requested
   * @param observed those of them that the agent lists
   */
  public AgentView with(Set<String> requested, Collection<MemberObservation> observed) {
    var updated = new HashMap<>(members);
    updated.keySet().removeAll(requested);
    observed.forEach(member -> updated.put(member.name(), member));
    return new AgentView(agent, updated);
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
