package io.kserf.operator.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.DaemonSetBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.kserf.api.v1alpha1.common.NamespacedClusterRef;
import io.kserf.binaries.Patience;
import io.kserf.operator.cluster.privileged.PrivilegedPods;
import io.kserf.operator.common.leadership.Leadership;
import io.kserf.operator.common.resources.ProblemException;
import io.kserf.operator.fixtures.ClusterFixture;
import io.kserf.operator.fixtures.RunningOperator;
import io.kserf.operator.kube.ApiServer;
import io.kserf.rpc.tls.TlsClient;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Resets and the reloader share a DaemonSet. Each test binds the optional roles in its own
 * namespace.
 */
@Tag("full")
class PrivilegedPodsIT {
  private static final String RESETS = "reset-connections";
  private static final String RELOADER = "reloader";
  private static final String ENABLED = "reloader: {enabled: true, signals: true}";
  private static final DaemonSet AGENTS =
      new DaemonSetBuilder()
          .withNewSpec()
          .withNewTemplate()
          .withNewSpec()
          .addNewContainer()
          .withImage("kserf")
          .endContainer()
          .endSpec()
          .endTemplate()
          .endSpec()
          .build();

  private static ApiServer api;
  private static KubernetesClient operator;

  private PrivilegedPods pods = new PrivilegedPods(Leadership.SOLE, Clock.systemUTC());
  private ClusterFixture fixture;

  @BeforeAll
  static void start() {
    api = ApiServer.start();
    api.kubectl("delete", "clusterrolebinding", "kserf-healing", "kserf-reload");
    operator = api.newOperatorClient();
    var forbidden =
        operator.resource(
            "apiVersion: v1\nkind: Secret\nmetadata: {name: x, namespace: default}\ntype: other");
    await()
        .atMost(Patience.DEADLINE)
        .untilAsserted(
            () ->
                assertThatThrownBy(() -> forbidden.dryRun().create())
                    .hasMessageContaining("kserf-operator-writes"));
  }

  @AfterEach
  void stopThePods() {
    pods.stop();
  }

  @AfterAll
  static void stop() {
    if (api != null) {
      operator.close();
      api.close();
    }
  }

  @Test
  void theDaemonSetHasTheFeaturesThatAreOn() {
    namespace("features", "kserf-healing", "kserf-reload");
    update(ENABLED);
    awaitContainers(RELOADER);
    var client = awaitClient();
    wantResets(true);
    awaitContainers(RESETS, RELOADER);
    wantResets(false);
    awaitContainers(RELOADER);
    assertThat(awaitClient()).isSameAs(client);

    wantResets(true);
    awaitContainers(RESETS, RELOADER);
    update("");
    awaitContainers(RESETS);
    assertThat(daemonSet().getSpec().getTemplate().getSpec().getHostPID()).isNull();
    assertThatThrownBy(() -> pods.reloaderClient(fixture.cluster()))
        .hasMessageContaining("spec.reloader.enabled");
    wantResets(false);
    awaitContainers();
  }

  @Test
  void aNewLeaderKeepsResetsUntilItKnowsThePolicies() {
    runBoth("leader");
    var generation = daemonSet().getMetadata().getGeneration();
    pods.stop();

    pods = new PrivilegedPods(Leadership.SOLE, Clock.systemUTC());
    update(ENABLED);
    awaitClient();

    assertThat(daemonSet().getMetadata().getGeneration()).isEqualTo(generation);
  }

  @Test
  void aSuspendedClusterKeepsItsReloaderButStopsResetsThatNoPolicyWants() {
    runBoth("suspended");
    update("suspend: true");
    wantResets(false);
    awaitContainers(RELOADER);
  }

  @Test
  void resetsRunWhileTheReloaderIsRefused() {
    namespace("no-reload", "kserf-healing");
    update("reloader: {enabled: true}");
    wantResets(true);

    awaitContainers(RESETS);
    await().until(() -> pods.reloaderRefusal(fixture.cluster()).isPresent());
    assertThatThrownBy(() -> pods.reloaderClient(fixture.cluster()))
        .hasMessageContaining("deploy/reload");
    assertThat(pods.resets(ref()).orElseThrow().failure()).isEmpty();
  }

  @Test
  void theReloaderRunsWhileResetsAreRefused() {
    namespace("no-healing", "kserf-reload");
    update("");
    wantResets(true);
    await()
        .atMost(Patience.DEADLINE)
        .until(() -> pods.resets(ref()).orElseThrow().failure().isPresent());
    update(ENABLED);

    awaitClient();
    awaitContainers(RELOADER);
  }

  @Test
  void theSerfClusterReportsARefusalUntilTheRoleIsInstalled() {
    namespace("reported");
    try (var _ = RunningOperator.start(api::newOperatorClient, fixture.namespace)) {
      fixture.cluster(ENABLED);
      fixture.awaitStatus(
          Patience.DEADLINE, status -> status.toString().contains("ReloaderRefused"));

      bind("kserf-reload");
      awaitContainers(RELOADER);
      fixture.awaitStatus(
          Patience.DEADLINE, status -> !status.toString().contains("ReloaderRefused"));

      fixture.cluster("ports: {reloader: 9750}");
      awaitContainers();
      assertThat(operator.apps().daemonSets().inNamespace(fixture.namespace).list().getItems())
          .as("the agents' DaemonSet has never changed")
          .map(set -> set.getMetadata().getGeneration())
          .containsExactly(1L);
    }
  }

  private void runBoth(String namespace) {
    namespace(namespace, "kserf-healing", "kserf-reload");
    update(ENABLED);
    wantResets(true);
    awaitContainers(RESETS, RELOADER);
  }

  private void namespace(String name, String... roles) {
    fixture = new ClusterFixture(api, name);
    for (var role : roles) {
      bind(role);
    }
  }

  private void bind(String role) {
    api.kubectl(
        "create",
        "rolebinding",
        role,
        "--namespace=" + fixture.namespace,
        "--clusterrole=" + role,
        "--serviceaccount=kserf-system:kserf-operator");
  }

  private void update(String spec) {
    fixture.cluster(spec);
    pods.update(fixture.cluster(), Optional.of(AGENTS), operator);
  }

  private NamespacedClusterRef ref() {
    return new NamespacedClusterRef(fixture.namespace, "fleet");
  }

  private void wantResets(boolean isWanted) {
    pods.setResetsWanted(ref(), isWanted, () -> {});
  }

  private TlsClient awaitClient() {
    return await()
        .atMost(Patience.DEADLINE)
        .ignoreException(ProblemException.class)
        .until(() -> pods.reloaderClient(fixture.cluster()), Objects::nonNull);
  }

  private DaemonSet daemonSet() {
    return operator
        .apps()
        .daemonSets()
        .inNamespace(fixture.namespace)
        .withName("fleet-privileged")
        .get();
  }

  private List<Container> containers() {
    var set = daemonSet();
    return set == null ? List.of() : set.getSpec().getTemplate().getSpec().getContainers();
  }

  private void awaitContainers(String... names) {
    await()
        .atMost(Patience.DEADLINE)
        .untilAsserted(
            () -> assertThat(containers()).map(Container::getName).containsExactly(names));
  }
}
