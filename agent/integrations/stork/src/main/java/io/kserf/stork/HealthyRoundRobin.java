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
 * Gives each instance its turn, but passes over one for five seconds if a call to it has failed or
 * waits for an answer for long. So few calls meet a crashed server until the cluster has detected
 * the crash. If no instance is healthy, all have their turn.
 *
 * <p>Quarkus reports errors of calls, but not that one has timed out: hence the waiting calls.
 */
final class HealthyRoundRobin implements LoadBalancer {
  private static final long PASSED_OVER = Duration.ofSeconds(5).toNanos();
  private static final long LONG_WAIT = Duration.ofMillis(500).toNanos();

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

  /** What the calls to one instance have shown. */
  private final class Health {
    private final Map<Call, Long> waitingSince = new ConcurrentHashMap<>();
    private volatile long goodFrom = nanoTime.getAsLong();

    boolean isGood() {
      long now = nanoTime.getAsLong();
      if (waitingSince.values().removeIf(since -> now - since > LONG_WAIT)) {
        goodFrom = now + PASSED_OVER;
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
      if (measureTime) { // Otherwise the end of the call is not reported.
        health.waitingSince.put(this, nanoTime.getAsLong());
      }
    }

    @Override
    public void recordEnd(long instanceId, @Nullable Throwable failure) {
      health.waitingSince.remove(this);
      if (failure != null) {
        health.goodFrom = nanoTime.getAsLong() + PASSED_OVER;
      }
    }
  }
}
