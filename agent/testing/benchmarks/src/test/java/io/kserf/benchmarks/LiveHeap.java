package io.kserf.benchmarks;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.util.Objects;

/** The part of this JVM's heap that is in use after all garbage was collected. */
final class LiveHeap {
  private static final int AGREEING = 3;
  private static final int TRIES = 50;
  private static final long NOISE_BYTES = 4 * 1024;

  private LiveHeap() {}

  /**
   * Collects until the result is stable: objects that were held by references are freed only by the
   * next collection.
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

  /** Not the current usage: any thread that has begun to allocate since may add a megabyte. */
  private static long leftByLastCollection() {
    return ManagementFactory.getMemoryPoolMXBeans().stream()
        .filter(pool -> pool.getType() == MemoryType.HEAP)
        .map(MemoryPoolMXBean::getCollectionUsage)
        .filter(Objects::nonNull)
        .mapToLong(MemoryUsage::getUsed)
        .sum();
  }
}
