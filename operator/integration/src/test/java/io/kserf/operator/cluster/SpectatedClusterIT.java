package io.kserf.operator.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.kserf.api.v1alpha1.cluster.SerfClusterStatus;
import io.kserf.api.v1alpha1.common.Condition;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicyStatus;
import io.kserf.api.v1alpha1.members.ObservedMember;
import io.kserf.binaries.FreePorts;
import io.kserf.binaries.Patience;
import io.kserf.operator.fixtures.ClusterFixture;
import io.kserf.operator.fixtures.HashicorpCluster;
import io.kserf.operator.fixtures.OperatorFixture;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A SerfCluster with spec.spectate, whose members are agents of HashiCorp's serf. */
@Tag("full")
class SpectatedClusterIT {
  private static final Duration SOON = Patience.DEADLINE;
  private static final String KEY = "T9jncgl9mbLus+baTTa7q7nPSUrXwbDi2dhbtqir37s=";
  private static final String NEW_KEY = "5K9OtfP7efFrNKe5WCQvXvnaXJ5cWP0SvXiwe0kkjM4=";

  @RegisterExtension final OperatorFixture operatorFixture = new OperatorFixture();

  @TempDir Path folder;

  private ClusterFixture fixture;

  @BeforeEach
  void enter() {
    fixture = operatorFixture.clusterFixture();
  }

  @Test
  void itsMembersAreEndpointsOfAServiceWhileTheyAreAlive() {
    try (var serf = new HashicorpCluster(folder, KEY)) {
      serf.start("db", Map.of("role", "db"));
      serf.start("web1", Map.of("role", "web", "port", "8081"));
      serf.start("web2", Map.of("role", "web", "port", "8082"));
      writeKey(KEY);
      follow(serf.address("db"));

      var status = fixture.awaitStatus(SOON, now -> ClusterFixture.has(now, 3, 0));
      assertThat(status.members())
          .extracting(ObservedMember::name)
          .containsExactly("db", "web1", "web2");
      assertThat(condition(status, "Ready").isTrue()).isTrue();
      assertThat(
              fixture.client.apps().daemonSets().inNamespace(fixture.namespace).list().getItems())
          .isEmpty();

      fixture.awaitStatus(SOON, now -> reason(now, "Converged").equals("Converged"));

      fixture.create(
          "SerfService",
          "web",
          "memberSelector: {tags: {role: web}}, ports: [{name: http, port: 80, portFromTag: port}]");
      awaitEndpoints(8081, 8082);

      serf.kill("web1");
      awaitEndpoints(8082);
      status = fixture.awaitStatus(SOON, now -> ClusterFixture.has(now, 2, 1));
      assertThat(status.reason()).isEqualTo("MemberFailed");

      // When no member answers any more, the last state is kept.
      serf.close();
      status = fixture.awaitStatus(SOON, now -> reason(now, "Degraded").equals("NoMemberAnswers"));
      assertThat(condition(status, "Ready").message())
          .contains("no member has answered since", "connection refused");
      assertThat(status.reason()).isEqualTo("NoMemberAnswers");
      assertThat(ClusterFixture.has(status, 2, 1)).isTrue();
      awaitEndpoints(8082);
    }
  }

  @Test
  void membersThatDoNotSeeEachOtherAreNamed() {
    try (var first = new HashicorpCluster(folder, KEY);
        var second = new HashicorpCluster(folder, KEY)) {
      first.start("a", Map.of());
      second.start("b", Map.of());
      writeKey(KEY);
      follow(first.address("a") + "', '" + second.address("b"));

      var status = fixture.awaitStatus(SOON, now -> reason(now, "Converged").equals("ViewsDiffer"));
      assertThat(condition(status, "Converged").message())
          .isEqualTo("a sees 1 member alive; b sees only itself");
      assertThat(status.reason()).isEqualTo("ViewsDiffer");
    }
  }

  @Test
  void aNewKeyIsReadFromTheSecret() {
    try (var serf = new HashicorpCluster(folder, KEY)) {
      serf.start("a", Map.of());
      follow(serf.address("a"));
      fixture.awaitStatus(SOON, now -> reason(now, "Ready").equals("KeyringNotFound"));

      writeKey(KEY);
      fixture.awaitStatus(SOON, now -> reason(now, "Ready").equals("MembersAnswer"));

      serf.run("keys", "-install=" + NEW_KEY);
      serf.run("keys", "-use=" + NEW_KEY);
      serf.run("keys", "-remove=" + KEY);
      var status = fixture.awaitStatus(SOON, now -> reason(now, "Ready").equals("NoMemberAnswers"));
      assertThat(condition(status, "Ready").message()).contains("encrypted with another key");

      writeKey(NEW_KEY);
      fixture.awaitStatus(SOON, now -> reason(now, "Ready").equals("MembersAnswer"));
    }
  }

  @Test
  void whatNeedsAgentsIsRefusedInOneLine() {
    fixture.cluster("spectate: {seeds: ['127.0.0.1:%d']}".formatted(FreePorts.free()));
    fixture.awaitStatus(SOON, now -> reason(now, "Degraded").equals("NoMemberAnswers"));

    fixture.event("deploy", "");
    fixture.query("load", "");
    fixture.policy("heal", "steps: [{cordon: {}}]");

    var event = fixture.awaitEvent("deploy", now -> !now.conditions().isEmpty());
    assertThat(event.conditions())
        .extracting(Condition::message)
        .contains(
            "SerfCluster fleet has spec.spectate, so it has no agents that could send the message: recreate it with another spec.clusterRef");
    fixture.awaitQuery(
        "load", now -> now.conditions().stream().anyMatch(it -> it.reason().equals("Spectating")));
    await()
        .atMost(SOON)
        .until(
            () ->
                Optional.ofNullable(fixture.healingPolicy("heal").get().getStatus())
                    .map(SerfHealingPolicyStatus::conditions)
                    .orElse(List.of())
                    .stream()
                    .anyMatch(it -> it.reason().equals("Spectating")));
  }

  private void follow(String seed) {
    fixture.cluster("spectate: {seeds: ['%s'], secretRef: {name: gossip}}".formatted(seed));
  }

  private void writeKey(String key) {
    fixture
        .client
        .resource(
            new SecretBuilder()
                .withNewMetadata()
                .withName("gossip")
                .withNamespace(fixture.namespace)
                .endMetadata()
                .withStringData(Map.of("keyring.json", "[\"" + key + "\"]"))
                .build())
        .serverSideApply();
  }

  /** All members have this machine's address, so that only their ports differ. */
  private void awaitEndpoints(Integer... ports) {
    await()
        .atMost(SOON)
        .untilAsserted(
            () ->
                assertThat(
                        fixture
                            .client
                            .discovery()
                            .v1()
                            .endpointSlices()
                            .inNamespace(fixture.namespace)
                            .withLabel("kubernetes.io/service-name", "web")
                            .list()
                            .getItems())
                    .filteredOn(slice -> !slice.getEndpoints().isEmpty())
                    .extracting(slice -> slice.getPorts().getFirst().getPort())
                    .containsExactlyInAnyOrder(ports));
  }

  private static Condition condition(SerfClusterStatus status, String type) {
    return status.condition(type).orElseThrow();
  }

  private static String reason(SerfClusterStatus status, String type) {
    return status.condition(type).map(Condition::reason).orElse("");
  }
}
