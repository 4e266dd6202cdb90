package io.kserf.benchmarks;

import com.sun.management.OperatingSystemMXBean;
import com.sun.management.ThreadMXBean;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;

/**
 * The resources that this process has used so far.
 *
 * @param cpuNanos the CPU time of all threads, including garbage collection and compilation
 * @param allocatedBytes the bytes that the calling thread has allocated
 */
record ResourceUsage(
    long wallNanos, long cpuNanos, long allocatedBytes, long collections, long collectionMillis) {

  static ResourceUsage now() {
    var system = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
    var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long collections = 0;
    long millis = 0;
    for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
      collections += collector.getCollectionCount();
      millis += collector.getCollectionTime();
    }
    return new ResourceUsage(
        System.nanoTime(),
        system.getProcessCpuTime(),
        threads.getCurrentThreadAllocatedBytes(),
        collections,
        millis);
  }

  ResourceUsage since(ResourceUsage earlier) {
    return new ResourceUsage(
        wallNanos - earlier.wallNanos,
        cpuNanos - earlier.cpuNanos,
        allocatedBytes - earlier.allocatedBytes,
        collections - earlier.collections,
        collectionMillis - earlier.collectionMillis);
  }
}
