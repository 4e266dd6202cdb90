package io.kserf.operator.cluster;

import static io.kserf.operator.agents.FakeAgent.alive;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.binaries.Patience;
import io.kserf.operator.fixtures.ClusterFixture;
import io.kserf.operator.fixtures.OperatorFixture;
import io.kserf.operator.kube.FakeNodes;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Changes by other clients to the objects of a SerfCluster, at a real API server. */
@Order(1)
@Tag("full")
class OwnedResourcesIT {
  private static final Duration SOON = Patience.DEADLINE;

  @RegisterExtension final OperatorFixture operatorFixture = new OperatorFixture();

  private ClusterFixture fixture;

  @BeforeEach
  void enter() {
    fixture = operatorFixture.clusterFixture();
  }

  /**
   * One case per line: an object, a user's patch, a JSONPath, and part of the value at that path
   * once the operator has reverted the patch.
   */
  private static final String EDITS =
      """
      daemonset/fleet-agent      | {"spec": {"template": {"spec": {"hostNetwork": false}}}} | {.spec.template.spec.hostNetwork} | true
      daemonset/fleet-agent      | {"spec": {"updateStrategy": {"type": "RollingUpdate"}}}  | {.spec.updateStrategy.type} | OnDelete
      configmap/fleet-config     | {"data": {"agent.json": "{}"}}                           | {.data.agent\\.json} | "profile" : "lan"
      secret/fleet-certificates  | {"data": {"ca.crt": null}}                               | {.data.ca\\.crt} | LS0tLS1CRUdJTi
      service/fleet              | {"spec": {"selector": {"app.kubernetes.io/instance": "x"}}} | {.spec.selector.app\\.kubernetes\\.io/instance} | fleet
      serviceaccount/fleet-agent | {"automountServiceAccountToken": true}                   | {.automountServiceAccountToken} | false
      serviceaccount/fleet-agent | {"metadata": {"labels": {"app.kubernetes.io/managed-by": null}}} | {.metadata.labels} | "app.kubernetes.io/managed-by":"kserf-operator"
      service/fleet              | {"metadata": {"ownerReferences": null}}                  | {.metadata.ownerReferences[0].kind} | SerfCluster
      """;

  @Test
  void editsAreReverted() {
    running();

    for (var line : EDITS.lines().toList()) {
      var edit = List.of(line.split(" +\\| +"));
      var object = edit.get(0);
      fixture.api.kubectl(
          "patch", object, "-n", fixture.namespace, "--type=merge", "-p", edit.get(1));

      await(line)
          .atMost(SOON)
          .untilAsserted(() -> assertThat(get(object, edit.get(2))).contains(edit.get(3)));
    }
  }

  /** Server-side apply alone would keep it. */
  @Test
  void aKeyThatAnotherClientAddsToASecretIsRemoved() {
    running();

    fixture.api.kubectl(
        "patch",
        "secret/fleet-rpc",
        "-n",
        fixture.namespace,
        "--type=merge",
        "-p",
        "{\"data\": {\"other\": \"bm9uZQ==\"}}");

    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(get("secret/fleet-rpc", "{.data.other}")).isEmpty());
    assertThat(get("secret/fleet-rpc", "{.data.ca\\.crt}")).isNotEmpty();
  }

  /** CertificatesIT deletes the Secrets with certificates. */
  @Test
  void deletedObjectsAreCreatedAgain() {
    running();

    deleteAndAwait("daemonset/fleet-agent");
    deleteAndAwait("configmap/fleet-config");
    deleteAndAwait("service/fleet");
    deleteAndAwait("serviceaccount/fleet-agent");
    // Secrets are not watched, so each round waits for a resync.
    deleteAndAwait("secret/fleet-client", "secret/fleet-reader");
  }

  private void deleteAndAwait(String... objects) {
    var uids = new HashMap<String, String>();
    for (var object : objects) {
      uids.put(object, get(object, "{.metadata.uid}"));
      fixture.api.kubectl("delete", object, "-n", fixture.namespace, "--wait=false");
    }
    for (var object : objects) {
      await(object)
          .atMost(SOON)
          .until(
              () -> get(object, "{.metadata.uid}"),
              uid -> !uid.isEmpty() && !uid.equals(uids.get(object)));
    }
  }

  @Test
  void allObjectsHaveTheRecommendedLabels() {
    running();

    for (var object :
        List.of(
            "daemonset/fleet-agent",
            "configmap/fleet-config",
            "secret/fleet-rpc",
            "secret/fleet-client",
            "secret/fleet-reader",
            "secret/fleet-certificates",
            "secret/fleet-keyring",
            "service/fleet",
            "serviceaccount/fleet-agent")) {
      assertThat(get(object, "{.metadata.labels}"))
          .contains(
              "\"app.kubernetes.io/name\":\"kserf-agent\"",
              "\"app.kubernetes.io/instance\":\"fleet\"",
              "\"app.kubernetes.io/component\":\"agent\"",
              "\"app.kubernetes.io/part-of\":\"kserf\"",
              "\"app.kubernetes.io/managed-by\":\"kserf-operator\"");
    }
  }

  @Test
  void aReaderSecretOfAnotherOwnerIsReportedAndDoesNotKeepAgentsFromStarting() {
    fixture.api.kubectl(
        "create",
        "secret",
        "generic",
        "fleet-reader",
        "-n",
        fixture.namespace,
        "--from-literal=a=b");
    fixture.fakeNodes.node("a");
    fixture.cluster("");

    fixture.awaitStatus(SOON, now -> "NameTaken".equals(now.reason()));

    await().atMost(SOON).until(() -> !get("daemonset/fleet-agent", "{.metadata.name}").isEmpty());
    assertThat(fixture.secret("fleet-reader").getData()).containsOnlyKeys("a");
  }

  @Test
  void objectsOfOthersAreNotChangedAndReportedUntilTheyAreDeleted() {
    fixture.fakeNodes.node("a");
    fixture.api.apply(
        """
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: fleet-config, namespace: %1$s}
        data: {mine: "yes"}
        ---
        apiVersion: v1
        kind: Service
        metadata: {name: fleet, namespace: %1$s}
        spec: {selector: {app: mine}, ports: [{port: 80}]}
        """
            .formatted(fixture.namespace));
    fixture.cluster("");

    var status =
        fixture.awaitStatus(
            SOON,
            now -> now.condition("Ready").filter(c -> c.reason().equals("NameTaken")).isPresent());

    assertThat(status.condition("Degraded").orElseThrow().message())
        .contains(
            "Service fleet does not belong to this SerfCluster",
            "ConfigMap fleet-config does not belong to this SerfCluster",
            "delete or rename it");
    assertThat(get("configmap/fleet-config", "{.data}{.metadata.ownerReferences}"))
        .isEqualTo("{\"mine\":\"yes\"}");
    assertThat(get("service/fleet", "{.spec.selector}{.metadata.ownerReferences}"))
        .isEqualTo("{\"app\":\"mine\"}");
    assertThat(get("daemonset/fleet-agent", "{.metadata.name}"))
        .as("agents without their configuration are not started")
        .isEmpty();

    fixture.api.kubectl(
        "delete", "configmap/fleet-config", "service/fleet", "-n", fixture.namespace);

    await()
        .atMost(SOON)
        .untilAsserted(
            () -> {
              assertThat(get("daemonset/fleet-agent", "{.metadata.name}")).isNotEmpty();
              assertThat(get("service/fleet", "{.spec.clusterIP}")).isEqualTo("None");
            });
    fixture.awaitStatus(
        SOON,
        now -> now.condition("Degraded").filter(c -> c.reason().equals("NameTaken")).isEmpty());
  }

  @Test
  void twoClustersOnOtherPortsLiveSideBySideOnTheSameNodes() {
    var node = fixture.fakeNodes.node("a");
    fixture.cluster("");
    fixture.api.apply(
        """
        apiVersion: kserf.io/v1alpha1
        kind: SerfCluster
        metadata: {name: beside, namespace: %s}
        spec:
          nodeSelector: %s
          ports: {gossip: 8946, rpc: 8373, http: 8746}
        """
            .formatted(fixture.namespace, fixture.fakeNodes.selector()));
    try (var beside = new FakeNodes(fixture.client, fixture.namespace, "beside")) {
      fixture.fakeNodes.agent(node).sees(alive(node));
      beside.agent(node).sees(alive(node), alive("vm"));

      fixture.awaitStatus(SOON, status -> ClusterFixture.has(status, 1, 0));
      await()
          .atMost(SOON)
          .untilAsserted(
              () ->
                  assertThat(
                          get(
                              "serfcluster/beside",
                              "{.status.memberCounts.alive} {.status.seeds}"
                                  + " {.status.conditions[?(@.type=='Ready')].status}"))
                      .isEqualTo("2 [\"127.0.0.1:8946\"] True"));
      assertThat(get("secret/beside-keyring", "{.data}"))
          .isNotEqualTo(get("secret/fleet-keyring", "{.data}"));
      assertThat(fixture.status().condition("Degraded").orElseThrow().isTrue()).isFalse();
    }
  }

  /** Creates a cluster, and waits for its objects. */
  private void running() {
    fixture.fakeNodes.node("a");
    fixture.cluster("");
    await()
        .atMost(SOON)
        .untilAsserted(
            () -> assertThat(get("daemonset/fleet-agent", "{.metadata.uid}")).isNotEmpty());
  }

  private String get(String object, String path) {
    return fixture.find(object, path);
  }

  @Test
  void aPodTemplateAddsToThePodsAndCannotChangeTheirSelector() {
    fixture.cluster(
        "agent: {podTemplate: {labels: {team: a, app.kubernetes.io/name: other}, annotations: {note: b}, volumes: [{mountPath: /c, secretName: c}]}}");
    var paths = "{.spec.template.metadata} {.spec.template.spec.volumes[-1].secret.secretName}";

    await()
        .untilAsserted(
            () ->
                assertThat(fixture.find("daemonset/fleet-agent", paths))
                    .contains("\"team\":\"a\"", "\"note\":\"b\"", "kserf.io/template")
                    .doesNotContain("other")
                    .endsWith(" c"));
  }
}
