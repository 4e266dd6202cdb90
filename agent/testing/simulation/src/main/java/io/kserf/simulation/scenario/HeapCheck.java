package io.kserf.simulation.scenario;

/** Checks in advance whether a cluster fits into the JVM's heap. */
final class HeapCheck {
  /** Each pair of members costs two table entries and one view entry. */
  private static final long BYTES_OF_A_PAIR = 57;

  private static final long BYTES_OF_A_MEMBER = 60_000;
  private static final long MEBIBYTE = 1 << 20;

  /** The message for a cluster that fits while it is idle, but runs out of memory under load. */
  static final String EXHAUSTED =
      "the heap of %,d MiB is full: set KSERF_JAVA_OPTS=-Xmx%dm or use fewer --nodes"
          .formatted(heapMebibytes(), 2 * heapMebibytes());

  private HeapCheck() {}

  private static long heapMebibytes() {
    return Runtime.getRuntime().maxMemory() / MEBIBYTE;
  }

  /**
   * @throws IllegalArgumentException with a message for the user, if the cluster does not fit
   */
  static void requireRoomFor(int nodes, long maxBytes) {
    long needed = (long) nodes * nodes * BYTES_OF_A_PAIR + nodes * BYTES_OF_A_MEMBER;
    if (needed > maxBytes) {
      throw new IllegalArgumentException(
          "%,d members need about %,d MiB of heap, but the limit is %,d MiB: set KSERF_JAVA_OPTS=-Xmx%dm or use fewer --nodes"
              .formatted(
                  nodes, needed / MEBIBYTE, maxBytes / MEBIBYTE, (needed + needed / 4) / MEBIBYTE));
    }
  }
}
