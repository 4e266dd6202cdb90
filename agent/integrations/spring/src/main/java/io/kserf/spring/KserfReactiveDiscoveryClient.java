package io.kserf.spring;

import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import reactor.core.publisher.Flux;

/** Adapts {@link KserfDiscoveryClient} for reactive applications. */
final class KserfReactiveDiscoveryClient implements ReactiveDiscoveryClient {
  private final KserfDiscoveryClient client;

  KserfReactiveDiscoveryClient(KserfDiscoveryClient client) {
    this.client = client;
  }

  @Override
  public String description() {
    return client.description();
  }

  @Override
  public Flux<ServiceInstance> getInstances(String serviceId) {
    return Flux.defer(() -> Flux.fromIterable(client.getInstances(serviceId)));
  }

  @Override
  public Flux<String> getServices() {
    return Flux.defer(() -> Flux.fromIterable(client.getServices()));
  }
}
