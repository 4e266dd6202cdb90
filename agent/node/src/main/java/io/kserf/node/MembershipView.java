package io.kserf.node;

import io.kserf.serf.ClusterEvent.Members.Kind;
import io.kserf.serf.MemberStatus;
import io.kserf.serf.SerfMember;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The cluster as one member sees it at one point in time.
 *
 * @param members all known members in any status, including the local member
 * @param changes the differences from the previous view, at most one per member; empty in the first
 *     view
 */
public record MembershipView(List<SerfMember> members, List<Change> changes) {

  /**
   * How one member changed between two views. If the member changed more than once, for example by
   * failing and rejoining, this is the net change.
   *
   * @param member the current state of the member, or its last state if it was {@linkplain
   *     Kind#REAP reaped}
   */
  public record Change(Kind kind, SerfMember member) {}

  public MembershipView {
    members = List.copyOf(members);
    changes = List.copyOf(changes);
  }

  static MembershipView first(List<SerfMember> members) {
    return new MembershipView(members, List.of());
  }

  MembershipView next(List<SerfMember> currentMembers) {
    Map<String, SerfMember> previous = new LinkedHashMap<>();
    members.forEach(member -> previous.put(member.name(), member));
    var differences = new ArrayList<Change>();
    for (SerfMember member : currentMembers) {
      kindOf(previous.remove(member.name()), member)
          .ifPresent(kind -> differences.add(new Change(kind, member)));
    }
    previous.values().forEach(reaped -> differences.add(new Change(Kind.REAP, reaped)));
    return new MembershipView(currentMembers, differences);
  }

  private static Optional<Kind> kindOf(@Nullable SerfMember before, SerfMember now) {
    if (now.equals(before)) {
      return Optional.empty();
    }
    boolean sameStatus = before != null && before.status() == now.status();
    if (before != null && sameStatus && isSameIdentity(before, now) && now.isAlive()) {
      return Optional.of(now.isUnreachable() ? Kind.UNREACHABLE : Kind.REACHABLE);
    }
    return Optional.of(
        switch (now.status()) {
          case FAILED -> sameStatus ? Kind.UPDATE : Kind.FAILED;
          case LEFT -> sameStatus ? Kind.UPDATE : Kind.LEAVE;
          case ALIVE -> before != null && isInCluster(before) ? Kind.UPDATE : Kind.JOIN;
          case LEAVING, NONE -> before == null ? Kind.JOIN : Kind.UPDATE;
        });
  }

  private static boolean isSameIdentity(SerfMember before, SerfMember now) {
    return before.address().equals(now.address())
        && before.tags().equals(now.tags())
        && before.versions().equals(now.versions());
  }

  private static boolean isInCluster(SerfMember member) {
    return member.isAlive() || member.status() == MemberStatus.LEAVING;
  }

  /** Returns the members that are alive, including unreachable members. */
  public List<SerfMember> alive() {
    return members.stream().filter(SerfMember::isAlive).toList();
  }
}
