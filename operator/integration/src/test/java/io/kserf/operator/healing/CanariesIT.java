package io.kserf.operator.healing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.kserf.operator.fixtures.OwnOperator;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The DaemonSet and the Service of the canaries. */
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

  @Test
  @OwnOperator
  void theServiceBelongsToTheDaemonSetAndANewLeaderReplacesItsPort() {
    startCanaries("probed");
    var client = healing.fixture.client;
    var namespace = healing.fixture.namespace;
    var set =
        client
            .apps()
            .daemonSets()
            .inNamespace(namespace)
            .withLabel("app.kubernetes.io/name", "kserf-canary")
            .list()
            .getItems()
            .getFirst();
    var template = set.getSpec().getTemplate();
    var pod =
        new PodBuilder()
            .withMetadata(template.getMetadata())
            .editMetadata()
            .withName("canary")
            .endMetadata()
            .withSpec(template.getSpec())
            .editSpec()
            .withNodeName(healing.full("a"))
            .endSpec()
            .build();
    var pods = client.pods().inNamespace(namespace);
    pods.resource(pod).create();
    pods.withName("canary")
        .subresource("status")
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            """
            {"status": {"phase": "Running", "podIP": "10.1.0.1", "hostIP": "10.0.0.1"}}
            """);
    var service = client.services().inNamespace(namespace).withName(set.getMetadata().getName());
    var first = await().atMost(HealingFixture.SOON).until(service::get, Objects::nonNull);
    assertThat(first.hasOwnerReferenceFor(set)).isTrue();
    assertThat(first.getSpec().getSelector()).isEqualTo(pod.getMetadata().getLabels());

    healing.stopOperator();
    service.patch(
        PatchContext.of(PatchType.JSON_MERGE), "{\"spec\": {\"ports\": [{\"port\": 1}]}}");
    healing.startOperator();

    await()
        .atMost(HealingFixture.SOON)
        .untilAsserted(
            () ->
                assertThat(service.require().getSpec().getPorts())
                    .singleElement()
                    .matches(port -> port.getPort() != 1));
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
