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
 * {@code jvm_gc_pause_seconds} of a native executable. On a JVM Micrometer makes it from the
 * collector's notifications, which a native executable does not send.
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
