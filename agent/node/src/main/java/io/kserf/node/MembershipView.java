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
 * The cluster as one member sees it at one moment.
 *
 * @param members all members that it knows, in every status, itself included
 * @param changes the differences from the previous view, at most one for each member; empty in the
 *     first view
 */
public record MembershipView(List<SerfMember> members, List<Change> changes) {

  /**
   * How one member changed between two views. If it changed more than once, for instance failed and
   * returned, this is the overall change.
   *
   * @param member as it is now or, if it was reaped ({@link Kind#REAP}), as it was before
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

  /** The members that are alive, including unreachable ones. */
  public List<SerfMember> alive() {
    return members.stream().filter(SerfMember::isAlive).toList();
  }
}
