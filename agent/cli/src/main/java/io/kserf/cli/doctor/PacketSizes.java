package io.kserf.cli.doctor;

import java.util.function.IntPredicate;

/**
 * The result of a search for the largest packet that reaches a peer.
 *
 * @param arrived the size in bytes of the largest packet that arrived
 * @param lost the size of the smallest packet that was lost, which is at most {@value
 *     #PRECISION_BYTES} bytes larger, or 0 if none was lost
 */
record PacketSizes(int arrived, int lost) {
  static final int PRECISION_BYTES = 8;

  /**
   * Runs a binary search.
   *
   * @param small a size in bytes that is known to arrive
   * @param large the size in bytes that should arrive
   * @param arrives tests whether a packet of the given size arrives
   */
  static PacketSizes search(int small, int large, IntPredicate arrives) {
    if (arrives.test(large)) {
      return new PacketSizes(large, 0);
    }
    int arrived = small;
    int lost = large;
    while (lost - arrived > PRECISION_BYTES) {
      int middle = (arrived + lost) / 2;
      if (arrives.test(middle)) {
        arrived = middle;
      } else {
        lost = middle;
      }
    }
    return new PacketSizes(arrived, lost);
  }

  boolean allArrived() {
    return lost == 0;
  }
}
