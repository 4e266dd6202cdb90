package io.kserf.swim.table;

import io.kserf.swim.Address;
import io.kserf.swim.wire.Message.Alive;
import io.kserf.swim.wire.Message.NodeState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * All known members, indexed by name and kept in probe order (SWIM §4.3). A position in that order
 * is valid until the next {@link #insert} or {@link #reapAndShuffle}.
 */
public final class MemberTable {
  /** The maximum number of members that one push/pull may carry. */
  public static final int MAX_MEMBERS = 1 << 20;

  private final Map<String, Member> members = new HashMap<>();
  private final List<String> probeOrder = new ArrayList<>();
  private final int[] counts = new int[MemberState.values().length];
  private final int limit;
  private final boolean indexesHosts;
  private final Map<Address, Integer> membersPerHost = new HashMap<>();

  /**
   * @param limit the maximum number of members
   * @param indexesHosts whether {@link #hasHost} is needed. Its index takes about 100 bytes per
   *     address
   */
  public MemberTable(int limit, boolean indexesHosts) {
    this.limit = limit;
    this.indexesHosts = indexesHosts;
  }

  public int size() {
    return probeOrder.size();
  }

  public boolean isFull() {
    return size() >= limit;
  }

  public int count(MemberState state) {
    return counts[state.ordinal()];
  }

  /** Returns the number of alive and suspect members. */
  public int livingCount() {
    return count(MemberState.ALIVE) + count(MemberState.SUSPECT);
  }

  public @Nullable Member find(String name) {
    return members.get(name);
  }

  /** Returns a member that must be in the table. */
  public Member get(String name) {
    Member member = members.get(name);
    if (member == null) {
      throw new IllegalStateException("broken invariant: the member is known");
    }
    return member;
  }

  /** Returns the member at a position in the probe order. */
  public Member at(int position) {
    return get(probeOrder.get(position));
  }

  /** Returns a copy of the table in probe order. */
  public List<Member> members() {
    return probeOrder.stream().map(this::get).toList();
  }

  /** Returns all members as push/pull entries. */
  public List<NodeState> nodeStates() {
    var entries = new ArrayList<NodeState>(size());
    for (String name : probeOrder) {
      Member member = get(name);
      entries.add(
          new NodeState(
              name,
              member.address().ip(),
              member.address().port(),
              member.meta(),
              member.incarnation(),
              member.state().ordinal(),
              member.versions()));
    }
    return entries;
  }

  /** Returns whether any member has this address. This scans the whole table. */
  public boolean hasAddress(Address address) {
    return members.values().stream().anyMatch(member -> member.address().equals(address));
  }

  /**
   * Returns whether the member is already known at this address with the same or a later
   * incarnation.
   */
  public boolean isStale(Alive alive) {
    Member known = members.get(alive.node());
    return known != null
        && alive.incarnation() <= known.incarnation()
        && alive.port() == known.address().port()
        && Arrays.equals(alive.addr(), known.address().ip());
  }

  /**
   * Adds a new member at a random position in the probe order, so that it is probed soon on
   * average.
   */
  public void insert(Member member, RandomGenerator random) {
    Invariant.check(!isFull(), "the table is bounded");
    Member replaced = members.putIfAbsent(member.name(), member);
    Invariant.check(replaced == null, "a member is inserted once");
    probeOrder.add(member.name());
    Collections.swap(probeOrder, size() - 1, random.nextInt(size()));
    adjustCounts(member, 1);
  }

  /** Replaces the record of a member that is in the table. */
  public void update(Member member) {
    Member replaced = get(member.name());
    members.put(member.name(), member);
    adjustCounts(replaced, -1);
    adjustCounts(member, 1);
  }

  private void adjustCounts(Member member, int change) {
    counts[member.state().ordinal()] += change;
    if (indexesHosts) {
      membersPerHost.merge(member.address().host(), change, (a, b) -> a + b == 0 ? null : a + b);
    }
  }

  /** Returns whether any member has this IP address. Requires {@code indexesHosts}. */
  public boolean hasHost(Address address) {
    return membersPerHost.containsKey(address.host());
  }

  /**
   * Removes expired members and shuffles the rest, so that each round probes all members in an
   * unpredictable order.
   */
  public void reapAndShuffle(Predicate<Member> isExpired, RandomGenerator random) {
    for (Member member : members.values().stream().filter(isExpired).toList()) {
      members.remove(member.name());
      adjustCounts(member, -1);
    }
    probeOrder.removeIf(name -> !members.containsKey(name));
    Collections.shuffle(probeOrder, random);
  }
}
