package io.kserf.operator.cluster.encryption;

import static io.kserf.operator.agents.FakeAgent.alive;
import static io.kserf.operator.agents.FakeAgent.member;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.api.v1alpha1.cluster.EncryptionStatus.Step;
import io.kserf.api.v1alpha1.cluster.SerfClusterStatus;
import io.kserf.binaries.Patience;
import io.kserf.operator.fixtures.ClusterFixture;
import io.kserf.operator.fixtures.EncryptedCluster;
import io.kserf.operator.fixtures.OperatorFixture;
import io.kserf.operator.fixtures.OwnOperator;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Encryption is turned on and off while agents run: the operator at a real API server, with fake
 * agents that record whether one could not read another's gossip.
 */
@OwnOperator
@Tag("full")
class EncryptionChangeIT {
  private static final Duration SOON = Patience.DEADLINE;
  private static final String CLEAR = "encryption: {mode: Disabled, allowUnencrypted: true}";

  @RegisterExtension final OperatorFixture operatorFixture = new OperatorFixture();

  private ClusterFixture fixture;

  @BeforeEach
  void enter() {
    fixture = operatorFixture.clusterFixture();
  }

  @Test
  void encryptionIsTurnedOnAndOffInStepsWithoutRestartingAgents() {
    var gossipCluster = new EncryptedCluster(fixture, CLEAR);
    assertThat(gossipCluster.keys.of(gossipCluster.a)).isEmpty();
    var generation = gossipCluster.daemonSetGeneration();

    fixture.cluster("encryption: {mode: Managed}");

    awaitSettled(Step.ENCRYPTED);
    gossipCluster.awaitSynced("Synced");
    var key = gossipCluster.store().keyring().primary();
    assertThat(gossipCluster.keys.of(gossipCluster.a)).containsExactly(key);
    assertThat(gossipCluster.keys.of(gossipCluster.b)).containsExactly(key);
    await()
        .atMost(SOON)
        .untilAsserted(
            () ->
                assertThat(fixture.eventNotes("EncryptionChanged"))
                    .singleElement()
                    .asString()
                    .contains("encrypted"));

    fixture.cluster(CLEAR);

    var status = awaitSettled(Step.CLEAR);
    assertThat(status.keys()).isNull();
    assertThat(gossipCluster.keys.of(gossipCluster.a)).isEmpty();
    assertThat(gossipCluster.keys.of(gossipCluster.b)).isEmpty();
    assertThat(gossipCluster.keys.flaws()).isEmpty();
    assertThat(gossipCluster.daemonSetGeneration()).isEqualTo(generation);
    assertThat(fixture.secret("fleet-keyring").getData()).containsEntry("keyring.json", "W10=");
  }

  @Test
  void encryptionWithAUsersKeysBeginsWhenTheirSecretExists() {
    var gossipCluster = new EncryptedCluster(fixture, CLEAR);

    fixture.cluster("encryption: {mode: Secret, secretRef: {name: keys}}");

    gossipCluster.awaitSynced("KeyringNotFound");
    assertThat(gossipCluster.secretContent().stage().step()).isEqualTo(Step.CLEAR);
    fixture.api.kubectl(
        "create",
        "secret",
        "generic",
        "keys",
        "-n",
        fixture.namespace,
        "--from-literal=keyring.json=[\"AAAAAAAAAAAAAAAAAAAAAA==\"]");
    awaitSettled(Step.ENCRYPTED);
    assertThat(gossipCluster.keys.of(gossipCluster.b)).containsExactly("AAAAAAAAAAAAAAAAAAAAAA==");
    assertThat(gossipCluster.keys.flaws()).isEmpty();
  }

  @Test
  void anAgentThatRefusesBlocksTheChangeAndAnotherOperatorRevertsIt() {
    var gossipCluster = new EncryptedCluster(fixture, CLEAR);
    gossipCluster.keys.refuses(gossipCluster.b, "Unsupported command");

    fixture.cluster("encryption: {mode: Managed}");

    var status = gossipCluster.awaitSynced("AgentsCannotFollow");
    assertThat(status.condition("KeyringSynced").orElseThrow().message())
        .contains(
            gossipCluster.b + " reports: Unsupported command",
            "spec.encryption.mode can be reverted");
    assertThat(status.encryption().phase()).isEqualTo(Step.ACCEPTS_BOTH);
    assertThat(status.encryption().targetPhase()).isEqualTo(Step.ENCRYPTED);
    assertThat(gossipCluster.keys.step(gossipCluster.b)).isEqualTo(Step.CLEAR);

    operatorFixture.stopOperator();
    gossipCluster.keys.refuses(gossipCluster.b, "");
    operatorFixture.startOperator();
    fixture.cluster(CLEAR);

    awaitSettled(Step.CLEAR);
    assertThat(gossipCluster.keys.of(gossipCluster.a)).isEmpty();
    assertThat(gossipCluster.keys.flaws()).isEmpty();
  }

  @Test
  void anotherOperatorContinuesAtEachStepAndNoKeyIsExposed() {
    var gossipCluster = new EncryptedCluster(fixture, CLEAR);
    fixture.cluster("encryption: {mode: Managed}");
    for (var step : List.of(Step.ACCEPTS_BOTH, Step.SENDS_ENCRYPTED, Step.ENCRYPTED)) {
      killOperatorWhen(now -> now.compareTo(step) >= 0, gossipCluster);
    }
    awaitSettled(Step.ENCRYPTED);
    gossipCluster.awaitSynced("Synced");
    var key = gossipCluster.store().keyring().primary();

    fixture.cluster(CLEAR);
    killOperatorWhen(now -> now.compareTo(Step.SENDS_ENCRYPTED) <= 0, gossipCluster);

    awaitSettled(Step.CLEAR);
    assertThat(gossipCluster.keys.flaws()).isEmpty();
    await().atMost(SOON).until(() -> !fixture.eventNotes("EncryptionChanged").isEmpty());
    assertThat(fixture.allButSecrets()).contains("EncryptionChanged").doesNotContain(key);
  }

  /**
   * @param reached a condition that holds for the step and all later steps, because on a busy
   *     machine a step may finish before it is seen
   */
  private void killOperatorWhen(Predicate<Step> reached, EncryptedCluster gossipCluster) {
    await().atMost(SOON).until(() -> reached.test(gossipCluster.secretContent().stage().step()));
    operatorFixture.killOperator();
    operatorFixture.startOperator();
  }

  @Test
  void anExternalMemberBlocksTheChangeUntilItHasLeft() {
    var gossipCluster = new EncryptedCluster(fixture, CLEAR);
    gossipCluster.see(alive("vm-1"));
    fixture.awaitStatus(SOON, status -> ClusterFixture.has(status, 3, 0));

    fixture.cluster("encryption: {mode: Managed}");

    var status = gossipCluster.awaitSynced("WaitingForMembers");
    assertThat(status.condition("KeyringSynced").orElseThrow().message())
        .contains("cannot make vm-1 encrypt its gossip", "remove it from the cluster");
    assertThat(gossipCluster.keys.step(gossipCluster.a)).isEqualTo(Step.ACCEPTS_BOTH);

    gossipCluster.see(member("vm-1", "left", Map.of()));
    awaitSettled(Step.ENCRYPTED);
    assertThat(gossipCluster.keys.flaws()).isEmpty();
  }

  private SerfClusterStatus awaitSettled(Step step) {
    return fixture.awaitStatus(
        SOON,
        status ->
            status.encryption() != null
                && status.encryption().phase() == step
                && status.encryption().targetPhase() == null);
  }
}
