package io.kserf.benchmarks;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.util.Objects;

/** Measures the heap that this JVM uses after a full garbage collection. */
final class LiveHeap {
  private static final int AGREEING = 3;
  private static final int TRIES = 50;
  private static final long NOISE_BYTES = 4 * 1024;

  private LiveHeap() {}

  /**
   * Collects garbage until the result is stable, because objects held by reference objects are
   * freed only by a later collection.
   */
  static long usedBytes() {
    long used = Long.MAX_VALUE;
    int agreeing = 0;
    for (int i = 0; i < TRIES && agreeing < AGREEING; i++) {
      System.gc();
      long now = leftByLastCollection();
      agreeing = Math.abs(used - now) <= NOISE_BYTES ? agreeing + 1 : 0;
      used = now;
    }
    return used;
  }

  /**
   * Avoids the current usage, which grows by up to a megabyte for each thread that has allocated
   * since the collection.
   */
  private static long leftByLastCollection() {
    return ManagementFactory.getMemoryPoolMXBeans().stream()
        .filter(pool -> pool.getType() == MemoryType.HEAP)
        .map(MemoryPoolMXBean::getCollectionUsage)
        .filter(Objects::nonNull)
        .mapToLong(MemoryUsage::getUsed)
        .sum();
  }
}
