package io.kserf.stork;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.discovery.ServiceEndpoint;
import io.smallrye.stork.api.ServiceInstance;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StorkInstancesTest {
  private static ServiceEndpoint endpoint(String host, Map<String, String> tags) {
    return new ServiceEndpoint("member", host, 80, tags);
  }

  @Test
  void anInstanceKeepsItsIdWhenOthersOrItsTagsChange() {
    var instances = new StorkInstances();
    instances.update(List.of(endpoint("10.0.0.1", Map.of()), endpoint("10.0.0.2", Map.of())));
    List<Long> before = ids(instances);

    instances.update(List.of(endpoint("10.0.0.2", Map.of("build", "2"))));

    assertThat(ids(instances)).containsExactly(before.getLast());
    assertThat(before).doesNotHaveDuplicates();
  }

  private static List<Long> ids(StorkInstances instances) {
    return instances.current().stream().map(ServiceInstance::getId).toList();
  }
}
