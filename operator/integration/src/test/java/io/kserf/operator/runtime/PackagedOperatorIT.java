package io.kserf.operator.runtime;

import static io.kserf.operator.agents.FakeAgent.failed;
import static io.kserf.operator.agents.FakeAgent.member;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.kserf.api.v1alpha1.healing.SerfFence;
import io.kserf.api.v1alpha1.messages.MessagePhase;
import io.kserf.binaries.Patience;
import io.kserf.binaries.Repository;
import io.kserf.operator.agents.FakeAgent;
import io.kserf.operator.common.agents.AgentTimeouts;
import io.kserf.operator.fixtures.ClusterFixture;
import io.kserf.operator.fixtures.EncryptedCluster;
import io.kserf.operator.fixtures.MetricsGuide;
import io.kserf.operator.fixtures.PackagedOperator;
import io.kserf.operator.kube.ApiServer;
import io.kserf.rpc.protocol.RpcRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * The packaged operator in its own process, with only the permissions of {@code deploy/base}, while
 * the API server and the operator itself are killed. Each start takes seconds of CPU time, so each
 * test uses one operator for as long as possible.
 */
@Order(1)
@Tag("full")
class PackagedOperatorIT {
  private static final Duration SOON = Patience.DEADLINE;

  private static final String FENCE =
      """
      apiVersion: kserf.io/v1alpha1
      kind: SerfFence
      metadata: {name: deleted, finalizers: [serffences.kserf.io/finalizer], annotations: {kserf.io/taken-over: "true"}}
      spec:
        node: {name: gone, uid: a}
        healing: {name: gone, uid: b}
        policy: {name: gone, uid: c}
        clusterRef: {namespace: default, name: gone}
        evidence: none
        startTime: "2026-01-01T00:00:00Z"
        after: 30s
        timeout: 1m
        fence: {}
      """;

  private static ApiServer api;
  private PackagedOperator operator;

  @BeforeAll
  static void startApiServer() {
    api = ApiServer.start();
  }

  @AfterAll
  static void stopApiServer() {
    if (api != null) {
      api.close();
    }
  }

  @BeforeEach
  void install() {
    api.applyFolder("deploy/base");
  }

  @AfterEach
  void stop() {
    if (operator != null) {
      operator.close();
    }
  }

  @Test
  @Execution(ExecutionMode.SAME_THREAD)
  void itLogsWhatItWaitsForAndStartsWhenThatIsAvailable() {
    var binding = api.client().rbac().clusterRoleBindings().withName("kserf-operator-nodes").get();
    api.client().resource(binding).delete();
    api.kubectl("delete", "crd", "serfservices.kserf.io");
    api.kubectl(
        "patch",
        "crd",
        "serfclusters.kserf.io",
        "--type=json",
        "--patch",
        "[{op: remove, path:"
            + " /spec/versions/0/schema/openAPIV3Schema/properties/status/properties/agents}]");
    api.apply(FENCE);
    api.kubectl("delete", "serffence/deleted", "--wait=false");
    api.kill();
    operator = PackagedOperator.start(api.operatorKubeconfig(), Map.of());
    operator.awaitLogged("waiting: the API server at");
    await("it serves probes").atMost(SOON).until(() -> operator.statusOf("/q/health/live") == 200);
    assertThat(operator.statusOf("/q/health/started")).isEqualTo(503);
    assertThat(operator.statusOf("/q/health/ready")).isEqualTo(503);

    api.startAgain();
    operator.awaitLogged("waiting: the CRD serfservices is not installed");

    var manifests = Repository.path("crds/manifests");
    api.kubectl("apply", "-f", manifests.resolve("serfservices.yaml").toString());
    operator.awaitLogged("the operator may not get nodes, list nodes, watch nodes");

    binding.getMetadata().setResourceVersion(null);
    api.client().resource(binding).create();
    operator.awaitLogged("watching SerfClusters");
    await().atMost(SOON).until(() -> operator.statusOf("/q/health/ready") == 200);
    assertThat(operator.statusOf("/q/health/started")).isEqualTo(200);

    await("it finishes a fence that is being deleted")
        .atMost(SOON)
        .until(() -> api.client().resources(SerfFence.class).list().getItems().isEmpty());

    try (var fixture = new ClusterFixture(api, "outdated")) {
      fixture.cluster("");
      // An outdated CRD drops the fields that it lacks, but the rest of the status is written.
      awaitDegraded(fixture, "AsExpected", "");
      api.applyFolder("crds/manifests");
      awaitDegraded(fixture, "AsExpected", "");

      api.client()
          .rbac()
          .clusterRoles()
          .withName("kserf-operator")
          .edit(
              role -> {
                role.getRules().removeIf(rule -> rule.getResources().contains("secrets"));
                return role;
              });
      awaitDegraded(
          fixture,
          "Forbidden",
          "cannot get resource \"secrets\"",
          "grant the operator its permissions");
      api.applyFolder("deploy/base");
      awaitDegraded(fixture, "AsExpected", "");
    }
  }

  private static void awaitDegraded(ClusterFixture fixture, String reason, String... words) {
    fixture.awaitStatus(
        SOON,
        status ->
            status
                .condition("Degraded")
                .filter(condition -> condition.reason().equals(reason))
                .filter(condition -> Stream.of(words).allMatch(condition.message()::contains))
                .isPresent());
  }

  @Test
  @Execution(ExecutionMode.SAME_THREAD)
  void itSurvivesAnOutageOfTheApiServerAndItsSuccessorContinuesItsWork() throws IOException {
    operator = startOperator("false");
    operator.awaitLogged("watching SerfClusters");
    try (var fixture = new ClusterFixture(api, "packaged")) {
      var gossipCluster = new EncryptedCluster(fixture, "");
      // An API server that has just started may refuse everything for a moment.
      var sinceItWatches =
          operator.output().substring(operator.output().indexOf("watching SerfClusters"));
      assertThat(sinceItWatches).as("its permissions suffice").doesNotContain("forbidden");

      // Changes during an outage of the API server are in status afterwards, and an event that an
      // agent was just receiving is not sent again.
      long heldSince = System.nanoTime();
      holdInTheMiddle(fixture, gossipCluster.agents, "once");
      api.kill();
      gossipCluster.see(failed("vm"));
      gossipCluster.agents.forEach(FakeAgent::letsEventsGo);
      // On a busy machine this may take so long that the operator has to send the event again.
      boolean isAnswered = System.nanoTime() - heldSince < AgentTimeouts.DEFAULT.call().toNanos();
      await("it reports that it is not ready")
          .atMost(SOON)
          .until(() -> operator.statusOf("/q/health/ready") == 503);
      assertThat(operator.statusOf("/q/health/live")).as("a restart would not help").isEqualTo(200);
      api.startAgain();
      fixture.awaitStatus(SOON, status -> ClusterFixture.has(status, 2, 1));
      assertThat(awaitSent(fixture, "once"))
          .isBetween(1, isAnswered ? 1 : 2)
          .isEqualTo(sent(gossipCluster.agents));
      int sentBefore = sent(gossipCluster.agents);
      await().atMost(SOON).until(() -> fixture.eventNotes("MemberFailed").size() == 1);
      await().atMost(SOON).until(() -> operator.statusOf("/q/health/ready") == 200);
      gossipCluster.see(member("vm", "left", Map.of()));
      fixture.awaitStatus(SOON, status -> ClusterFixture.has(status, 2, 0));

      // Another operator continues the work of the one that is killed: a key rotation, and an event
      // that may or may not have been sent.
      var old = gossipCluster.store().keyring().primary();
      gossipCluster.keys.refuses(gossipCluster.b, "no room for a key");
      gossipCluster.request("now");
      await().atMost(SOON).until(() -> !gossipCluster.store().target().primary().equals(old));
      var fresh = gossipCluster.store().target().primary();
      // It writes Events in the background, and its successor does not repeat them.
      await().atMost(SOON).until(() -> !fixture.eventNotes("KeyRotationStarted").isEmpty());
      holdInTheMiddle(fixture, gossipCluster.agents, "repeated");
      operator.kill();
      var logged = operator.output();
      operator.close();
      gossipCluster.keys.refuses(gossipCluster.b, "");
      gossipCluster.agents.forEach(FakeAgent::letsEventsGo);
      operator = startOperator("true");
      operator.awaitLogged("watching SerfClusters");
      assertThat(awaitSent(fixture, "repeated"))
          .isEqualTo(2)
          .isEqualTo(sent(gossipCluster.agents) - sentBefore);
      gossipCluster.awaitForgotten(old);
      gossipCluster.awaitSynced("Synced");
      assertThat(gossipCluster.keys.of(gossipCluster.a)).containsExactly(fresh);
      assertThat(gossipCluster.keys.of(gossipCluster.b)).containsExactly(fresh);
      assertThat(gossipCluster.keys.flaws()).isEmpty();
      assertThat(fixture.eventNotes("KeyRotationStarted")).hasSize(1);
      assertThat(fixture.eventNotes("MemberFailed")).hasSize(1);

      // The user should have written env as a list.
      fixture.policy(
          "mistyped",
          "steps: [{job: {template: {spec: {restartPolicy: Never, containers: [{name: power,"
              + " image: none, env: {PASSWORD: hunter2}}]}}}}, {after: 30s, deleteMachine: {}}]");
      await()
          .atMost(SOON)
          .untilAsserted(
              () ->
                  assertThat(
                          fixture.find(
                              "serfhealingpolicy/" + fixture.policyName("mistyped"),
                              "{.status.conditions}"))
                      .contains(
                          "step 1: the API server refuses",
                          "step 2: this API server does not serve Cluster API"));

      await()
          .atMost(SOON)
          .untilAsserted(
              () ->
                  assertThat(MetricsGuide.servedBy(operator))
                      .containsExactlyInAnyOrderElementsOf(MetricsGuide.described()));
      assertThat(completeLines(operator.output()))
          .as("one JSON object a line")
          .allSatisfy(
              line -> assertThat(new ObjectMapper().readTree(line).has("message")).isTrue());
      assertThat(operator.output())
          .as("no stack trace, and no password")
          .doesNotContain("\\tat ", "hunter2");
      assertThat(logged + operator.output() + fixture.allButSecrets())
          .as("no key")
          .doesNotContain(old, fresh);
    }
  }

  /** Without the last line if it is still being written. */
  private static Stream<String> completeLines(String output) {
    return output.substring(0, output.lastIndexOf('\n') + 1).lines();
  }

  /** Creates an event, and returns when an agent has received it and not yet answered. */
  private static void holdInTheMiddle(ClusterFixture fixture, List<FakeAgent> agents, String name) {
    int before = sent(agents);
    agents.forEach(FakeAgent::holdsEvents);
    fixture.event(name, "");
    await("an agent has received the event").atMost(SOON).until(() -> sent(agents) > before);
    assertThat(fixture.find("serfevent/" + name, "{.metadata.annotations.kserf\\.io/attempts}"))
        .isEqualTo("1");
  }

  /** Waits until the event is sent; returns the number of attempts. */
  private static int awaitSent(ClusterFixture fixture, String name) {
    return fixture.awaitEvent(name, status -> status.phase() == MessagePhase.BROADCAST).attempts();
  }

  private static int sent(List<FakeAgent> agents) {
    return agents.stream().mapToInt(agent -> agent.requests(RpcRequest.Event.class).size()).sum();
  }

  @Test
  @Execution(ExecutionMode.SAME_THREAD)
  void anOperatorOfOneNamespaceHasRightsThereAndLeavesOthersAlone() {
    api.kubectl("delete", "clusterrolebinding,clusterrole", "kserf-operator");
    api.applyFolder("deploy/namespaced");
    try (var fixture = new ClusterFixture(api, "kserf-system");
        var elsewhere = new ClusterFixture(api, "elsewhere")) {
      operator =
          PackagedOperator.startWithElection(
              api.operatorKubeconfig(), Map.of("KSERF_WATCH_NAMESPACES", "kserf-system"));
      operator.awaitLogged("this operator leads now");
      operator.awaitLogged("watching SerfClusters and what refers to them in kserf-system at");
      elsewhere.cluster("");
      everyKindWorks(fixture);
      assertThat(operator.output()).as("its permissions suffice").doesNotContain("forbidden");
      assertThat(elsewhere.status().conditions()).as("not its namespace").isEmpty();
    }
  }

  private static void everyKindWorks(ClusterFixture fixture) {
    fixture.clusterOfOne();
    fixture.query("asked", "");
    fixture.awaitQuery("asked", status -> status.phase() != null);
    fixture.create("SerfService", "web", "ports: [{name: http, port: 80}]");
    await("EndpointSlices")
        .atMost(SOON)
        .until(
            () ->
                !fixture
                    .client
                    .discovery()
                    .v1()
                    .endpointSlices()
                    .inNamespace(fixture.namespace)
                    .withLabel("endpointslice.kubernetes.io/managed-by", "kserf.io")
                    .list()
                    .getItems()
                    .isEmpty());
    fixture.event("sent", "");
    var sent = fixture.awaitEvent("sent", status -> status.phase() == MessagePhase.BROADCAST);
    assertThat(sent.attempts()).isEqualTo(1);
    await("Kubernetes Events")
        .atMost(SOON)
        .until(() -> !fixture.eventNotes("MemberJoined").isEmpty());
  }

  private static PackagedOperator startOperator(String json) {
    return PackagedOperator.start(
        api.operatorKubeconfig(), Map.of("KSERF_MOUNT_DELAY", "1s", "KSERF_LOG_JSON", json));
  }
}
