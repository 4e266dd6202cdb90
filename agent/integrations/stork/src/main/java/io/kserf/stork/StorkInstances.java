package io.kserf.stork;

import io.kserf.discovery.ServiceEndpoint;
import io.smallrye.stork.api.Metadata;
import io.smallrye.stork.api.ServiceInstance;
import io.smallrye.stork.impl.DefaultServiceInstance;
import io.smallrye.stork.utils.ServiceInstanceIds;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The instances of one service. An instance keeps its ID for as long as it is listed, because load
 * balancers track instances by ID.
 */
final class StorkInstances {
  private Map<String, Long> ids = Map.of(); // updates never overlap
  private volatile List<ServiceInstance> current = List.of();

  List<ServiceInstance> current() {
    return current;
  }

  void update(List<ServiceEndpoint> endpoints) {
    var newIds = new HashMap<String, Long>();
    current = endpoints.stream().map(endpoint -> instance(endpoint, newIds)).toList();
    ids = newIds;
  }

  private ServiceInstance instance(ServiceEndpoint endpoint, Map<String, Long> newIds) {
    String address = endpoint.host() + " " + endpoint.port();
    Long known = ids.get(address);
    long id = known == null ? ServiceInstanceIds.next() : known;
    newIds.put(address, id);
    return new DefaultServiceInstance(
        id, endpoint.host(), endpoint.port(), false, endpoint.tags(), Metadata.empty());
  }
}
