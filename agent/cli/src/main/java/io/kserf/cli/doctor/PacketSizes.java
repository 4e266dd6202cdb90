package io.kserf.cli.doctor;

import java.util.function.IntPredicate;

/**
 * Looks for the largest packet that arrives.
 *
 * @param arrived bytes of the largest packet that arrived; {@code 0} if none did
 * @param lost bytes of the smallest packet that was lost, at most {@value #PRECISION_BYTES} more;
 *     {@code 0} if none was lost
 */
record PacketSizes(int arrived, int lost) {
  /** The precision of the search. */
  static final int PRECISION_BYTES = 8;

  /**
   * Binary search.
   *
   * @param small a size in bytes that is known to arrive
   * @param large the size in bytes that should arrive
   * @param arrives whether a packet of this size arrives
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
