package io.kserf.swim.gossip;

import io.kserf.swim.table.Member;
import io.kserf.swim.table.MemberTable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Selects the peers for eager gossip. The members form several rings, each in a different order
 * that every member can compute. A member sends to the next living member on each ring. Without
 * packet loss, this reaches all members, whereas the same number of random peers would miss 1 in 50
 * (Voulgaris and van Steen, "Hybrid Dissemination", Middleware 2007).
 */
public final class DisseminationRings {
  /** Each ring sorts members by different bits of the same hash. */
  private static final int BITS_APART = 13;

  private final MemberTable table;
  private final String self;
  private final long selfHash;

  /** The neighbour on each ring, or null before the first search. */
  private final @Nullable String[] neighbourNames;

  /** The unsigned distance to each neighbour. */
  private final long[] distances;

  DisseminationRings(MemberTable table, String self, int count) {
    this.table = table;
    this.self = self;
    this.selfHash = hash(self);
    this.neighbourNames = new @Nullable String[count];
    this.distances = new long[count];
  }

  /** Checks whether a new or returning member is closer than a current neighbour. */
  void onMemberJoined(String name) {
    long hash = hash(name);
    for (int ring = 0; ring < neighbourNames.length; ring++) {
      if (neighbourNames[ring] != null) {
        offer(ring, name, hash);
      }
    }
  }

  /** Returns the distinct neighbours. There is at most one per ring. */
  List<Member> neighbours() {
    var neighbours = new ArrayList<Member>(neighbourNames.length);
    for (int ring = 0; ring < neighbourNames.length; ring++) {
      Member neighbour = living(neighbourNames[ring]);
      if (neighbour == null) {
        search();
        neighbour = living(neighbourNames[ring]);
      }
      if (neighbour != null && !neighbours.contains(neighbour)) {
        neighbours.add(neighbour);
      }
    }
    return neighbours;
  }

  private @Nullable Member living(@Nullable String name) {
    Member member = name == null ? null : table.find(name);
    return member == null || member.state().isGone() ? null : member;
  }

  /** Scans all members, which is only necessary when a neighbour is gone. */
  private void search() {
    Arrays.fill(neighbourNames, null);
    for (Member member : table.members()) {
      if (!member.state().isGone()) {
        long hash = hash(member.name());
        for (int ring = 0; ring < neighbourNames.length; ring++) {
          offer(ring, member.name(), hash);
        }
      }
    }
  }

  /** Makes a member the neighbour if it is closer than the current one. */
  private void offer(int ring, String name, long hash) {
    long distance = position(ring, hash) - position(ring, selfHash);
    boolean isCloser =
        neighbourNames[ring] == null || Long.compareUnsigned(distance, distances[ring]) < 0;
    if (isCloser && !name.equals(self)) {
      neighbourNames[ring] = name;
      distances[ring] = distance;
    }
  }

  /** Returns the unsigned distance between two members on the first ring. */
  public static long distance(String from, String to) {
    return hash(to) - hash(from);
  }

  /** Mixes the bits of the name's hash code with the finalizer of SplitMix64. */
  private static long hash(String name) {
    long z = name.hashCode();
    z = (z ^ z >>> 30) * 0xbf58476d1ce4e5b9L;
    z = (z ^ z >>> 27) * 0x94d049bb133111ebL;
    return z ^ z >>> 31;
  }

  private static long position(int ring, long hash) {
    return Long.rotateLeft(hash, ring * BITS_APART);
  }
}
