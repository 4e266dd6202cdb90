package io.kserf.spring;

import java.util.List;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import reactor.core.publisher.Flux;

/**
 * Passes instance changes to each service's load balancer immediately. Spring's own suppliers,
 * which cache instances for 35 s by default, are only used if the application selects one.
 */
@ConditionalOnProperty(
    value = "spring.cloud.loadbalancer.configurations",
    havingValue = "default",
    matchIfMissing = true)
class KserfLoadBalancerConfiguration {

  @Bean
  @ConditionalOnMissingBean
  ServiceInstanceListSupplier kserfInstances(Environment environment, KserfDiscoveryClient client) {
    String serviceId = environment.getRequiredProperty(LoadBalancerClientFactory.PROPERTY_NAME);
    Flux<List<ServiceInstance>> instances = client.watch(serviceId);
    return new ServiceInstanceListSupplier() {
      @Override
      public String getServiceId() {
        return serviceId;
      }

      @Override
      public Flux<List<ServiceInstance>> get() {
        return instances;
      }
    };
  }
}
