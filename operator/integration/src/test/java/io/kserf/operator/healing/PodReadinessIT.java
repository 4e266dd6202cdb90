package io.kserf.operator.healing;

import static io.kserf.operator.healing.HealingFixture.QUICK;
import static io.kserf.operator.healing.HealingFixture.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.operator.fixtures.OwnOperator;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Which pods of a lost node are marked not ready, with a real API server. */
@Tag("full")
class PodReadinessIT {
  @RegisterExtension final HealingFixture healing = new HealingFixture();
  private final Applications apps = new Applications(healing);

  @Test
  void aLostNodesPodsAreNotReadyUntilItIsBack() {
    healing.policy("heal", QUICK);
    apps.sparePod("web", "d");

    healing.die("d");
    healing.awaitPolicy(
        "heal", status -> status.notReadyNodes().equals(List.of(healing.full("d"))));
    assertThat(apps.pod("web").getStatus().getConditions())
        .anyMatch(condition -> "SerfMemberUnreachable".equals(condition.getReason()));
    await().atMost(SOON).until(() -> healing.eventNotes("PodsNotReady").size() == 1);

    healing.comeBack("d");
    healing.awaitPolicy("heal", status -> status.notReadyNodes().isEmpty());
    assertThat(apps.isReady("web")).isTrue();
  }

  @Test
  void onlySparePodsAreMarkedAsSoonAsTheirNodeIsUnreachable() {
    healing.openPorts();
    healing.policy("heal", QUICK);
    var other = apps.readyPod("other", "a");
    var replica = apps.readyPod("replica", "d");
    apps.service("web", "", List.of(other, replica));
    apps.service("single", "", List.of(apps.readyPod("single", "d")));
    apps.service(
        "local", "internalTrafficPolicy: Local", List.of(other, apps.readyPod("local", "d")));
    apps.service("database", "", List.of(other, apps.readyPod("database", "d", false)));

    healing.becomeUnreachable("d");

    healing.awaitPolicy("heal", status -> !status.notReadyNodes().isEmpty());
    assertThat(List.of("replica", "single", "local", "database"))
        .filteredOn(pod -> !apps.isReady(pod))
        .containsExactly("replica");

    apps.service("web", "", List.of(replica));
    await("the pod that is now the last one is ready")
        .atMost(SOON)
        .until(() -> apps.isReady("replica"));
  }

  @Test
  void aPodOnALostNodeThatThePolicyDoesNotSelectCannotStandIn() {
    healing.fixture.api.kubectl("label", "node", healing.full("d"), "pool=" + healing.full("d"));
    healing.policy(
        "heal", QUICK + ", nodeSelector: {matchLabels: {pool: %s}}".formatted(healing.full("d")));
    var replica = apps.readyPod("replica", "d");
    apps.service("web", "", List.of(apps.readyPod("other", "a"), replica));
    healing.die("d");
    await().atMost(SOON).until(() -> !apps.isReady("replica"));

    healing.fallSilent("a", "d");

    await().atMost(SOON).until(() -> apps.isReady("replica"));
  }

  @Test
  @OwnOperator
  void aNewOperatorMarksNoPodBecauseOfAnOldStatus() {
    healing.policy("heal", QUICK);
    healing.die("d");
    healing.awaitPolicy("heal", status -> !status.notReadyNodes().isEmpty());
    healing.stopOperator();
    healing.comeBack("d");
    var version = apps.sparePod("new", "d").getMetadata().getResourceVersion();

    healing.startOperator();

    healing.awaitPolicy("heal", status -> status.notReadyNodes().isEmpty());
    assertThat(apps.pod("new").getMetadata().getResourceVersion()).isEqualTo(version);
  }
}
