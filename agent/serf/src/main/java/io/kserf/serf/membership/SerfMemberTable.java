package io.kserf.serf.membership;

import io.kserf.serf.MemberStatus;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * All members that Serf knows, in the order in which they were first seen. Members that failed or
 * left stay until they are reaped, which is much longer than in the SWIM layer's table.
 */
public final class SerfMemberTable {
  /** The SWIM layer has the same limit. */
  public static final int MAX_MEMBERS = 1 << 20;

  private final SequencedMap<String, MemberRecord> members = new LinkedHashMap<>();
  private final int[] counts = new int[MemberStatus.values().length];
  private final int limit;
  private final Runnable onChange;

  /**
   * @param limit the number of members at which the table is full
   * @param onChange called after each change of a member's public data, even if it causes no event,
   *     as when a member becomes {@link MemberStatus#LEAVING}
   */
  public SerfMemberTable(int limit, Runnable onChange) {
    this.limit = limit;
    this.onChange = onChange;
  }

  public @Nullable MemberRecord find(String name) {
    return members.get(name);
  }

  /** Returns whether a member with this name is in the table and has this status. */
  public boolean has(String name, MemberStatus status) {
    MemberRecord record = find(name);
    return record != null && record.status() == status;
  }

  /** Returns a copy of all records. */
  public List<MemberRecord> all() {
    return List.copyOf(members.values());
  }

  public List<MemberRecord> withStatus(MemberStatus status) {
    return count(status) == 0
        ? List.of()
        : members.values().stream().filter(record -> record.status() == status).toList();
  }

  public int size() {
    return members.size();
  }

  boolean isFull() {
    return size() >= limit;
  }

  public int count(MemberStatus status) {
    return counts[status.ordinal()];
  }

  /** Returns the most recently added member that has failed or left, or null. */
  @Nullable MemberRecord newestGone() {
    return members.reversed().values().stream()
        .filter(record -> record.status().isGone())
        .findFirst()
        .orElse(null);
  }

  boolean hasAliveOtherThan(String self) {
    return count(MemberStatus.ALIVE) > (has(self, MemberStatus.ALIVE) ? 1 : 0);
  }

  /** Adds a member that is not known yet. */
  public void add(MemberRecord record) {
    if (members.putIfAbsent(record.name(), record) != null) {
      throw new IllegalStateException("broken invariant: " + record.name() + " was added twice");
    }
    counts[record.status().ordinal()]++;
    onChange.run();
  }

  /** Replaces the record of a member that is in the table. */
  void update(MemberRecord record) {
    MemberRecord replaced = members.replace(record.name(), record);
    if (replaced == null) {
      throw new IllegalStateException(
          "broken invariant: " + record.name() + " is not in the table");
    }
    counts[replaced.status().ordinal()]--;
    counts[record.status().ordinal()]++;
    if (replaced.status() != record.status()
        || replaced.isUnreachable() != record.isUnreachable()
        || !replaced.identity().equals(record.identity())) {
      onChange.run();
    }
  }

  /** Does nothing if no member has the name. */
  public void remove(String name) {
    MemberRecord removed = members.remove(name);
    if (removed != null) {
      counts[removed.status().ordinal()]--;
      onChange.run();
    }
  }
}
