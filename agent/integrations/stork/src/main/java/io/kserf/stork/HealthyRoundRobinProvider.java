package io.kserf.stork;

import io.smallrye.stork.api.LoadBalancer;
import io.smallrye.stork.api.ServiceDiscovery;
import io.smallrye.stork.api.config.LoadBalancerType;
import io.smallrye.stork.spi.LoadBalancerProvider;
import jakarta.enterprise.context.ApplicationScoped;

/** Registers {@link HealthyRoundRobin} with Stork. */
@LoadBalancerType("healthy-round-robin")
@ApplicationScoped
public class HealthyRoundRobinProvider
    implements LoadBalancerProvider<HealthyRoundRobinConfiguration> {

  @Override
  public LoadBalancer createLoadBalancer(
      HealthyRoundRobinConfiguration config, ServiceDiscovery discovery) {
    return new HealthyRoundRobin(System::nanoTime);
  }
}
