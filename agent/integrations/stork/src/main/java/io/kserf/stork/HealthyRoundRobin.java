package io.kserf.stork;

import io.smallrye.stork.api.LoadBalancer;
import io.smallrye.stork.api.NoServiceInstanceFoundException;
import io.smallrye.stork.api.ServiceInstance;
import io.smallrye.stork.impl.ServiceInstanceWithStatGathering;
import io.smallrye.stork.spi.CallStatisticsCollector;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A round-robin load balancer that skips an instance for five seconds after a call to it fails or
 * stalls. As a result, few calls reach a crashed server before the cluster detects the crash. If no
 * instance is healthy, all instances are used.
 *
 * <p>Pending calls are tracked because Quarkus reports failed calls, but not timeouts.
 */
final class HealthyRoundRobin implements LoadBalancer {
  private static final long SKIP_NANOS = Duration.ofSeconds(5).toNanos();
  private static final long STALL_NANOS = Duration.ofMillis(500).toNanos();

  private final LongSupplier nanoTime;
  private final AtomicInteger turn = new AtomicInteger();
  private final Map<Long, Health> healthById = new ConcurrentHashMap<>();

  HealthyRoundRobin(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  @Override
  public ServiceInstance selectServiceInstance(Collection<ServiceInstance> instances) {
    if (instances.isEmpty()) {
      throw new NoServiceInstanceFoundException("no member of the cluster offers this service");
    }
    healthById.keySet().retainAll(instances.stream().map(ServiceInstance::getId).toList());
    List<ServiceInstance> healthy =
        instances.stream().filter(instance -> healthOf(instance).isGood()).toList();
    List<ServiceInstance> candidates = healthy.isEmpty() ? List.copyOf(instances) : healthy;
    ServiceInstance selected =
        candidates.get(Math.floorMod(turn.getAndIncrement(), candidates.size()));
    return new ServiceInstanceWithStatGathering(selected, new Call(healthOf(selected)));
  }

  private Health healthOf(ServiceInstance instance) {
    return healthById.computeIfAbsent(instance.getId(), _ -> new Health());
  }

  /** The health of one instance, judged by the calls to it. */
  private final class Health {
    private final Map<Call, Long> waitingSince = new ConcurrentHashMap<>();
    private volatile long goodFrom = nanoTime.getAsLong();

    boolean isGood() {
      long now = nanoTime.getAsLong();
      if (waitingSince.values().removeIf(since -> now - since > STALL_NANOS)) {
        goodFrom = now + SKIP_NANOS;
      }
      return now - goodFrom >= 0;
    }
  }

  private final class Call implements CallStatisticsCollector {
    private final Health health;

    Call(Health health) {
      this.health = health;
    }

    @Override
    public void recordStart(long instanceId, boolean measureTime) {
      if (measureTime) { // Stork reports the end of a call only if it measures the time.
        health.waitingSince.put(this, nanoTime.getAsLong());
      }
    }

    @Override
    public void recordEnd(long instanceId, @Nullable Throwable failure) {
      health.waitingSince.remove(this);
      if (failure != null) {
        health.goodFrom = nanoTime.getAsLong() + SKIP_NANOS;
      }
    }
  }
}
