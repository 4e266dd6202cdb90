package io.kserf.spring;

import io.kserf.discovery.ServiceDirectory;
import io.kserf.node.Serf;
import io.kserf.spectator.SpectatorConfig;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.cloud.client.ConditionalOnDiscoveryEnabled;
import org.springframework.cloud.loadbalancer.annotation.LoadBalancerClients;
import org.springframework.context.annotation.Bean;

/**
 * Lets {@code @LoadBalanced} clients find their servers among the members of a cluster. To turn
 * this off, set {@code spring.cloud.discovery.enabled=false}.
 */
@AutoConfiguration
@ConditionalOnDiscoveryEnabled
@EnableConfigurationProperties(KserfDiscoveryProperties.class)
@LoadBalancerClients(defaultConfiguration = KserfLoadBalancerConfiguration.class)
public class KserfDiscoveryAutoConfiguration {

  @Bean
  ServiceDirectory kserfServiceDirectory(
      KserfDiscoveryProperties properties, ObjectProvider<Serf> member) {
    if (!properties.seeds().isEmpty()) {
      return ServiceDirectory.spectate(
          SpectatorConfig.of(properties.seeds())
              .withKeys(properties.keys())
              .withLabel(properties.label())
              .withInterval(properties.interval()));
    }
    return ServiceDirectory.of(
        member.getIfAvailable(
            () -> {
              throw new IllegalStateException(
                  "kserf.discovery.seeds is empty (set it, or define a bean of type %s)"
                      .formatted(Serf.class.getName()));
            }));
  }

  @Bean
  KserfDiscoveryClient kserfDiscoveryClient(
      ServiceDirectory directory, KserfDiscoveryProperties properties) {
    return new KserfDiscoveryClient(directory, properties);
  }

  @Bean
  KserfReactiveDiscoveryClient kserfReactiveDiscoveryClient(KserfDiscoveryClient client) {
    return new KserfReactiveDiscoveryClient(client);
  }
}
