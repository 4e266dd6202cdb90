package io.kserf.serf.membership;

import io.kserf.swim.Address;
import io.kserf.swim.membership.JoinTarget;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedMap;
import java.util.SequencedSet;

/**
 * Remembers members that were removed from the table, to decide whether to reconnect to them. A
 * <i>failed</i> member may still be running behind a network partition, so it is searched for. The
 * address of a member that <i>left</i> or was pruned is not contacted until a live member appears
 * there. Both collections are bounded and drop their oldest entries first.
 */
public final class ReapedMembers {
  /** After a partition, finding one member of the other side is enough to find all of them. */
  static final int MAX_FAILED = 256;

  /** How long to look for a failed member after it was reaped. */
  static final Duration SEARCH_TIME = Duration.ofDays(7);

  static final int MAX_LEFT = 1024;

  private final SequencedMap<String, Failed> failed = new LinkedHashMap<>();
  private final SequencedSet<Address> left = new LinkedHashSet<>();

  private record Failed(Address address, long statusTime, long sinceNanos) {}

  /**
   * Records a member that was reaped as failed.
   *
   * @param statusTime the Lamport time of its newest known intent
   */
  void addFailed(JoinTarget member, long statusTime, long nowNanos) {
    failed.putLast(member.name(), new Failed(member.address(), statusTime, nowNanos));
    left.remove(member.address().unmapped());
    if (failed.size() > MAX_FAILED) {
      failed.pollFirstEntry();
    }
  }

  /** Records a member that was removed from the table after it left or was pruned. */
  void addLeft(JoinTarget member) {
    failed.remove(member.name());
    left.addLast(member.address().unmapped());
    if (left.size() > MAX_LEFT) {
      left.removeFirst();
    }
  }

  /** Handles a leave intent for a member that is not in the table. */
  void onLeaveIntent(String name, long lamportTime) {
    Failed member = failed.get(name);
    if (member != null && lamportTime > member.statusTime()) {
      addLeft(new JoinTarget(name, member.address()));
    }
  }

  /** Allows an address to be contacted again, because a live member has it. */
  void onAlive(Address address) {
    left.remove(address.unmapped());
  }

  /**
   * Ends the search for a member that is back in the table, or whose address now belongs to another
   * member.
   */
  void stopLooking(String name) {
    failed.remove(name);
  }

  boolean hasLeft(Address address) {
    return left.contains(address.unmapped());
  }

  boolean hasFailedMembers() {
    return !failed.isEmpty();
  }

  boolean isEmpty() {
    return failed.isEmpty() && left.isEmpty();
  }

  /** Returns the failed members whose search time has not expired, and drops the rest. */
  List<JoinTarget> recentlyFailed(long nowNanos) {
    failed.values().removeIf(member -> nowNanos - member.sinceNanos() > SEARCH_TIME.toNanos());
    return failed.entrySet().stream()
        .map(entry -> new JoinTarget(entry.getKey(), entry.getValue().address()))
        .toList();
  }
}
