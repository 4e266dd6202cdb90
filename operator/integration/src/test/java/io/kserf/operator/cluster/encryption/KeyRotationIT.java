package io.kserf.operator.cluster.encryption;

import static io.kserf.operator.agents.FakeAgent.alive;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kserf.api.v1alpha1.cluster.KeyRotation.Phase;
import io.kserf.api.v1alpha1.cluster.KeyUsage;
import io.kserf.api.v1alpha1.cluster.SerfClusterStatus;
import io.kserf.binaries.Patience;
import io.kserf.operator.agents.FakeAgent;
import io.kserf.operator.fixtures.ClusterFixture;
import io.kserf.operator.fixtures.EncryptedCluster;
import io.kserf.operator.fixtures.OperatorFixture;
import io.kserf.operator.fixtures.OwnOperator;
import io.kserf.operator.kubernetes.Json;
import io.kserf.rpc.protocol.RpcRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Keys change while agents run: the operator at a real API server, with fake agents. */
@Order(1)
@OwnOperator
@Tag("full")
class KeyRotationIT {
  private static final Duration SOON = Patience.DEADLINE;
  private static final String USERS_KEY = "AAAAAAAAAAAAAAAAAAAAAA==";
  private static final String USERS_NEXT_KEY = "AAAAAAAAAAAAAAAAAAAAAQ==";

  @RegisterExtension final OperatorFixture operatorFixture = new OperatorFixture();

  private ClusterFixture fixture;
  private EncryptedCluster gossipCluster;

  @BeforeEach
  void enter() {
    fixture = operatorFixture.clusterFixture();
  }

  @AfterEach
  void noMemberWasLost() {
    assertThat(gossipCluster.keys.flaws()).isEmpty();
  }

  @Test
  void aRequestRotatesTheKeyOfEveryMemberAndOfTheSecretWithoutRestartingAgents() {
    gossipCluster = new EncryptedCluster(fixture, "");
    var generation = gossipCluster.daemonSetGeneration();
    var old = gossipCluster.store().keyring().primary();

    gossipCluster.request("today");

    gossipCluster.awaitForgotten(old);
    var status = gossipCluster.awaitSynced("Synced");
    var fresh = gossipCluster.store().keyring().primary();
    assertThat(gossipCluster.keys.of(gossipCluster.a)).containsExactly(fresh);
    assertThat(gossipCluster.keys.of(gossipCluster.b)).containsExactly(fresh);
    assertThat(gossipCluster.store().keyring().keys()).containsExactly(fresh);
    assertThat(status.keys().primary()).isEqualTo(GossipKeyring.fingerprint(fresh));
    assertThat(status.keys().rotation().phase()).isEqualTo(Phase.IDLE);
    assertThat(status.keys().rotation().lastRotationTime()).isNotNull();
    assertThat(status.keys().heldBy())
        .containsExactly(new KeyUsage(GossipKeyring.fingerprint(fresh), 2));
    assertThat(gossipCluster.daemonSetGeneration()).isEqualTo(generation);
    await().atMost(SOON).until(() -> fixture.eventNotes("KeyRotationFinished").size() == 1);
    assertThat(fixture.eventNotes("KeyRotationStarted"))
        .singleElement()
        .asString()
        .contains(GossipKeyring.fingerprint(fresh), GossipKeyring.fingerprint(old));
    assertThat(
            fixture.api.kubectl(
                "get", "serfclusters,events,daemonsets", "-n", fixture.namespace, "-o", "yaml"))
        .doesNotContain(old, fresh);
  }

  @Test
  void aMemberThatJoinsWithTheKeyCausesNoKeyOperation() {
    gossipCluster = new EncryptedCluster(fixture, "");
    gossipCluster.keys.start("vm", gossipCluster.store().keyring().keys());

    gossipCluster.see(alive("vm"));

    fixture.awaitStatus(SOON, status -> status.keys().heldBy().getFirst().members() == 3);
    assertThat(gossipCluster.agents)
        .flatExtracting(FakeAgent::requests)
        .hasAtLeastOneElementOfType(RpcRequest.ListKeys.class)
        .noneMatch(RpcRequest.InstallKey.class::isInstance)
        .noneMatch(RpcRequest.UseKey.class::isInstance);
  }

  @Test
  void anotherOperatorContinuesARotation() {
    gossipCluster = new EncryptedCluster(fixture, "");
    var old = gossipCluster.store().keyring().primary();
    gossipCluster.keys.refuses(gossipCluster.b, "no room for a key");
    gossipCluster.request("now");
    fixture.awaitStatus(SOON, status -> says(status, "no room for a key"));
    var begun = gossipCluster.store().keyring();

    operatorFixture.killOperator();
    // An agent that starts now gets the keys in the Secret.
    gossipCluster.keys.start(gossipCluster.a, begun.keys());
    gossipCluster.keys.refuses(gossipCluster.b, "");
    operatorFixture.startOperator();

    gossipCluster.awaitForgotten(old);
    gossipCluster.awaitSynced("Synced");
    assertThat(gossipCluster.keys.of(gossipCluster.b))
        .containsExactlyElementsOf(begun.keysNotIn(new GossipKeyring(List.of(old))));
    assertThat(gossipCluster.store().rotationState().request()).isEqualTo("now");
  }

  @Test
  void aKeyThatAMemberRefusesIsRolledBackEvenByAnotherOperator() {
    gossipCluster = new EncryptedCluster(fixture, "");
    var old = gossipCluster.store().keyring().primary();
    operatorFixture.stopOperator();
    operatorFixture.startOperator(Duration.ofSeconds(3));
    gossipCluster.keys.refuses(gossipCluster.b, "no room for a key");

    gossipCluster.request("now");

    await().atMost(SOON).until(() -> fixture.eventNotes("KeyRotationRolledBack").size() == 1);
    assertThat(fixture.eventNotes("KeyRotationRolledBack").getFirst())
        .contains(gossipCluster.b + " reports: no room for a key");
    operatorFixture.killOperator();
    gossipCluster.keys.refuses(gossipCluster.b, "");
    operatorFixture.startOperator();
    await().atMost(SOON).until(() -> gossipCluster.store().keyring().keys().equals(List.of(old)));
    gossipCluster.awaitSynced("RolledBack");
    assertThat(gossipCluster.keys.of(gossipCluster.a)).containsExactly(old);
    assertThat(gossipCluster.keys.of(gossipCluster.b)).containsExactly(old);
    assertThat(fixture.status().condition("Ready").orElseThrow().isTrue()).isTrue();
    assertThat(fixture.api.kubectl("get", "serfclusters", "-n", fixture.namespace))
        .contains("KeyRotationRolledBack");

    gossipCluster.request("again");

    gossipCluster.awaitForgotten(old);
    gossipCluster.awaitSynced("Synced");
    assertThat(fixture.status().reason()).isNull();
  }

  @Test
  void whileAMemberRefusesTheNewKeyNoMemberUsesIt() {
    gossipCluster = new EncryptedCluster(fixture, "");
    var old = gossipCluster.store().keyring().primary();
    gossipCluster.keys.refuses(gossipCluster.b, "no room for a key");

    gossipCluster.request("now");

    var status =
        fixture.awaitStatus(
            SOON, now -> says(now, gossipCluster.b + " reports: no room for a key"));
    assertThat(status.condition("KeyringSynced").orElseThrow().isTrue()).isFalse();
    assertThat(status.keys().rotation().phase()).isEqualTo(Phase.INSTALLING);
    assertThat(gossipCluster.keys.of(gossipCluster.a).getFirst()).isEqualTo(old);
    assertThat(gossipCluster.keys.of(gossipCluster.b)).containsExactly(old);
    assertThat(gossipCluster.store().keyring().primary()).isEqualTo(old);
  }

  @Test
  void theUsersSecretIsFollowedInOneStep() {
    applyUsersSecret(USERS_KEY);
    gossipCluster =
        new EncryptedCluster(fixture, "encryption: {mode: Secret, secretRef: {name: keys}}");
    assertThat(gossipCluster.keys.of(gossipCluster.a)).containsExactly(USERS_KEY);

    applyUsersSecret(USERS_NEXT_KEY);

    gossipCluster.awaitForgotten(USERS_KEY);
    gossipCluster.awaitSynced("Synced");
    assertThat(gossipCluster.keys.of(gossipCluster.a)).containsExactly(USERS_NEXT_KEY);
    assertThat(gossipCluster.keys.of(gossipCluster.b)).containsExactly(USERS_NEXT_KEY);
  }

  @Test
  void aUsersSecretThatIsGoneChangesNothingButTheCondition() {
    applyUsersSecret(USERS_KEY);
    gossipCluster =
        new EncryptedCluster(fixture, "encryption: {mode: Secret, secretRef: {name: keys}}");

    fixture.client.secrets().inNamespace(fixture.namespace).withName("keys").delete();

    var status =
        fixture.awaitStatus(
            SOON,
            now ->
                now.condition("KeyringSynced")
                    .filter(condition -> condition.reason().equals("KeyringNotFound"))
                    .isPresent());
    assertThat(status.condition("Ready").orElseThrow().isTrue()).isTrue();
    assertThat(status.condition("Degraded").orElseThrow().isTrue()).isTrue();
    assertThat(gossipCluster.store().keyring().keys()).containsExactly(USERS_KEY);
  }

  @Test
  void aSecretThatWasWrittenMeanwhileIsNotOverwritten() {
    gossipCluster = new EncryptedCluster(fixture, "");
    var cluster = fixture.cluster();
    operatorFixture.stopOperator();
    try {
      var read = KeyringSecret.read(cluster, fixture.client).flatMap(KeyringSecret::parse);
      var stored = read.orElseThrow();
      var next =
          stored
              .keys()
              .orElseThrow()
              .begin(
                  new GossipKeyring(List.of(USERS_KEY)), "", Instant.parse("2026-01-01T00:00:00Z"));
      KeyringSecret.write(cluster, stored.content().with(next), stored.version(), fixture.client);

      assertThatThrownBy(
              () ->
                  KeyringSecret.write(cluster, stored.content(), stored.version(), fixture.client))
          .isInstanceOf(KubernetesClientException.class)
          .hasMessageContaining("the object has been modified");
      assertThat(gossipCluster.store()).isEqualTo(next);
      // The Secret lists retired keys only while agents have to remove them.
      assertThat(rawSecret().keySet()).containsExactlyInAnyOrder("encryption.json", "keyring.json");
      var version = KeyringSecret.read(cluster, fixture.client).flatMap(KeyringSecret::parse);
      KeyringSecret.write(
          cluster,
          stored.content().with(next.finished(Instant.EPOCH)),
          version.orElseThrow().version(),
          fixture.client);
      assertThat(rawSecret().keySet())
          .containsExactlyInAnyOrder("encryption.json", "keyring.json", "retired.json");
    } finally {
      operatorFixture.startOperator();
    }
  }

  private static boolean says(SerfClusterStatus status, String words) {
    return status
        .condition("KeyringSynced")
        .filter(condition -> condition.message().contains(words))
        .isPresent();
  }

  private void applyUsersSecret(String... keys) {
    fixture.api.apply(
        """
        apiVersion: v1
        kind: Secret
        metadata: {name: keys, namespace: %s}
        stringData: {keyring.json: '%s'}
        """
            .formatted(fixture.namespace, Json.write(List.of(keys)).replace("\n", "")));
  }

  private Map<String, String> rawSecret() {
    return KeyringSecret.read(fixture.cluster(), fixture.client).orElseThrow().getData();
  }
}
