package io.kserf.spectator;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;

import io.kserf.serf.MemberStatus;
import io.kserf.swim.Address;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * The members of a cluster, grouped by which members they see alive and at which addresses.
 *
 * @param groups the groups, largest first. There is only one if all members agree
 * @param silent the reason why each live member did not answer, by name
 * @param notes other problems, by the name of the affected member
 */
public record ViewComparison(
    List<Group> groups, SortedMap<String, String> silent, SortedMap<String, String> notes) {
  private static final int MAX_NAMES = 3;

  /**
   * A group of members that agree with each other.
   *
   * @param views each member's view, by name. The address is appended if two members have the same
   *     name
   * @param alive the live members that the group agrees on, as addresses by name
   */
  public record Group(SortedMap<String, PeerView> views, SortedMap<String, Address> alive) {}

  /**
   * @param views the views, by the address that answered
   * @param failures the reasons why other addresses did not answer
   * @param peers the name under which each address was found, or an empty string
   */
  public static ViewComparison of(
      Map<Address, PeerView> views, Map<Address, String> failures, Map<Address, String> peers) {
    Map<Address, String> names = names(views);
    List<Group> groups = group(byName(views, names), PeerView::alive);
    return new ViewComparison(groups, byName(failures, names), movedAddresses(groups, peers));
  }

  /**
   * A disputed member may belong to another cluster that has taken over an address of this cluster.
   */
  private static SortedMap<String, String> movedAddresses(
      List<Group> groups, Map<Address, String> peers) {
    var notes = new TreeMap<String, String>();
    for (String name : disputed(groups)) {
      groups.stream()
          .flatMap(group -> Optional.ofNullable(group.alive.get(name)).stream())
          .map(address -> peers.getOrDefault(address, ""))
          .filter(former -> !former.isEmpty() && !former.equals(name))
          .forEach(former -> notes.put(name, "has the address of " + former));
    }
    return notes;
  }

  private static List<Group> group(
      SortedMap<String, PeerView> views, Function<PeerView, SortedMap<String, Address>> seenBy) {
    var groups = new LinkedHashMap<SortedMap<String, Address>, Group>();
    views.forEach(
        (name, view) ->
            groups
                .computeIfAbsent(seenBy.apply(view), alive -> new Group(new TreeMap<>(), alive))
                .views
                .put(name, view));
    return groups.values().stream()
        .sorted(
            Comparator.comparing((Group group) -> group.views.size())
                .thenComparing(group -> group.alive.size())
                .reversed())
        .toList();
  }

  /** Returns the members that have a note, or that not everyone sees alive at the same address. */
  public Set<String> disputed() {
    Set<String> names = disputed(groups);
    names.addAll(notes.keySet());
    return names;
  }

  private static Set<String> disputed(List<Group> groups) {
    var names = new TreeSet<String>();
    groups.forEach(group -> names.addAll(group.alive.keySet()));
    names.removeIf(
        name -> groups.stream().map(group -> group.alive.get(name)).distinct().count() == 1);
    return names;
  }

  /** Returns a comparison that ignores all differences except those about the given members. */
  public ViewComparison limitedTo(Set<String> disputed) {
    SortedMap<String, Address> most = groups.getFirst().alive;
    var views = new TreeMap<String, PeerView>();
    groups.forEach(group -> views.putAll(group.views));
    Set<String> gone = disputed(groups);
    gone.removeAll(disputed);
    gone.removeAll(most.keySet());
    var undisputed = new TreeMap<>(most);
    undisputed.keySet().removeAll(disputed);
    var silentAlive = new TreeMap<>(silent);
    silentAlive.keySet().removeAll(gone);
    var lastingNotes = new TreeMap<>(notes);
    lastingNotes.keySet().retainAll(disputed);
    return new ViewComparison(
        group(
            views,
            view -> {
              var alive = new TreeMap<>(view.alive());
              alive.keySet().retainAll(disputed);
              undisputed.forEach(alive::putIfAbsent);
              return alive;
            }),
        silentAlive,
        lastingNotes);
  }

  /**
   * An answer does not identify its sender, but each member lists its own address. If all answers
   * came through a tunnel, from addresses that no member lists, the addresses serve as names.
   */
  private static Map<Address, String> names(Map<Address, PeerView> views) {
    var names = new HashMap<Address, String>();
    views.forEach(
        (peer, view) ->
            view.alive()
                .forEach(
                    (name, address) -> {
                      if (address.equals(peer)) {
                        names.put(address, name);
                      } else {
                        names.putIfAbsent(address, name);
                      }
                    }));
    var seen = new HashSet<String>();
    Set<String> ambiguous =
        names.values().stream().filter(name -> !seen.add(name)).collect(toSet());
    names.replaceAll(
        (address, name) -> ambiguous.contains(name) ? "%s at %s".formatted(name, address) : name);
    if (Collections.disjoint(names.keySet(), views.keySet())) {
      views.keySet().forEach(address -> names.put(address, address.toString()));
    }
    return names;
  }

  private static <T> SortedMap<String, T> byName(
      Map<Address, T> results, Map<Address, String> names) {
    var byName = new TreeMap<String, T>();
    results.forEach(
        (address, result) -> {
          String name = names.get(address);
          if (name != null) {
            byName.put(name, result);
          }
        });
    return byName;
  }

  public boolean isUnanimous() {
    return groups.size() <= 1 && notes.isEmpty();
  }

  /**
   * Returns a report: one line for the largest group, one for how each other group differs from it,
   * and one for each note.
   */
  public List<String> lines() {
    var lines = new ArrayList<String>();
    for (Group group : groups) {
      lines.add(
          "%s %s %s"
              .formatted(
                  describe(group.views.keySet()),
                  group.views.size() == 1 ? "sees" : "see",
                  group == groups.getFirst() ? counts(group) : difference(group)));
    }
    notes.forEach((name, note) -> lines.add(name + " " + note));
    return lines;
  }

  private static String counts(Group group) {
    long failed =
        group.views.firstEntry().getValue().gone().values().stream()
            .filter(MemberStatus.FAILED::equals)
            .count();
    return "%d %s alive%s"
        .formatted(
            group.alive.size(),
            group.alive.size() == 1 ? "member" : "members",
            failed == 0 ? "" : ", %d failed".formatted(failed));
  }

  private String difference(Group group) {
    String themselves = group.views.size() == 1 ? "itself" : "each other";
    if (group.views.size() == group.alive.size()) {
      return "only " + themselves;
    }
    SortedMap<String, Address> most = groups.getFirst().alive;
    var differences = new ArrayList<String>();
    var missing = new TreeMap<String, TreeSet<String>>();
    for (String name : most.keySet()) {
      if (!group.alive.containsKey(name)) {
        missing.computeIfAbsent(statusFor(group, name), _ -> new TreeSet<>()).add(name);
      }
    }
    missing.forEach((status, names) -> differences.add(describe(names) + " " + status));
    var additional = new TreeSet<>(group.alive.keySet());
    additional.removeAll(most.keySet());
    if (!additional.isEmpty()) {
      boolean isAboutThemselves = additional.equals(group.views.keySet());
      differences.add((isAboutThemselves ? themselves : describe(additional)) + " still alive");
    }
    group.alive.forEach(
        (name, address) -> {
          Address other = most.getOrDefault(name, address);
          if (!other.equals(address)) {
            differences.add("%s at %s instead of %s".formatted(name, address, other));
          }
        });
    return String.join(", ", differences);
  }

  /** Returns a member's status according to a group that does not see it alive. */
  private static String statusFor(Group group, String name) {
    MemberStatus status = group.views.firstEntry().getValue().gone().get(name);
    return status == null ? "unknown" : status.text();
  }

  private static String describe(Collection<String> names) {
    return names.size() <= MAX_NAMES
        ? String.join(", ", names)
        : names.stream().limit(MAX_NAMES - 1).collect(joining(", "))
            + " and %d more".formatted(names.size() - MAX_NAMES + 1);
  }
}
