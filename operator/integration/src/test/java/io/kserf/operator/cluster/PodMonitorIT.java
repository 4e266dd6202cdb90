package io.kserf.operator.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.binaries.Patience;
import io.kserf.operator.fixtures.ClusterFixture;
import io.kserf.operator.fixtures.RunningOperator;
import io.kserf.operator.kube.ApiServer;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The PodMonitor CRD is installed and deleted while the operator runs. The test has its own API
 * server, because this would also affect the operators of other tests.
 */
@Order(2)
@Tag("full")
class PodMonitorIT {
  private static final Duration SOON = Patience.DEADLINE;

  /** A CRD that is just enough for the API server to accept PodMonitors. */
  private static final String POD_MONITORS =
      """
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: podmonitors.monitoring.coreos.com}
      spec:
        group: monitoring.coreos.com
        names: {kind: PodMonitor, listKind: PodMonitorList, plural: podmonitors, singular: podmonitor}
        scope: Namespaced
        versions:
          - name: v1
            served: true
            storage: true
            schema:
              openAPIV3Schema:
                type: object
                properties:
                  spec: {type: object, x-kubernetes-preserve-unknown-fields: true}
      """;

  private ApiServer api;
  private ClusterFixture fixture;
  private RunningOperator operator;

  @BeforeEach
  void start() {
    api = ApiServer.start();
    fixture = new ClusterFixture(api, "monitored");
    operator = RunningOperator.start(api::newOperatorClient, fixture.namespace);
  }

  @AfterEach
  void stop() {
    if (operator != null) {
      operator.close();
    }
    if (api != null) {
      api.close();
    }
  }

  @Test
  void aPodMonitorIsCreatedOnceItsCrdIsInstalledAndEditsAreReverted() {
    var monitor = "podmonitor/fleet-agent";
    fixture.fakeNodes.node("a");
    fixture.cluster("");
    fixture.awaitStatus(SOON, status -> status.condition("Degraded").isPresent());
    assertThat(fixture.status().condition("Degraded").orElseThrow().reason())
        .doesNotContain("Monitor");

    fixture.api.apply(POD_MONITORS);
    await()
        .untilAsserted(
            () ->
                assertThat(get(monitor, "{.spec}"))
                    .contains("\"app.kubernetes.io/instance\":\"fleet\"")
                    .contains("\"path\":\"/metrics\"", "\"$1:9746\""));
    assertThat(
            get(
                monitor,
                "{.metadata.managedFields[*].manager} {.metadata.ownerReferences[0].kind}"))
        .isEqualTo("kserf-operator SerfCluster");

    fixture.api.kubectl(
        "patch",
        monitor,
        "-n",
        fixture.namespace,
        "--type=merge",
        "-p",
        "{\"spec\": {\"podMetricsEndpoints\": []}}");
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(get(monitor, "{.spec}")).contains("/metrics"));

    fixture.api.kubectl("delete", monitor, "-n", fixture.namespace);
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(get(monitor, "{.spec}")).contains("/metrics"));
    fixture.api.kubectl("delete", "crd/podmonitors.monitoring.coreos.com");

    // Without the CRD the operator still maintains all other objects.
    await()
        .atMost(SOON)
        .untilAsserted(
            () -> assertThat(get("service/fleet", "{.metadata.name}")).isEqualTo("fleet"));
    fixture.api.kubectl("delete", "service/fleet", "-n", fixture.namespace);
    await()
        .atMost(SOON)
        .untilAsserted(
            () -> assertThat(get("service/fleet", "{.metadata.name}")).isEqualTo("fleet"));
  }

  private String get(String object, String path) {
    return fixture.find(object, path);
  }
}
