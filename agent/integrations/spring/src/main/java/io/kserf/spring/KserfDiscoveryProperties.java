package io.kserf.spring;

import io.kserf.discovery.ServiceSelector;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The properties under {@code kserf.discovery}.
 *
 * @param seeds members of the cluster, as host[:port]. If there are none, the application must
 *     provide its own member as a bean of type io.kserf.node.Serf
 * @param keys the keys of an encrypted cluster in base64, primary key first
 * @param label the cluster's label, if it has one
 * @param interval how often to poll a member for changes
 * @param services services that use tags other than service=NAME and port=NUMBER
 */
@ConfigurationProperties("kserf.discovery")
record KserfDiscoveryProperties(
    @DefaultValue List<String> seeds,
    @DefaultValue List<String> keys,
    @DefaultValue("") String label,
    @DefaultValue("10s") Duration interval,
    @DefaultValue Map<String, Service> services) {

  /**
   * Selects the members that offer one service.
   *
   * @param tags the tags that such members have; service=NAME by default
   * @param port the service's port number, or the name of the tag that contains it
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
