package io.kserf.operator.cluster.members;

import io.kserf.api.v1alpha1.members.ObservedMember;
import io.kserf.api.v1alpha1.members.ObservedMemberBuilder;
import io.kserf.api.v1alpha1.members.ObservedMemberStatus;
import io.kserf.operator.agents.membership.ClusterView;
import io.kserf.operator.common.agents.MemberObservation;
import io.kserf.operator.common.agents.ObserverSelection;
import io.kserf.operator.common.util.DiffableMap;
import io.kserf.operator.common.util.Enums;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/** The members of a cluster, as its slices list them. Immutable. */
public final class MemberList {
  /** How long a member that no agent lists any more is still shown. */
  static final Duration KEEP_UNLISTED = Duration.ofMinutes(5);

  private static final Comparator<ObservedMember> BY_NAME =
      Comparator.comparing(ObservedMember::name);

  private final DiffableMap<ObservedMember> byName;
  private final List<ObservedMember> noteworthy;
  private final Instant lastTransition;
  private final Instant lastJoin;

  /** Empty if the members were read from slices. */
  private final Optional<Source> source;

  private record Source(ClusterView view, NodeMetadata nodeMetadata) {}

  /**
   * @param candidates includes the names of all noteworthy members, and of those that have changed
   *     since the two times
   */
  private MemberList(
      DiffableMap<ObservedMember> byName,
      Set<String> candidates,
      Instant lastTransition,
      Instant lastJoin,
      Optional<Source> source) {
    var members = candidates.stream().map(byName::get).flatMap(Stream::ofNullable).toList();
    this.byName = byName;
    this.source = source;
    noteworthy = members.stream().filter(MemberList::isNoteworthy).sorted(BY_NAME).toList();
    this.lastTransition = latest(lastTransition, members.stream());
    this.lastJoin =
        latest(lastJoin, members.stream().filter(it -> it.status() == ObservedMemberStatus.ALIVE));
  }

  private static Instant latest(Instant known, Stream<ObservedMember> members) {
    return members
        .flatMap(member -> Stream.ofNullable(member.lastTransitionTime()))
        .reduce(known, BinaryOperator.maxBy(Comparator.naturalOrder()));
  }

  public static MemberList of(Collection<ObservedMember> members) {
    var byName = DiffableMap.<ObservedMember>empty().withOnly(members, ObservedMember::name);
    return new MemberList(byName, byName.keySet(), Instant.EPOCH, Instant.EPOCH, Optional.empty());
  }

  /**
   * Merges these members with the current view. If no agent answers, nothing changes.
   *
   * @param nodeMetadata the nodes; members that run on none of them are external
   */
  public MemberList merge(ClusterView view, NodeMetadata nodeMetadata, Instant now) {
    if (view.isUnknown()) {
      return this;
    }
    var names = namesToMerge(view, nodeMetadata);
    var merged =
        byName.with(
            names,
            name ->
                view.of(name)
                    .map(observation -> mergeMember(get(name), observation, nodeMetadata, now))
                    .or(
                        () ->
                            get(name).flatMap(member -> unlisted(member, view, nodeMetadata, now)))
                    .orElse(null));
    return new MemberList(
        merged, names, lastTransition, lastJoin, Optional.of(new Source(view, nodeMetadata)));
  }

  /** Besides the members that have changed, these are all that can be {@link #unlisted}. */
  private Set<String> namesToMerge(ClusterView view, NodeMetadata nodeMetadata) {
    var last = source.filter(it -> it.nodeMetadata().equals(nodeMetadata)).map(Source::view);
    var names = view.members().differingKeys(last.orElseGet(ClusterView::unknown).members());
    names.addAll(last.<Collection<String>>map(ClusterView::voters).orElseGet(byName::keySet));
    noteworthy.forEach(member -> names.add(member.name()));
    return names;
  }

  public int size() {
    return byName.size();
  }

  public Optional<ObservedMember> get(String name) {
    return Optional.ofNullable(byName.get(name));
  }

  /** Sorts all members by name. */
  public List<ObservedMember> members() {
    return byName.values().stream().sorted(BY_NAME).toList();
  }

  /** The members that are not alive, are unreachable or are external, sorted by name. */
  public List<ObservedMember> noteworthy() {
    return noteworthy;
  }

  private static boolean isNoteworthy(ObservedMember member) {
    return member.status() != ObservedMemberStatus.ALIVE
        || Boolean.TRUE.equals(member.unreachable())
        || !isManaged(member);
  }

  /** When the status of a member last changed. */
  public Instant lastTransition() {
    return lastTransition;
  }

  /** When a member last joined or came back. */
  public Instant lastJoin() {
    return lastJoin;
  }

  public int count(ObservedMemberStatus status) {
    return status == ObservedMemberStatus.ALIVE
        ? size() - (int) noteworthy.stream().filter(member -> member.status() != status).count()
        : (int) noteworthy.stream().filter(member -> member.status() == status).count();
  }

  public int alive() {
    return count(ObservedMemberStatus.ALIVE);
  }

  /** The names of failed members that are not agents of this cluster. */
  public List<String> failedExternalMembers() {
    return noteworthy.stream()
        .filter(member -> member.status() == ObservedMemberStatus.FAILED && !isManaged(member))
        .map(ObservedMember::name)
        .toList();
  }

  /** The names of the members that were added, removed or changed in any field. */
  Set<String> differingMembers(MemberList earlier) {
    return byName.differingKeys(earlier.byName);
  }

  /** The changes that get an Event, sorted by member. */
  List<MembershipChange> changesSince(MemberList earlier) {
    return differingMembers(earlier).stream()
        .sorted()
        .flatMap(name -> change(earlier.get(name), get(name)).stream())
        .toList();
  }

  private static ObservedMember mergeMember(
      Optional<ObservedMember> previous,
      MemberObservation observation,
      NodeMetadata nodeMetadata,
      Instant now) {
    var name = observation.name();
    boolean hasNode = nodeMetadata.agents().contains(name);
    // If a member's node was deleted, the member keeps what was known about that node.
    var withDeletedNode = previous.filter(member -> !hasNode && isManaged(member));
    var zone =
        nodeMetadata
            .zoneOf(name, observation.tags())
            .or(() -> withDeletedNode.map(ObservedMember::zone));
    var unchanged = previous.filter(member -> member.status() == observation.status());

    return ObservedMemberBuilder.builder()
        .name(name)
        .address(observation.address())
        .status(observation.status())
        .unreachable(observation.isUnreachable() ? Boolean.TRUE : null)
        .failureCause(observation.failureCause())
        .lastTransitionTime(unchanged.map(ObservedMember::lastTransitionTime).orElse(now))
        .external(hasNode || withDeletedNode.isPresent() ? null : Boolean.TRUE)
        .zone(zone.orElse(null))
        .tags(observation.tags())
        .build();
  }

  /**
   * Handles a member that most agents do not list. The member counts as failed, because agents that
   * have all restarted no longer list failed members. If its own agent answers, however, its status
   * is kept, because the agents of a new cluster list only themselves at first.
   *
   * <p>A failed member on a node is kept for as long as the node exists. Other members are removed
   * after a while, but only if most observers answer.
   */
  private static Optional<ObservedMember> unlisted(
      ObservedMember member, ClusterView view, NodeMetadata nodeMetadata, Instant now) {
    if (isAliveOrLeaving(member.status())) {
      if (view.voters().contains(member.name())) {
        return Optional.of(member);
      }
      return Optional.of(
          ObservedMemberBuilder.builder(member)
              .status(ObservedMemberStatus.FAILED)
              .unreachable(null)
              .lastTransitionTime(now)
              .build());
    }
    if (member.status() == ObservedMemberStatus.FAILED
        && nodeMetadata.agents().contains(member.name())) {
      return Optional.of(member);
    }
    int asked = Math.min(nodeMetadata.agents().size(), ObserverSelection.MAX_OBSERVERS);
    boolean enoughVoters = view.voters().size() * 2 > asked;
    boolean longAgo =
        Optional.ofNullable(member.lastTransitionTime())
            .orElse(Instant.MIN)
            .plus(KEEP_UNLISTED)
            .isBefore(now);
    return enoughVoters && longAgo ? Optional.empty() : Optional.of(member);
  }

  private static Optional<MembershipChange> change(
      Optional<ObservedMember> previous, Optional<ObservedMember> current) {
    if (current.isEmpty()) {
      return previous.map(member -> new MembershipChange(MembershipChange.Kind.FORGOTTEN, member));
    }
    var before = previous.map(ObservedMember::status).orElse(null);
    var kind =
        switch (current.get().status()) {
          case FAILED -> MembershipChange.Kind.FAILED;
          case LEFT -> MembershipChange.Kind.LEFT;
          case ALIVE, LEAVING ->
              before == ObservedMemberStatus.FAILED
                  ? MembershipChange.Kind.RECOVERED
                  : MembershipChange.Kind.JOINED;
        };
    // No Event reports that a member is leaving, so none reports that it stays after all.
    return current
        .filter(
            member -> member.status() != before && member.status() != ObservedMemberStatus.LEAVING)
        .filter(
            member ->
                before != ObservedMemberStatus.LEAVING
                    || member.status() != ObservedMemberStatus.ALIVE)
        .map(member -> new MembershipChange(kind, member));
  }

  private static boolean isAliveOrLeaving(ObservedMemberStatus status) {
    return status == ObservedMemberStatus.ALIVE || status == ObservedMemberStatus.LEAVING;
  }

  private static boolean isManaged(ObservedMember member) {
    return !Boolean.TRUE.equals(member.external());
  }

  /** A change of one member, as its Kubernetes Event describes it. */
  public record MembershipChange(Kind kind, ObservedMember member) {
    /** The kinds of change. Each kind is the reason of a Kubernetes Event. */
    enum Kind {
      JOINED("joined"),
      RECOVERED("is alive again"),
      FAILED("failed"),
      LEFT("left"),
      FORGOTTEN("was removed from the list");

      private final String verb;

      Kind(String verb) {

        this.verb = verb;
      }

      String reason() {
        return "Member" + Enums.nameOf(this);
      }
    }

    /** One line, such as {@code member node-2 (10.0.0.2:7946) failed: its process has exited}. */
    String text() {
      String text = "member %s (%s) %s".formatted(member.name(), member.address(), kind.verb);
      return switch (member.failureCause()) {
        case null -> text;
        case HUNG -> text + ": its process does not respond";
        case CRASHED -> text + ": its process has exited";
        case UNREACHABLE -> text + ": its machine does not respond";
      };
    }
  }
}
