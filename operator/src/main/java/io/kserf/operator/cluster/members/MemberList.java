package io.kserf.operator.cluster.members;

import io.kserf.api.v1alpha1.members.ObservedMember;
import io.kserf.api.v1alpha1.members.ObservedMemberBuilder;
import io.kserf.api.v1alpha1.members.ObservedMemberStatus;
import io.kserf.operator.agents.AgentConnections;
import io.kserf.operator.kubernetes.Json;
import io.kserf.operator.membership.ClusterView;
import io.kserf.operator.membership.MemberObservation;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/**
 * The members of a cluster and their latest changes.
 *
 * @param members the members, sorted by name
 */
public record MemberList(List<ObservedMember> members, List<MembershipChange> changes) {
  /** How long a member that no agent lists any more is still shown. */
  static final Duration KEEP_UNLISTED = Duration.ofMinutes(5);

  public MemberList {
    members = List.copyOf(members);
    changes = List.copyOf(changes);
  }

  /**
   * Merges the known members with the current view. If no agent answers, nothing changes.
   *
   * @param nodeMetadata the nodes; members that run on none of them are external
   */
  public static MemberList merge(
      Collection<ObservedMember> knownMembers,
      ClusterView view,
      NodeMetadata nodeMetadata,
      Instant now) {
    var known = LinkedHashMap.<String, ObservedMember>newLinkedHashMap(knownMembers.size());
    knownMembers.forEach(member -> known.put(member.name(), member));
    // The known members are nearly in order already, which makes sorting cheap.
    var names = new ArrayList<>(known.keySet());
    view.members().keySet().stream().filter(name -> !known.containsKey(name)).forEach(names::add);
    names.sort(null);
    if (view.isUnknown()) {
      return new MemberList(names.stream().map(known::get).toList(), List.of());
    }
    var members = new ArrayList<ObservedMember>();
    var changes = new ArrayList<MembershipChange>();
    for (var name : names) {
      var previous = Optional.ofNullable(known.get(name));
      var current =
          view.of(name)
              .map(observation -> mergeMember(previous, observation, nodeMetadata, now))
              .or(() -> unlisted(previous.orElseThrow(), view, nodeMetadata, now));
      current.ifPresent(members::add);
      change(previous, current).ifPresent(changes::add);
    }
    return new MemberList(members, changes);
  }

  public int alive() {
    return (int)
        members.stream().filter(member -> member.status() == ObservedMemberStatus.ALIVE).count();
  }

  /** The names of failed members that are not agents of this cluster. */
  public List<String> failedExternalMembers() {
    return members.stream()
        .filter(member -> member.status() == ObservedMemberStatus.FAILED && !isManaged(member))
        .map(ObservedMember::name)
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
    var writtenRtt = previous.map(ObservedMember::rtt).orElse(null);
    return ObservedMemberBuilder.builder()
        .name(name)
        .address(observation.address())
        .status(observation.status())
        .unreachable(observation.isUnreachable() ? Boolean.TRUE : null)
        .failureCause(observation.failureCause())
        .lastTransitionTime(unchanged.map(ObservedMember::lastTransitionTime).orElse(now))
        .external(hasNode || withDeletedNode.isPresent() ? null : Boolean.TRUE)
        .zone(zone.orElse(null))
        .rtt(RttText.update(writtenRtt, nodeMetadata.rttEstimates().medianOf(name)))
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
    int asked = Math.min(nodeMetadata.agents().size(), AgentConnections.MAX_OBSERVERS);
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
  record MembershipChange(Kind kind, ObservedMember member) {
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
        return "Member" + Json.nameOf(this);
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
