package io.kserf.operator.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kserf.binaries.Repository;
import io.kserf.operator.api.Manifests.Accepted;
import io.kserf.operator.api.Manifests.Refused;
import io.kserf.operator.fixtures.Rules;
import io.kserf.operator.kube.ApiServer;
import io.kserf.operator.kube.SharedApiServer;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Manifests at a real API server: default values, messages for rejected ones, and the columns of
 * kubectl get.
 */
@ExtendWith(SharedApiServer.class)
@Execution(ExecutionMode.SAME_THREAD)
@Tag("full")
class AdmissionIT {
  private static final Map<Refused, String> REFUSALS = new HashMap<>();
  private static final Map<Accepted, String> OUTCOMES = new HashMap<>();

  private static ApiServer api;

  @BeforeAll
  static void start(ApiServer server) {
    api = server;
    api.kubectl("create", "namespace", "admission");
  }

  @AfterAll
  static void tidyUp() {
    api.kubectl("delete", "kserf", "--all", "-n", "admission");
    api.kubectl("delete", "shp", "columns", "--ignore-not-found");
    api.kubectl("delete", "serfhealing,serffence", "running", "--ignore-not-found", "--wait=false");
  }

  @Test
  void aClusterWithoutASpecGetsEveryDefault() {
    assertThat(api.accepted(cluster("{}")))
        .contains("gossip: 9747", "rpc: 7373", "http: 9746")
        .contains("profile: LAN", "mode: Managed", "count: 5", "suspend: false")
        .contains("kubernetes.io/os: linux", "operator: Exists")
        .contains("priorityClassName: system-node-critical", "memory: 256Mi", "logLevel: Info");
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("io.kserf.operator.api.Manifests#refused")
  void aMalformedManifestIsRejectedWithAdvice(Refused refused) {
    assertThat(refusal(refused)).contains(refused.advice()).doesNotContain("goroutine");
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("io.kserf.operator.api.Manifests#accepted")
  void aSupportedManifestIsAccepted(Accepted accepted) {
    assertThat(outcome(accepted)).contains("kind: " + accepted.kind());
  }

  /** A rule that is tested only one way might reject everything, or nothing. */
  @Test
  void everyRuleOfTheCrdsRejectsAManifestAndAcceptsAnother() {
    // The fields in both lists of steps are generated from one class.
    var rules =
        Rules.ofTheManifests().stream()
            .filter(rule -> !rule.path().startsWith("spec.grayFailures.steps[]."))
            .toList();
    assertThat(rules).hasSizeGreaterThan(30);

    assertThat(rules)
        .filteredOn(
            rule ->
                Manifests.refused()
                    .filter(refused -> refused.kind().equals(rule.kind()))
                    .noneMatch(refused -> rule.isReportedIn(refusal(refused))))
        .as("rules that refuse no manifest of Manifests")
        .isEmpty();
    assertThat(rules)
        .filteredOn(
            rule ->
                Manifests.accepted()
                    .filter(accepted -> accepted.kind().equals(rule.kind()))
                    .noneMatch(accepted -> rule.concerns(outcome(accepted))))
        .as("rules that no manifest of Manifests obeys")
        .isEmpty();
  }

  private static String refusal(Refused refused) {
    return REFUSALS.computeIfAbsent(
        refused,
        manifest -> {
          if (manifest.before().isEmpty()) {
            return api.refusal(manifest.manifest());
          }
          api.apply(manifest.before().get());
          return api.refusalOfChange(manifest.manifest());
        });
  }

  private static String outcome(Accepted accepted) {
    return OUTCOMES.computeIfAbsent(accepted, manifest -> api.accepted(manifest.manifest()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"fence", "deleteMachine"})
  void aStepForADegradedNodeIsRejectedIfItsActionIsPruned(String action) {
    var spec =
        "{clusterRef: {name: f, namespace: ns}, grayFailures: {steps: [{after: 1m, %s: {}}]}}";
    var policy = manifest("SerfHealingPolicy", "pruned", spec.formatted(action));

    assertThatThrownBy(() -> api.apply(policy, "--validate=false", "--dry-run=server"))
        .hasMessageContaining("grayFailures.steps cannot have fence or deleteMachine");
  }

  @Test
  void nameAndPayloadOfAGossipedEventHave512Bytes() {
    assertThat(api.accepted(event(payload("x".repeat(506))))).contains("coalesce: false");
    assertThat(api.refusal(event(payload("x".repeat(507)))))
        .contains(
            "name and payload may have 512 bytes together", "16384 bytes: shorten the payload");
    // Two bytes each.
    assertThat(api.refusal(event(payload("ä".repeat(254))))).contains("512 bytes together");
  }

  @ParameterizedTest
  @ValueSource(strings = {"SerfEvent", "SerfQuery"})
  void thePayloadOfAMessageForPodsHas16KiB(String kind) {
    var message =
        manifest(
            kind,
            "large",
            "{clusterRef: {name: f, namespace: ns}, name: x, memberSelector: {names: [a]}, PAYLOAD}");
    var text = "payload: " + "x".repeat(16_383);
    var base64 = "payloadBase64: " + "AAAA".repeat(16_383 / 3);

    for (var payload : List.of(text + "x", base64 + "AA==")) {
      assertThat(api.accepted(message.replace("PAYLOAD", payload))).contains("kind: " + kind);
    }
    for (var payload : List.of(text + "xx", text + "ä", base64 + "AAA=")) {
      assertThat(api.refusal(message.replace("PAYLOAD", payload)))
          .contains("bytes together", "a payload of 16384 bytes");
    }
  }

  @Test
  void aBase64PayloadCountsByItsBytes() {
    var bytes506 = "A".repeat(672) + "AAA=";
    var bytes507 = "A".repeat(676);
    var spec = "{clusterRef: {name: f}, name: deploy, payloadBase64: %s}";

    assertThat(api.accepted(event(spec.formatted(bytes506)))).contains("payloadBase64");
    assertThat(api.refusal(event(spec.formatted(bytes507)))).contains("512 bytes together");
  }

  @Test
  void kubectlGetShowsTheMostUsefulColumns() {
    api.apply(cluster("{}").replace("name: fleet", "name: columns"));
    api.apply(event("{clusterRef: {name: f}, name: deploy}").replace("name: e,", "name: columns,"));
    api.apply(manifest("SerfQuery", "columns", "{clusterRef: {name: f}, name: load}"));
    api.apply(
        manifest(
            "SerfService", "columns", "{clusterRef: {name: f}, ports: [{name: a, port: 80}]}"));
    api.apply(
        """
        apiVersion: kserf.io/v1alpha1
        kind: SerfMemberSlice
        metadata: {name: columns, namespace: admission}
        members: [{name: a, address: '10.0.0.1:7946', status: Alive}]
        """);

    api.apply(
        manifest(
            "SerfHealingPolicy",
            "columns",
            "{clusterRef: {name: f, namespace: ns}, steps: [{cordon: {}}]}"));
    assertThat(header("shp"))
        .containsExactly(
            "NAME", "CLUSTER", "MODE", "READY", "ALLOWED", "UNHEALTHY", "HEALING", "REASON", "AGE");
    assertThat(header("serfclusters"))
        .containsExactly("NAME", "READY", "ALIVE", "FAILED", "REASON", "UPDATED", "AGE");
    assertThat(header("serf", "-o", "wide"))
        .containsExactly(
            "NAME", "READY", "ALIVE", "FAILED", "REASON", "UPDATED", "AGE", "LEFT", "KEY", "SEEDS");
    assertThat(header("sev", "-o", "wide"))
        .endsWith("AGE", "PHASE", "SENT", "BY", "LAMPORT", "TIME", "ATTEMPTS");
    assertThat(header("sq", "-o", "wide"))
        .endsWith("AGE", "PHASE", "EXPECTED", "ACKNOWLEDGED", "SENT", "BY", "ATTEMPTS");
    assertThat(header("ssvc", "-o", "wide")).endsWith("AGE", "LEAVING", "UNUSABLE");
    assertThat(header("sev"))
        .containsExactly("NAME", "CLUSTER", "EVENT", "READY", "REASON", "ACCEPTED", "AGE");
    assertThat(header("sq"))
        .containsExactly("NAME", "CLUSTER", "QUERY", "READY", "REASON", "PODS", "MEMBERS", "AGE");
    assertThat(header("ssvc"))
        .containsExactly("NAME", "CLUSTER", "SERVICE", "READY", "ENDPOINTS", "REASON", "AGE");
    assertThat(header("sms")).containsExactly("NAME", "CLUSTER", "FIRST", "MEMBER", "AGE");
    assertThat(api.kubectl("get", "kserf", "-n", "admission")).contains("columns");
  }

  @Test
  void appliersOfDifferentPortsDoNotTakeThemFromEachOther() {
    apply("one", service("ports: [{name: http, port: 80}]"));
    apply("two", service("ports: [{name: https, port: 443}]"));
    assertThat(ports()).isEqualTo("http=80 https=443 ");

    apply("one", service("ports: [{name: http, port: 8080}]"));
    assertThat(ports()).isEqualTo("http=8080 https=443 ");

    apply("one", service("memberSelector: {}"));
    assertThat(ports()).isEqualTo("https=443 ");
  }

  @Test
  void appliersOfDifferentNamesAndSeedsDoNotTakeThemFromEachOther() {
    apply("one", service("ports: [{name: http, port: 80}], memberSelector: {names: [a, b]}"));
    apply("two", service("ports: [{name: http, port: 80}], memberSelector: {names: [c]}"));
    assertThat(field("ssvc", "{.spec.memberSelector.names}")).isEqualTo("[\"a\",\"b\",\"c\"]");

    apply("one", shared("{seeds: {additional: [a]}, nodeLabelsAsTags: [rack]}"));
    apply("two", shared("{seeds: {additional: [b]}, nodeLabelsAsTags: [zone]}"));
    apply("one", shared("{nodeLabelsAsTags: [rack]}"));
    assertThat(field("serf", "{.spec.seeds.additional}")).isEqualTo("[\"b\"]");
    assertThat(field("serf", "{.spec.nodeLabelsAsTags}")).isEqualTo("[\"rack\",\"zone\"]");
  }

  private static String service(String more) {
    return manifest("SerfService", "shared", "{clusterRef: {name: f}, %s}".formatted(more));
  }

  private static String shared(String spec) {
    return manifest("SerfCluster", "shared", spec);
  }

  private static String ports() {
    return field("ssvc", "{range .spec.ports[*]}{.name}={.port} {end}");
  }

  private static String field(String kind, String path) {
    return api.kubectl("get", kind, "shared", "-n", "admission", "-o", "jsonpath=" + path);
  }

  private static void apply(String manager, String manifest) {
    api.apply(manifest, "--server-side", "--field-manager=" + manager);
  }

  @Test
  void everySampleWorksWithKubectlApply() throws IOException {
    var kinds = new TreeSet<String>();
    try (var files = Files.list(Repository.path("deploy/samples"))) {
      for (var file : files.toList()) {
        var text =
            Files.readString(file)
                .replaceAll("namespace: (kserf-system|shop|metrics|web)", "namespace: admission");
        for (var manifest : text.split("\n---\n")) {
          kinds.add(api.appliedKind(manifest));
        }
      }
    }

    assertThat(kinds)
        .containsExactly(
            "ConfigMap",
            "Deployment",
            "Namespace",
            "Role",
            "RoleBinding",
            "SerfCluster",
            "SerfEvent",
            "SerfHandler",
            "SerfHealingPolicy",
            "SerfQuery",
            "SerfService",
            "ServiceAccount");
  }

  @Test
  void everyFieldIsExplained() {
    // The API server publishes schemas a moment after it knows the resources.
    await()
        .untilAsserted(
            () -> {
              api.kubectl("explain", "serfcluster");
              api.kubectl("explain", "serfevent");
            });

    assertThat(api.kubectl("explain", "serfcluster.spec.encryption.mode"))
        .contains("the operator generates the keys");
    assertThat(api.kubectl("explain", "serfevent.status.attempts"))
        .contains("has started to send the event");
    assertThat(api.kubectl("explain", "serfcluster", "--recursive")).doesNotContain("<empty>");
  }

  private static String[] header(String... what) {
    var args = new ArrayList<>(List.of("get", "-n", "admission"));
    args.addAll(List.of(what));
    return api.kubectl(args.toArray(String[]::new)).lines().findFirst().orElseThrow().split("\\s+");
  }

  private static String payload(String payload) {
    return "{clusterRef: {name: f}, name: deploy, payload: %s}".formatted(payload);
  }

  private static String cluster(String spec) {
    return manifest("SerfCluster", "fleet", spec);
  }

  private static String event(String spec) {
    return manifest("SerfEvent", "e", spec);
  }

  private static String manifest(String kind, String name, String spec) {
    return Manifests.of(kind, name, spec);
  }
}
