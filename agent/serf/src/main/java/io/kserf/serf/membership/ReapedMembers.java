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
 * Members that are no longer in the table, to decide whether to reconnect to them. Members that
 * <i>failed</i> may still run behind a network partition, so they are looked for. Members that
 * <i>left</i>, or were pruned, are not contacted until a living member is seen at their address.
 * Both are bounded; the oldest are dropped first.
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
   * A member was reaped as failed.
   *
   * @param statusTime Lamport time of the newest intent that was known of it
   */
  void addFailed(JoinTarget member, long statusTime, long nowNanos) {
    failed.putLast(member.name(), new Failed(member.address(), statusTime, nowNanos));
    left.remove(member.address().unmapped());
    if (failed.size() > MAX_FAILED) {
      failed.pollFirstEntry();
    }
  }

  /** A member left, or was pruned, and is no longer in the table. */
  void addLeft(JoinTarget member) {
    failed.remove(member.name());
    left.addLast(member.address().unmapped());
    if (left.size() > MAX_LEFT) {
      left.removeFirst();
    }
  }

  /** A leave intent with this Lamport time arrived for a member that is not in the table. */
  void onLeaveIntent(String name, long lamportTime) {
    Failed member = failed.get(name);
    if (member != null && lamportTime > member.statusTime()) {
      addLeft(new JoinTarget(name, member.address()));
    }
  }

  /** A living member was seen at this address. */
  void onAlive(Address address) {
    left.remove(address.unmapped());
  }

  /** A member is in the table again, or another one has its address. */
  void stopLooking(String name) {
    failed.remove(name);
  }

  boolean hasLeft(Address address) {
    return left.contains(address.unmapped());
  }

  boolean hasFailedMembers() {
    return !failed.isEmpty();
  }

  /** Whether there are neither failed nor left members. */
  boolean isEmpty() {
    return failed.isEmpty() && left.isEmpty();
  }

  /** The failed members that are still looked for. Drops the others. */
  List<JoinTarget> recentlyFailed(long nowNanos) {
    failed.values().removeIf(member -> nowNanos - member.sinceNanos() > SEARCH_TIME.toNanos());
    return failed.entrySet().stream()
        .map(entry -> new JoinTarget(entry.getKey(), entry.getValue().address()))
        .toList();
  }
}
