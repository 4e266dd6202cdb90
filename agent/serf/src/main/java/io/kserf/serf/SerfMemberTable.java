package io.kserf.serf;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * All members in Serf's layer, in the order in which they were first seen. Members that failed or
 * left stay until they are reaped, longer than in membership's own table.
 */
final class SerfMemberTable {
  /** The same limit as in membership. */
  static final int MAX_MEMBERS = 1 << 20;

  private final SequencedMap<String, MemberRecord> members = new LinkedHashMap<>();
  private final int[] counts = new int[MemberStatus.values().length];
  private final int limit;
  private final Runnable onChange;

  /**
   * @param limit the number of members at which the table is full
   * @param onChange called after each change of a member's public data, even if it causes no event,
   *     as when a member becomes {@link MemberStatus#LEAVING}
   */
  SerfMemberTable(int limit, Runnable onChange) {
    this.limit = limit;
    this.onChange = onChange;
  }

  @Nullable MemberRecord find(String name) {
    return members.get(name);
  }

  /** A copy of the whole table at this moment. */
  List<MemberRecord> all() {
    return List.copyOf(members.values());
  }

  List<MemberRecord> withStatus(MemberStatus status) {
    return count(status) == 0
        ? List.of()
        : members.values().stream().filter(record -> record.status() == status).toList();
  }

  int size() {
    return members.size();
  }

  boolean isFull() {
    return size() >= limit;
  }

  int count(MemberStatus status) {
    return counts[status.ordinal()];
  }

  /** Of the members that failed or left, the one that was added last. */
  @Nullable MemberRecord newestGone() {
    return members.reversed().values().stream()
        .filter(record -> record.status().isGone())
        .findFirst()
        .orElse(null);
  }

  /** Whether there are living members beside {@code self}. */
  boolean hasAliveOtherThan(String self) {
    MemberRecord own = find(self);
    boolean isSelfAlive = own != null && own.status() == MemberStatus.ALIVE;
    return count(MemberStatus.ALIVE) > (isSelfAlive ? 1 : 0);
  }

  /** Adds a member that is not known yet. */
  void add(MemberRecord record) {
    if (members.putIfAbsent(record.name(), record) != null) {
      throw new IllegalStateException("broken invariant: " + record.name() + " is added once");
    }
    counts[record.status().ordinal()]++;
    onChange.run();
  }

  /** Replaces the record of a member that is in the table. */
  void update(MemberRecord record) {
    MemberRecord replaced = members.replace(record.name(), record);
    if (replaced == null) {
      throw new IllegalStateException("broken invariant: " + record.name() + " is known");
    }
    counts[replaced.status().ordinal()]--;
    counts[record.status().ordinal()]++;
    if (replaced.status() != record.status()
        || replaced.isUnreachable() != record.isUnreachable()
        || !replaced.identity().equals(record.identity())) {
      onChange.run();
    }
  }

  /** Without effect if no member has the name. */
  void remove(String name) {
    MemberRecord removed = members.remove(name);
    if (removed != null) {
      counts[removed.status().ordinal()]--;
      onChange.run();
    }
  }
}
