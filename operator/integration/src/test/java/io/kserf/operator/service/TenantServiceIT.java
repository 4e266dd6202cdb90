package io.kserf.operator.service;

import static io.kserf.operator.fixtures.ClusterFixture.message;
import static io.kserf.operator.fixtures.ClusterFixture.reason;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.operator.fixtures.OperatorFixture;
import io.kserf.operator.fixtures.ReceivingApplication;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The permission that a SerfService needs outside the namespace of its SerfCluster. */
class TenantServiceIT {
  @RegisterExtension final OperatorFixture operatorFixture = new OperatorFixture();

  @Test
  void anotherNamespaceHasEndpointsOnlyWhileTheClusterAllowsItsSerfServices() {
    var fixture = operatorFixture.clusterFixture();
    fixture.clusterOfOne();
    fixture.cluster("allowedNamespaces: {from: All}");
    try (var shop = new ReceivingApplication(fixture, "shop")) {
      var tenant = shop.namespace;
      var slices = fixture.client.discovery().v1().endpointSlices().inNamespace(tenant.namespace);

      shop.create("SerfService", "nodes", "ports: [{name: kubelet, port: 10250}]");

      var refused = tenant.awaitService("nodes", now -> !reason(now).isEmpty());
      assertThat(reason(refused)).isEqualTo("NamespaceNotAllowed");
      assertThat(message(refused)).contains("spec.allowedServiceNamespaces");
      assertThat(slices.list().getItems()).isEmpty();

      fixture.cluster(
          "allowedServiceNamespaces: {from: Selector, selector: {matchLabels: {kubernetes.io/metadata.name: %s}}}"
              .formatted(tenant.namespace));
      tenant.awaitService("nodes", now -> reason(now).equals("Published"));
      assertThat(slices.list().getItems()).hasSize(1);

      fixture.cluster("allowedNamespaces: {from: All}");
      tenant.awaitService("nodes", now -> reason(now).equals("NamespaceNotAllowed"));
      await().until(() -> slices.list().getItems().isEmpty());
    }
  }
}
