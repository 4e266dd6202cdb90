package io.kserf.daemon.http;

import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.quarkus.runtime.ImageMode;
import jakarta.inject.Singleton;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.concurrent.TimeUnit;

/**
 * Provides {@code jvm_gc_pause_seconds} in a native executable, which does not send the garbage
 * collector notifications that Micrometer uses on a JVM.
 */
@Singleton
public class CollectorPauses implements MeterBinder {
  @Override
  public void bindTo(MeterRegistry registry) {
    if (!ImageMode.current().isNativeImage()) {
      return;
    }
    for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
      FunctionTimer.builder(
              "jvm.gc.pause",
              collector,
              GarbageCollectorMXBean::getCollectionCount,
              GarbageCollectorMXBean::getCollectionTime,
              TimeUnit.MILLISECONDS)
          .description("Time spent in GC pause")
          .tag("gc", collector.getName())
          .register(registry);
    }
  }
}
