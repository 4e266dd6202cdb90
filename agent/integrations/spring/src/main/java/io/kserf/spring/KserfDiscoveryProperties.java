package io.kserf.spring;

import io.kserf.discovery.ServiceSelector;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * @param seeds members of the cluster, as host[:port]; if empty, the application needs a member of
 *     its own, a bean of type io.kserf.node.Serf
 * @param keys keys of an encrypted cluster in base64, the primary one first
 * @param label the cluster's label, if it has one
 * @param interval how often a seed or another member is asked for changes
 * @param services services that have other tags than service=NAME and port=NUMBER
 */
@ConfigurationProperties("kserf.discovery")
record KserfDiscoveryProperties(
    @DefaultValue List<String> seeds,
    @DefaultValue List<String> keys,
    @DefaultValue("") String label,
    @DefaultValue("10s") Duration interval,
    @DefaultValue Map<String, Service> services) {

  /**
   * @param tags what members have that offer the service; by default {@code service} with its name
   * @param port of the service: a number, or the name of the tag that has it
   */
  record Service(
      @DefaultValue Map<String, String> tags,
      @DefaultValue(ServiceSelector.PORT_TAG) String port) {}

  ServiceSelector selector(String serviceId) {
    Service service = services.get(serviceId);
    return service == null
        ? ServiceSelector.named(serviceId)
        : ServiceSelector.of(serviceId, service.tags(), service.port());
  }
}
