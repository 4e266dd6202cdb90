package io.kserf.operator.membership;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The cluster as a majority of the observers sees it.
 *
 * @param voters the observers that answered
 * @param members the members by name, each as a majority sees it
 * @param disputed the names of the members whose status the voters disagree on
 */
public record ClusterView(
    SortedSet<String> voters, Map<String, MemberObservation> members, SortedSet<String> disputed) {

  public ClusterView {
    voters = Collections.unmodifiableSortedSet(new TreeSet<>(voters));
    members = Collections.unmodifiableMap(new HashMap<>(members));
    disputed = Collections.unmodifiableSortedSet(new TreeSet<>(disputed));
  }

  /** Merges by majority, member by member; see {@link MajorityVote}. The order does not matter. */
  public static ClusterView merge(Collection<AgentView> views) {
    var voters = views.stream().sorted(Comparator.comparing(AgentView::agent)).toList();
    var names = new HashSet<String>();
    voters.forEach(view -> names.addAll(view.members().keySet()));
    var members = HashMap.<String, MemberObservation>newHashMap(names.size());
    var disputed = new TreeSet<String>();
    for (var name : names) {
      if (commonObservation(name, voters) instanceof MemberObservation common) {
        members.put(name, common);
        continue;
      }
      var votes = voters.stream().map(view -> view.of(name)).toList();
      MajorityVote.decide(votes).ifPresent(seen -> members.put(name, seen));
      if (!MajorityVote.isUnanimous(votes)) {
        disputed.add(name);
      }
    }
    return new ClusterView(
        new TreeSet<>(voters.stream().map(AgentView::agent).toList()), members, disputed);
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
    return merge(List.of());
  }

  /** Whether no agent has answered, so that nothing is known. */
  public boolean isUnknown() {
    return voters.isEmpty();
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
