package io.kserf.operator.healing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.operator.fixtures.OwnOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The canaries of a policy whose clusterRef moves to another namespace. */
@Tag("full")
class CanariesIT {
  @RegisterExtension final HealingFixture healing = new HealingFixture();

  @Test
  void onlyTheCanariesOfTheMovedPolicyAreDeletedEvenIfItsNewClusterDoesNotExist() {
    startCanaries("kept");
    startCanaries("moved");

    move("moved");

    await().atMost(HealingFixture.SOON).until(() -> !hasCanaries("moved"));
    assertThat(hasCanaries("kept")).isTrue();
  }

  @Test
  @OwnOperator
  void aNewOperatorDeletesTheCanariesOfAPolicyThatHasLeftItsNamespace() {
    startCanaries("moved");
    healing.stopOperator();
    move("moved");

    healing.startOperator();

    await().atMost(HealingFixture.SOON).until(() -> !hasCanaries("moved"));
  }

  /** The fixture deletes only the policies that refer to its namespace. */
  @AfterEach
  void deleteMovedPolicy() {
    healing.fixture.healingPolicy("moved").delete();
  }

  private void startCanaries(String policy) {
    healing.fixture.policy(policy, "mode: Observe, grayFailures: {enabled: true}");
    await().atMost(HealingFixture.SOON).until(() -> hasCanaries(policy));
  }

  private void move(String policy) {
    healing.fixture.api.kubectl(
        "patch",
        "serfhealingpolicy",
        healing.fixture.policyName(policy),
        "--type=merge",
        "-p",
        "spec: {clusterRef: {namespace: elsewhere}}");
  }

  private boolean hasCanaries(String policy) {
    var sets = healing.fixture.client.apps().daemonSets().inNamespace(healing.fixture.namespace);
    var owner = healing.fixture.healingPolicy(policy).require();
    return sets.list().getItems().stream().anyMatch(set -> set.hasOwnerReferenceFor(owner));
  }
}
