package io.kserf.operator.healing;

import static io.kserf.operator.healing.HealingFixture.QUICK;
import static io.kserf.operator.healing.HealingFixture.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.api.v1alpha1.healing.HealingOutcome;
import io.kserf.api.v1alpha1.healing.StepPhase;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** User events by which the cluster learns of a lost or drained node, at a real API server. */
@Order(2)
@Tag("full")
class HealingAnnouncementsIT {
  @RegisterExtension final HealingFixture healing = new HealingFixture();

  @Test
  void userEventsAnnounceALostNodeAndItsReturn() {
    healing.policy(
        "heal",
        QUICK
            + ", steps: [{event: {name: node-lost, payload: 'gone: $(KSERF_NODE) $(KSERF_ADDRESS)',"
            + " undoName: node-back}}]");

    healing.die("d");
    healing.awaitSteps("heal", StepPhase.DONE);
    assertThat(healing.events())
        .containsExactly(
            "node-lost gone: %s %s".formatted(healing.full("d"), healing.address("d")));

    healing.comeBack("d");
    healing.awaitEnd("heal", HealingOutcome.RECOVERED);
    assertThat(healing.events())
        .contains("node-back gone: %s %s".formatted(healing.full("d"), healing.address("d")));
  }

  @Test
  void theClusterHasTimeToReactBeforeANodeIsCordonedAndLearnsIfItIsBackEarlier() {
    healing.policy("heal", QUICK.replace("delay: 0s", "delay: 10m") + ", steps: [{cordon: {}}]");

    healing.die("d");
    awaitEvent("drain " + healing.full("d"));
    healing.awaitStepMessage("heal", "the node is cordoned after 600 s");
    assertThat(healing.node("d").getSpec().getUnschedulable()).isNull();

    healing.comeBack("d");
    healing.awaitEnd("heal", HealingOutcome.RECOVERED);
    awaitEvent("undrain " + healing.full("d"));
    assertThat(healing.events()).hasSize(2);
  }

  @Test
  void aCordonByAUserIsAnnouncedToTheClusterOnce() {
    healing.policy("heal", QUICK + ", steps: [{cordon: {}}]");
    healing.policy("other", QUICK + ", steps: [{cordon: {}}]");
    var node = healing.full("a");

    healing.fixture.api.kubectl("cordon", node);
    awaitEvent("drain " + node);
    healing.fixture.api.kubectl("uncordon", node);
    awaitEvent("undrain " + node);

    assertThat(healing.events()).containsExactlyInAnyOrder("drain " + node, "undrain " + node);
    healing.awaitPolicy("heal", status -> status.drainedNodes().isEmpty());
    assertThat(healing.healings()).isEmpty();
  }

  @Test
  void aNodeThatAUserIsAboutToDrainGetsNoNewRequestsBeforeItIsCordoned() {
    var node = healing.full("a");
    healing.policy("heal", QUICK + ", steps: [{cordon: {}}]");
    healing.fixture.create(
        "SerfService",
        "web",
        "memberSelector: {names: [%s]}, ports: [{name: http, port: 80}]".formatted(node));
    await().atMost(SOON).until(() -> readyOfWeb().equals("true"));

    healing.fixture.api.kubectl("annotate", "node", node, "kserf.io/drain=true");

    await().atMost(SOON).until(() -> readyOfWeb().equals("false"));
    assertThat(
            healing.fixture.find("endpointslices", "{.items[0].endpoints[0].conditions.serving}"))
        .isEqualTo("true");
    assertThat(healing.node("a").getSpec().getUnschedulable()).isNull();
    awaitEvent("drain " + node);

    healing.fixture.api.kubectl("annotate", "node", node, "kserf.io/drain-");
    await().atMost(SOON).until(() -> readyOfWeb().equals("true"));
  }

  private String readyOfWeb() {
    return healing.fixture.find("endpointslices", "{.items[0].endpoints[0].conditions.ready}");
  }

  private void awaitEvent(String event) {
    await().atMost(SOON).until(() -> healing.events().contains(event));
  }
}
