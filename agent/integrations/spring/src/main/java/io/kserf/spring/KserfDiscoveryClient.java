package io.kserf.spring;

import io.kserf.discovery.ServiceDirectory;
import io.kserf.discovery.ServiceEndpoint;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Sinks;

/** Looks up services in memory. The metadata of an instance consists of its member's tags. */
final class KserfDiscoveryClient implements DiscoveryClient {
  private final ServiceDirectory directory;
  private final KserfDiscoveryProperties properties;

  KserfDiscoveryClient(ServiceDirectory directory, KserfDiscoveryProperties properties) {
    this.directory = directory;
    this.properties = properties;
  }

  @Override
  public String description() {
    return "Kserf";
  }

  @Override
  public List<ServiceInstance> getInstances(String serviceId) {
    return instances(serviceId, directory.find(properties.selector(serviceId)));
  }

  @Override
  public List<String> getServices() {
    return Stream.concat(directory.serviceNames().stream(), properties.services().keySet().stream())
        .distinct()
        .toList();
  }

  /** Emits the current instances, and emits them again after each change. */
  Flux<List<ServiceInstance>> watch(String serviceId) {
    Sinks.Many<List<ServiceInstance>> latest = Sinks.many().replay().latest();
    directory.watch(
        properties.selector(serviceId),
        endpoints ->
            latest.emitNext(instances(serviceId, endpoints), Sinks.EmitFailureHandler.FAIL_FAST));
    return latest.asFlux();
  }

  private static List<ServiceInstance> instances(
      String serviceId, List<ServiceEndpoint> endpoints) {
    return endpoints.stream().map(endpoint -> instance(serviceId, endpoint)).toList();
  }

  private static ServiceInstance instance(String serviceId, ServiceEndpoint endpoint) {
    String host = endpoint.host();
    return new DefaultServiceInstance(
        endpoint.member(),
        serviceId,
        host.contains(":") ? "[" + host + "]" : host,
        endpoint.port(),
        false,
        endpoint.tags());
  }
}
