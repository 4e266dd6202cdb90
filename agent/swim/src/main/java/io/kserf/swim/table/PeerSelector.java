package io.kserf.swim.table;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Selects peers for gossip, indirect pings and push/pull: at random as in SWIM, in turn, or among
 * those that have recently responded.
 */
public final class PeerSelector {
  /**
   * Up to this many members for each one to select, searching the table costs less than random
   * draws.
   */
  private static final int DRAW_FACTOR = 3;

  /** In a small cluster all members, in a large one a sample that changes with each probe. */
  private static final int MAX_RESPONSIVE = 64;

  private final MemberTable table;
  private final RandomGenerator random;
  private final Round round = new Round();
  private final List<String> responsive = new ArrayList<>();
  private int oldestResponsive;

  public PeerSelector(MemberTable table, RandomGenerator random) {
    this.table = table;
    this.random = random;
  }

  /**
   * Up to {@code count} distinct members that are {@code eligible}. In a small cluster all members
   * are checked. In a large one the number of draws is bounded, so it may return too few.
   */
  public List<Member> random(int count, Predicate<Member> eligible) {
    return table.size() <= DRAW_FACTOR * count
        ? selectBySearch(count, eligible)
        : selectByDraws(count, eligible);
  }

  private List<Member> selectBySearch(int count, Predicate<Member> eligible) {
    int[] positions = IntStream.range(0, table.size()).toArray();
    var selected = new ArrayList<Member>(count);
    for (int i = 0; i < positions.length && selected.size() < count; i++) {
      int swapped = i + random.nextInt(positions.length - i);
      Member member = table.at(positions[swapped]);
      positions[swapped] = positions[i];
      if (eligible.test(member)) {
        selected.add(member);
      }
    }
    return selected;
  }

  private List<Member> selectByDraws(int count, Predicate<Member> eligible) {
    var selected = new ArrayList<Member>(count);
    int draws = DRAW_FACTOR * table.size();
    for (int i = 0; i < draws && selected.size() < count; i++) {
      addIfEligible(table.at(random.nextInt(table.size())), eligible, selected);
    }
    return selected;
  }

  private static void addIfEligible(
      Member member, Predicate<Member> eligible, List<Member> selected) {
    if (eligible.test(member) && !selected.contains(member)) {
      selected.add(member);
    }
  }

  /**
   * Up to {@code count} distinct members that are {@code eligible}. None is selected a second time
   * before all were selected once. Random selection would repeat some and miss others for long,
   * which matters for messages that are sent only a few times.
   */
  public List<Member> inTurn(int count, Predicate<Member> eligible) {
    var selected = new ArrayList<Member>(count);
    // What is left of a round, and one more: no member is missed.
    int maxSteps = 2 * table.size();
    for (int i = 0; i < maxSteps && selected.size() < count; i++) {
      addIfEligible(table.at(round.next(table.size())), eligible, selected);
    }
    return selected;
  }

  /**
   * Each round steps through the table by a random stride that shares no factor with its size, so
   * that it needs no list of its own. The table's order is random itself. When the table grows,
   * shrinks or is shuffled, a round is no longer exact; that evens out with the next.
   */
  private final class Round {
    private int size;
    private int position;
    private int stride;
    private int taken;

    int next(int tableSize) {
      if (size != tableSize || taken == size) {
        begin(tableSize);
      }
      if (taken++ > 0) {
        position += position < size - stride ? stride : stride - size;
      }
      return position;
    }

    private void begin(int tableSize) {
      size = tableSize;
      taken = 0;
      position = random.nextInt(size);
      do {
        stride = 1 + random.nextInt(size);
      } while (greatestCommonDivisor(stride, size) > 1);
    }

    private static int greatestCommonDivisor(int a, int b) {
      return b == 0 ? a : greatestCommonDivisor(b, a % b);
    }
  }

  /** A member has answered a probe. */
  public void onResponse(String name) {
    if (responsive.contains(name)) {
      return;
    }
    if (responsive.size() < MAX_RESPONSIVE) {
      responsive.add(name);
    } else {
      responsive.set(oldestResponsive, name);
      oldestResponsive = (oldestResponsive + 1) % MAX_RESPONSIVE;
    }
  }

  /**
   * A random member that has recently answered a probe; null if most members have, so that any peer
   * will do. This protects gossip from forged members: thousands of them would get nearly all of
   * it, for the hours that probes need to find out that they do not exist.
   */
  public @Nullable Member randomResponsive() {
    if (responsive.isEmpty() || table.livingCount() <= 2 * responsive.size()) {
      return null;
    }
    Member peer = table.find(responsive.get(random.nextInt(responsive.size())));
    return peer == null || peer.state() != MemberState.ALIVE ? null : peer;
  }
}
