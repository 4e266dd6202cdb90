package io.kserf.charts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.marcnuri.helm.Helm;
import com.marcnuri.helm.InstallCommand;
import com.marcnuri.helm.UpgradeCommand;
import io.kserf.binaries.FetchedBinary;
import io.kserf.binaries.LocalApiServer;
import io.kserf.binaries.ProcessResult;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows the lifecycle of a release on a real API server, with one test per stage. The namespace
 * kserf-system enforces the strictest Pod Security level, so SerfClusters use another namespace.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("full")
class ReleaseIT {
  private static final String HOME = "kserf-system";
  private static final String CHECK = "kserf-uninstall-check-see-its-log";
  private static final Duration SOON = Duration.ofMinutes(2);

  @TempDir private static Path folder;
  private static LocalApiServer cluster;

  @BeforeAll
  static void aClusterWithARestrictedNamespace() {
    cluster = new LocalApiServer(folder);
    cluster.kubectl("create", "namespace", HOME);
    cluster.kubectl("create", "namespace", "clusters");
    cluster.kubectl("label", "namespace", HOME, "pod-security.kubernetes.io/enforce=restricted");
  }

  @AfterAll
  static void close() {
    if (cluster != null) {
      cluster.close();
    }
  }

  @Test
  @Order(1)
  void aFirstSerfClusterWhereAgentsCannotRunIsRefusedBeforeAnythingIsInstalled() {
    assertThatThrownBy(() -> install().set("cluster.create", true).call())
        .hasMessageContaining("namespace kserf-system enforces Pod Security level restricted")
        .hasMessageContaining("kubectl label namespace kserf-system");

    assertThat(cluster.kubectl("get", "crds", "-o", "name")).doesNotContain("kserf.io");
  }

  @Test
  @Order(2)
  void itIsInstalledWithAFirstSerfClusterThoughTheKindComesWithIt() {
    var release =
        install()
            .set("cluster.create", true)
            .set("cluster.namespace", "clusters")
            .set("cluster.spec.tags.role", "node")
            .set("networkPolicy.enabled", true)
            .set("healing.policy.sample", "serfhealingpolicy")
            .set("healing.policy.spec.recovery.stableFor", "2m")
            .call();

    assertThat(release.getStatus()).isEqualTo("deployed");
    assertThat(cluster.kubectl("get", "deployment", "--namespace", HOME, "-o", "name"))
        .contains("kserf-operator");
    assertThat(
            cluster.kubectl(
                "get", "serfcluster", "fleet", "--namespace=clusters", "-o=jsonpath={.spec.tags}"))
        .isEqualTo("{\"role\":\"node\"}");
    assertThat(
            cluster.kubectl(
                "get",
                "serfhealingpolicy/heal",
                "-o=jsonpath={.spec.clusterRef.namespace} {.spec.recovery.stableFor} {.spec.mode} {.spec.steps[1].timeout}"))
        .isEqualTo("clusters 2m Observe 5s");
  }

  @Test
  @Order(3)
  void theOperatorsPodsMayRunInARestrictedNamespace() {
    var template =
        Rendered.with(Map.of())
            .get("Deployment kserf-system/kserf-operator")
            .at("/spec/template")
            .<ObjectNode>deepCopy();
    template.put("apiVersion", "v1").put("kind", "Pod");
    ((ObjectNode) template.path("metadata")).put("name", "operator").put("namespace", HOME);

    var accepted = create(template);
    assertThat(accepted.exit()).as(accepted.text()).isZero();

    // This verifies that the level is enforced at all.
    ((ObjectNode) template.path("spec"))
        .set("hostNetwork", JsonNodeFactory.instance.booleanNode(true));
    assertThat(create(template).text()).contains("violates PodSecurity");
  }

  @Test
  @Order(4)
  void aSecondOperatorForTheSameNamespacesIsRefused() {
    assertThatThrownBy(
            () ->
                install()
                    .withNamespace("clusters")
                    .set("crds.install", false)
                    .set("watchNamespaces[0]", "clusters")
                    .call())
        .hasMessageContaining("the operator in namespace kserf-system watches all namespaces");
  }

  @Test
  @Order(5)
  void anUpgradeBringsDefinitionsUpToDateAndLeavesTheSerfClusterAlone() {
    var before = uid();
    cluster.kubectl(
        "patch",
        "crd",
        "serfclusters.kserf.io",
        "--type=json",
        "--patch=[{\"op\": \"remove\", \"path\": \"/spec/names/shortNames\"}]");

    upgrade().set("cluster.create", true).set("cluster.namespace", "clusters").call();

    assertThat(
            cluster.kubectl(
                "get", "crd", "serfclusters.kserf.io", "-o", "jsonpath={.spec.names.shortNames}"))
        .contains("serf");
    assertThat(uid()).isEqualTo(before);
    assertThatThrownBy(
            () ->
                upgrade()
                    .set("cluster.namespace", "clusters")
                    .set("healing.enabled", true)
                    .set("healing.policy.sample", "failover")
                    .call())
        .hasMessageContaining("SerfHealingPolicy heal would stay in effect");

    cluster.kubectl("delete", "serfhealingpolicy/heal");
    upgrade()
        .set("cluster.namespace", "clusters")
        .set("healing.enabled", true)
        .set("healing.policy.sample", "failover")
        .call();
    assertThat(
            cluster.kubectl(
                "get",
                "serfhealingpolicy/failover",
                "-o=jsonpath={.spec.traffic.resetConnections.enabled} {.spec.steps[2].fence.methods[0].redfish.secretRef.name}"))
        .isEqualTo("true bmc-$(KSERF_NODE)");
  }

  @Test
  @Order(6)
  void aFailedUninstallCheckKeepsTheReleaseWhichARollbackMakesUpgradable() {
    assertThat(uninstallWithCheck("Failed"))
        .failsWithin(SOON)
        .withThrowableThat()
        .withMessageContaining(CHECK);

    assertThat(cluster.kubectl("get", "deployment", "--namespace", HOME, "-o", "name"))
        .contains("kserf-operator");
    assertThatThrownBy(() -> upgrade().call()).hasMessageContaining("has no deployed releases");
    assertThat(helm4("rollback", "kserf", "2")).succeedsWithin(SOON);
    upgrade().call();
  }

  @Test
  @Order(7)
  void whatIsUninstalledLeavesDefinitionsAndClustersAndCanComeBack() {
    var before = uid();

    assertThat(uninstallWithCheck("Complete")).succeedsWithin(SOON);

    assertThat(cluster.kubectl("get", "jobs", "--namespace", HOME)).doesNotContain(CHECK);
    assertThat(cluster.kubectl("get", "clusterroles,clusterrolebindings", "-o", "name"))
        .doesNotContain("kserf");
    assertThat(uid()).isEqualTo(before);

    assertThat(install().set("cluster.create", true).set("cluster.namespace", "clusters").call())
        .satisfies(release -> assertThat(release.getStatus()).isEqualTo("deployed"));
    assertThat(uid()).isEqualTo(before);
  }

  @Test
  @Order(8)
  void theOperatorOfATeamCannotDirectHealingOrReachOtherNamespaces() {
    upgrade().set("watchNamespaces[0]", HOME).set("reload.enabled", true).call();
    var operator = "--as=system:serviceaccount:kserf-system:kserf-operator";
    for (var namespace : List.of(HOME, "clusters")) {
      var policy =
          """
    apiVersion: kserf.io/v1alpha1
    kind: SerfHealingPolicy
    metadata: {name: %1$s}
    spec: {clusterRef: {namespace: %1$s, name: fleet}}
    """;
      assertThat(cluster.run(policy.formatted(namespace), "create", "-f", "-").exit()).isZero();
    }
    Function<String, String> writeStatus =
        policy ->
            cluster
                .run(
                    "",
                    "patch",
                    "serfhealingpolicy",
                    policy,
                    "--subresource=status",
                    "--type=merge",
                    "-p",
                    "status: {observedGeneration: 1}",
                    operator)
                .text();
    // kubectl reads a subresource before it patches it.
    cluster.kubectl(
        "create", "clusterrole", "read", "--verb=get", "--resource=serfhealingpolicies/status");
    cluster.kubectl(
        "create",
        "clusterrolebinding",
        "read",
        "--clusterrole=read",
        "--serviceaccount=kserf-system:kserf-operator");

    await()
        .atMost(SOON)
        .untilAsserted(
            () ->
                assertThat(writeStatus.apply("clusters"))
                    .contains("only for the SerfClusters that it manages"));
    assertThat(writeStatus.apply(HOME)).contains("patched");
    assertThat(
            List.of(
                "create serfhealings",
                "patch serfhealings",
                "patch serfhealings --subresource=status",
                "patch pods -n clusters",
                "patch pods -n " + HOME))
        .filteredOn(
            request ->
                cluster.run("", "auth can-i %s %s".formatted(operator, request).split(" ")).exit()
                    == 0)
        .containsExactly("patch pods -n " + HOME);
  }

  /** No Job controller runs here, so this method reports the result of the pre-delete hook. */
  private static CompletableFuture<String> uninstallWithCheck(String result) {
    var previous = uidOfCheck();
    var uninstall = helm4("uninstall", "kserf");
    await("Helm creates the Job")
        .atMost(SOON)
        .until(ReleaseIT::uidOfCheck, uid -> !uid.isEmpty() && !uid.equals(previous));
    boolean hasFailed = "Failed".equals(result);
    var status =
        """
        status:
          startTime: &now "2026-01-01T00:00:00Z"
          conditions: [{type: %s, status: "True"}, {type: %s, status: "True"}]
          %s
        """
            .formatted(
                hasFailed ? "FailureTarget" : "SuccessCriteriaMet",
                result,
                hasFailed ? "failed: 1" : "completionTime: *now");
    cluster.kubectl(
        "patch", "job", CHECK, "-n", HOME, "--subresource=status", "--type=merge", "-p", status);
    return uninstall;
  }

  private static String uidOfCheck() {
    return cluster.kubectl(
        "get", "job", CHECK, "-n", HOME, "--ignore-not-found", "-o=jsonpath={.metadata.uid}");
  }

  /** Runs the Helm command in the background. */
  private static CompletableFuture<String> helm4(String... args) {
    var command = new ArrayList<>(List.of(FetchedBinary.HELM.orSkip().toString()));
    command.addAll(List.of(args));
    command.addAll(List.of("--namespace=" + HOME, "--kubeconfig=" + cluster.kubeconfig()));
    return CompletableFuture.supplyAsync(
        () -> {
          var result = ProcessResult.run(new ProcessBuilder(command));
          assertThat(result.exit()).as(result.text()).isZero();
          return result.text();
        },
        Thread::startVirtualThread);
  }

  private static ProcessResult create(ObjectNode pod) {
    return cluster.run(pod.toString(), "create", "--dry-run=server", "-f", "-");
  }

  private static String uid() {
    return cluster.kubectl(
        "get", "serfcluster", "fleet", "--namespace", "clusters", "-o", "jsonpath={.metadata.uid}");
  }

  private static InstallCommand install() {
    return new Helm(Rendered.CHART)
        .install()
        .withName("kserf")
        .withNamespace(HOME)
        .withKubeConfig(cluster.kubeconfig());
  }

  private static UpgradeCommand upgrade() {
    return new Helm(Rendered.CHART)
        .upgrade()
        .withName("kserf")
        .withNamespace(HOME)
        .withKubeConfig(cluster.kubeconfig());
  }
}
