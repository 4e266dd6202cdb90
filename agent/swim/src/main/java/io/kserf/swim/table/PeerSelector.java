package io.kserf.swim.table;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Selects peers for gossip, indirect pings and push/pull: at random as in SWIM, round-robin, or
 * from the members that responded recently.
 */
public final class PeerSelector {
  /**
   * Scanning the table is cheaper than random draws if it has at most this many members per
   * requested peer.
   */
  private static final int DRAW_FACTOR = 3;

  /** This covers all members of a small cluster, and a rolling sample of a large cluster. */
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
   * Returns up to {@code count} distinct {@code eligible} members at random. In a small cluster,
   * all members are checked. In a large cluster, the number of draws is limited, so the result can
   * be too short.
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
   * Returns up to {@code count} distinct {@code eligible} members in round-robin order. Random
   * selection would repeat some members and miss others for a long time, which matters for messages
   * that are sent only a few times.
   */
  public List<Member> inTurn(int count, Predicate<Member> eligible) {
    var selected = new ArrayList<Member>(count);
    // The rest of this round plus one full round visits every member.
    int maxSteps = 2 * table.size();
    for (int i = 0; i < maxSteps && selected.size() < count; i++) {
      addIfEligible(table.at(round.next(table.size())), eligible, selected);
    }
    return selected;
  }

  /**
   * A round steps through the table with a random stride that is coprime to the table size, so it
   * needs no list of its own. A round is inexact if the table grows, shrinks or is shuffled, but
   * the next round evens that out.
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

  /** Records that a member has answered a probe. */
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
   * Returns a random member that recently answered a probe, or null if most members did and any
   * peer will do. This protects gossip from forged members. Thousands of forged members would
   * otherwise receive nearly all gossip during the hours that probes need to expose them.
   */
  public @Nullable Member randomResponsive() {
    if (responsive.isEmpty() || table.livingCount() <= 2 * responsive.size()) {
      return null;
    }
    Member peer = table.find(responsive.get(random.nextInt(responsive.size())));
    return peer == null || peer.state() != MemberState.ALIVE ? null : peer;
  }
}
