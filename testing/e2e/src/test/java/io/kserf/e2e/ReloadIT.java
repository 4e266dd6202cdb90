package io.kserf.e2e;

import static io.kserf.e2e.Reloads.assertReloads;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.kserf.binaries.Repository;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Real servers follow their ConfigMaps and Secrets: see docs/guides/reload-configuration.md. */
@ExtendWith(OnCluster.class)
@Order(12)
final class ReloadIT {
  /** How long a test watches for a reload that must not happen. The benchmark watches longer. */
  private static final Duration QUIET = Duration.ofSeconds(4);

  private final Fleet fleet;
  @RegisterExtension @AutoClose private final Reloads reloads;

  ReloadIT(Fleet fleet) {
    this.fleet = fleet;
    reloads = new Reloads(fleet);
  }

  @BeforeAll
  static void deletePolicies(Fleet fleet) {
    fleet.cluster.registry(); // This skips the tests where the servers' images cannot be pushed.
    fleet.kubectl("delete", "serfhealingpolicies,serfhealings", "--all");
  }

  @BeforeEach
  void enableReloader() {
    Reloads.enableReloader(fleet);
  }

  @AfterAll
  static void disableReloader(Fleet fleet) {
    fleet.patch("serfcluster/fleet", "spec: {reloader: null}");
    await("the operator deletes the privileged pods")
        .atMost(Duration.ofMinutes(2))
        .until(() -> fleet.pods(Reloads.PRIVILEGED).isEmpty());
  }

  @Test
  @Order(1)
  void fiveServersReloadOnceForAChangeAndNotForAStartOrALabel() {
    var servers = reloads.startAll(Server.values());
    Reloads.changeLabels(servers, "before");
    assertReloads(servers, 0, QUIET);

    for (var pods : servers) {
      pods.change("v1");
    }
    for (var pods : servers) {
      pods.awaitServed("v1");
      pods.awaitSummary();
    }
    Reloads.changeLabels(servers, "after");
    assertReloads(servers, 1, QUIET);
  }

  @Test
  @Order(2)
  void aPodThatStartsAfterAChangeIsLeftAlone() {
    var nginx = reloads.start(Server.NGINX);
    nginx.change("v1");
    nginx.awaitServed("v1");
    nginx.awaitReason("Reloaded", "UpToDate");

    nginx.kubectl("scale", "deployment/nginx", "--replicas=4");
    nginx.awaitPods();
    nginx.awaitSummary();

    nginx.awaitServed("v1");
    assertReloadsOfPods(nginx, 1, 1, 1, 0);
    assertThat(nginx.status("reload.pods[*].state").split(" "))
        .containsExactlyInAnyOrder("Signalled", "Signalled", "Signalled", "StartedWithFiles");
  }

  @Test
  @Order(3)
  void nginxAndHaproxyServeARenewedCertificate() {
    var servers = reloads.startAll(Server.NGINX, Server.HAPROXY);

    servers.forEach(ServerPods::renewCertificate);

    servers.forEach(pods -> pods.awaitServedWithCertificate("v0", 8443));
    assertReloads(servers, 1, QUIET);
  }

  @Test
  @Order(4)
  void aRequestUsesTlsAndAHeaderFromASecret() {
    var manifest = Repository.read(Repository.path("testing/e2e/servers/alertmanager-https.yaml"));
    var alertmanager = reloads.start(Server.ALERTMANAGER, manifest);

    alertmanager.change("v1");

    alertmanager.awaitServedWithCertificate("v1", Server.ALERTMANAGER.port);
    alertmanager.awaitSummary();
    assertThat(alertmanager.reloads()).containsOnly(1);
  }

  @Test
  @Order(5)
  void aRefusedFileStopsAtTheFirstPodAndItsCorrectionReachesAll() {
    var prometheus = reloads.start(Server.PROMETHEUS);

    prometheus.change("[invalid");
    prometheus.awaitReason("Reloaded", "FirstPodFailed");
    assertReloadsOfPods(prometheus, 1, 0, 0);
    assertThat(prometheus.status("reload.pods[?(@.state=='Failed')].message"))
        .contains("failed to reload config");

    prometheus.change("v1");
    prometheus.awaitServed("v1");
    prometheus.awaitSummary();
    assertThat(prometheus.reloads()).containsExactlyInAnyOrder(2, 1, 1);
  }

  @Test
  @Order(6)
  void aFileThatFailsTheReadinessProbeStopsAtTheFirstPodAndItsCorrectionReachesAll() {
    var nginx = reloads.start(Server.NGINX);

    nginx.apply(nginx.configMap("unready").replace("return 204", "return 503"));
    nginx.awaitReason("Reloaded", "FirstPodFailed");
    nginx
        .await("a pod is unready")
        .until(() -> !nginx.pods().stream().allMatch(Readiness::isPodReady));
    assertThat(nginx.pods()).map(nginx::served).containsExactlyInAnyOrder("unready", "v0", "v0");
    assertThat(nginx.pods())
        .filteredOn(pod -> !Readiness.isPodReady(pod))
        .map(pod -> pod.getMetadata().getName())
        .containsExactly(nginx.status("reload.pods[?(@.state=='Failed')].name"));

    nginx.change("v1");
    nginx.awaitServed("v1");
    nginx.awaitPods();
    nginx.awaitSummary();
    assertThat(nginx.reloads()).containsExactlyInAnyOrder(2, 1, 1);
  }

  @Test
  @Order(7)
  void aProjectedVolumeCausesAReloadOnlyForItsConfigMapAndItsSecret() {
    var projected =
        "projected: {sources: [{configMap: {name: nginx}}, {secret: {name: nginx-tls}},"
            + " {serviceAccountToken: {path: token}},"
            + " {downwardAPI: {items: [{path: annotations, fieldRef: {fieldPath: metadata.annotations}}]}}]}";
    var manifest =
        Server.NGINX
            .manifest()
            .replace("configMap: {name: nginx}", projected)
            .replaceAll(" *- \\{name: tls,.*\n", "")
            .replace("/tls/", "/config/");
    var nginx = reloads.start(Server.NGINX, manifest);

    nginx.kubectl("annotate", "pods", "--all", "test=annotated");
    for (var pod : nginx.pods()) {
      nginx
          .await("the volume has the annotation")
          .until(() -> nginx.read(pod, "annotations").contains("annotated"));
    }
    assertReloadsOfPods(nginx, 0, 0, 0);

    nginx.change("v1");
    nginx.awaitServed("v1");
    awaitUnchangedPods(nginx);
    assertThat(nginx.reloads()).containsOnly(1);

    nginx.renewCertificate();
    nginx.awaitServedWithCertificate("v1", 8443);
    awaitUnchangedPods(nginx);
    assertThat(nginx.reloads()).containsOnly(2);
  }

  @Test
  @Order(8)
  void fiftyChangesWithAnInvalidFileAndAPausedKubeletFailNoRequest() {
    reloads.changeNginxFiftyTimesUnderRequests();
  }

  @Test
  @Order(9)
  void aChangeThatArrivesWithoutOperatorsAndReloadersIsNotLost() {
    var nginx = reloads.start(Server.NGINX);
    var operator = "deployment/" + Fleet.OPERATOR;
    var replicas = fleet.kubectl("get", operator, "--output=jsonpath={.spec.replicas}");
    try {
      fleet.kubectl("scale", operator, "--replicas=0");
      nginx.await("no operator runs").until(() -> fleet.operators().isEmpty());
      fleet.kubectl("delete", "daemonset/fleet-privileged");
      nginx.await("no reloader runs").until(() -> fleet.pods(Reloads.PRIVILEGED).isEmpty());

      nginx.change("v1");
      Reloads.changeLabels(List.of(nginx), "hurry");
      nginx
          .await("the files have arrived")
          .until(() -> nginx.pods().stream().map(nginx::mounted).allMatch("v1"::equals));
      assertThat(nginx.reloads()).containsOnly(0);
    } finally {
      fleet.kubectl("scale", operator, "--replicas=" + replicas);
      fleet.kubectl("rollout", "status", operator, "--timeout=3m");
    }

    nginx.awaitServed("v1");
    assertReloadsOfPods(nginx, 1, 1, 1);
  }

  @Test
  @Order(10)
  void connectionResetsAndTheReloaderShareOnePod() {
    var nginx = reloads.start(Server.NGINX);
    var policy = "serfhealingpolicy/" + fleet.apply("reset-connections.yaml");
    try {
      fleet.patch(policy, "spec: {mode: Enforce}");
      Reloads.awaitPrivilegedPods(fleet, pod -> pod.getSpec().getContainers().size() == 2);
      assertThat(fleet.pods(Reloads.PRIVILEGED).getFirst().getSpec().getContainers())
          .map(Container::getName)
          .containsExactlyInAnyOrder("reset-connections", "reloader");
      fleet.kubectl("wait", "--for=condition=ConnectionResetReady", "--timeout=1m", policy);

      nginx.change("v1");

      nginx.awaitServed("v1");
      assertThat(nginx.reloads()).containsOnly(1);
    } finally {
      fleet.kubectl("delete", policy);
    }
  }

  @Test
  @Order(11)
  void aWrongKubeletDirectoryIsReported() {
    fleet.patch("serfcluster/fleet", "spec: {reloader: {kubeletDirectory: /var/lib/k0s/kubelet}}");

    var nginx = reloads.create(Server.NGINX, Server.NGINX.manifest());

    nginx.awaitPods();
    nginx.awaitReason("Ready", "KubeletDirectoryNotFound");
  }

  private static void assertReloadsOfPods(ServerPods pods, Integer... counts) {
    pods.await("the number of reloads")
        .during(QUIET)
        .atMost(QUIET.multipliedBy(5))
        .untilAsserted(() -> assertThat(pods.reloads()).containsExactlyInAnyOrder(counts));
  }

  /** Fails if annotations and volumes keep changing each other. */
  private static void awaitUnchangedPods(ServerPods pods) {
    var seen = new HashSet<String>();
    var versions = "--output=jsonpath={.items[*].metadata.resourceVersion}";
    pods.await("the pods no longer change")
        .during(QUIET)
        .until(() -> !seen.add(pods.kubectl("get", "pods", versions)));
  }
}
