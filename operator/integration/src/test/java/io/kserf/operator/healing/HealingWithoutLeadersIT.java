package io.kserf.operator.healing;

import static io.kserf.operator.healing.HealingFixture.QUICK;
import static io.kserf.operator.healing.HealingFixture.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.api.v1alpha1.healing.StepPhase;
import io.kserf.operator.common.leadership.Leadership;
import io.kserf.operator.fixtures.HangingWebhook;
import io.kserf.operator.fixtures.OwnOperator;
import io.kserf.operator.fixtures.RunningOperator;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The node that dies ran the leading operator, the controller-manager, or an admission webhook. */
@Tag("full")
class HealingWithoutLeadersIT {
  @RegisterExtension final HealingFixture healing = new HealingFixture();
  private final Applications apps = new Applications(healing);

  /** The role of an operator whose leader runs on node d. */
  private final class Standby implements Leadership {
    volatile boolean leads;

    @Override
    public boolean leads() {
      return leads;
    }

    @Override
    public boolean isExclusive() {
      return leads;
    }

    @Override
    public Optional<String> nodeOfOtherLeader() {
      return Optional.of(healing.full("d")).filter(_ -> !leads);
    }
  }

  @Test
  @OwnOperator
  void aStandbyMarksOnlyThePodsOfTheLeadersNodeAndHealsOnceItLeads() {
    healing.policy(
        "heal", QUICK.replace("maxUnhealthy: 1", "maxUnhealthy: 2") + ", steps: [{cordon: {}}]");
    apps.sparePod("beside-leader", "d");
    apps.sparePod("elsewhere", "c");
    healing.stopOperator();
    var role = new Standby();
    var fixture = healing.fixture;
    try (var standby =
        RunningOperator.start(fixture.api::newOperatorClient, fixture.namespace, role)) {
      healing.die("c");
      healing.die("d");

      await().atMost(SOON).until(() -> !apps.isReady("beside-leader"));
      assertThat(apps.isReady("elsewhere")).isTrue();
      assertThat(healing.healings()).isEmpty();
      assertThat(healing.status("heal").notReadyNodes()).isEmpty();
      assertThat(fixture.status().memberCounts().failed()).isZero();

      role.leads = true;
      standby.lead();
      healing.awaitSteps("heal", StepPhase.DONE);
      await().atMost(SOON).until(() -> !apps.isReady("elsewhere"));
    }
  }

  @Test
  @OwnOperator
  void aPausedLeaderSendsNothingUntilItContinues() {
    healing.stopOperator();
    var role = new Standby();
    role.leads = true;
    var fixture = healing.fixture;
    try (var _ = RunningOperator.start(fixture.api::newOperatorClient, fixture.namespace, role)) {
      fixture.event("before", "");
      await().atMost(SOON).until(() -> healing.events().size() == 1);

      role.leads = false;
      fixture.event("meanwhile", "");
      await().during(Duration.ofSeconds(3)).atMost(SOON).until(() -> healing.events().size() == 1);

      role.leads = true;
      await().atMost(SOON).until(() -> healing.events().size() == 2);
    }
  }

  @Test
  @OwnOperator
  void onlyAClusterThatAPolicyNamesCanDeclareAMachineGone() {
    healing.policy("heal", QUICK);
    healing.stopOperator();
    var fixture = healing.fixture;
    try (var operator = RunningOperator.start(fixture.api::newOperatorClient, fixture.namespace)) {
      healing.die("d");
      await().atMost(SOON).until(() -> operator.agents.isMachineGone(healing.full("d")));

      fixture.api.kubectl("delete", "serfhealingpolicy", healing.full("heal"));

      await().atMost(SOON).until(() -> !operator.agents.isMachineGone(healing.full("d")));
    }
  }

  /** This API server has no controller-manager. */
  @Test
  void theOperatorWritesTheEndpointsOfALostControlPlaneNode() {
    var api = healing.fixture.api;
    api.kubectl("label", "node", healing.full("d"), "node-role.kubernetes.io/control-plane=");
    healing.policy("heal", QUICK);
    var pods = List.of(apps.readyPod("stays", "a"), apps.readyPod("lost", "d"));
    apps.service("web", "", pods);
    apps.service("peers", "publishNotReadyAddresses: true", pods);

    healing.die("d");
    healing.awaitPolicy("heal", status -> !status.notReadyNodes().isEmpty());
    await().atMost(SOON).until(() -> apps.endpoints("web").equals(List.of(true, false)));
    assertThat(apps.endpoints("peers")).containsExactly(true, true);

    healing.comeBack("d");
    healing.patchStatus(
        "node/" + healing.full("d"), "{conditions: [{type: Ready, status: 'True'}]}");
    await().atMost(SOON).until(() -> apps.endpoints("web").equals(List.of(true, true)));
  }

  @Test
  void podsThatAWebhookOnTheLostNodeProtectsAreNotReportedAsMarked() {
    healing.policy("heal", QUICK);
    var pod = apps.sparePod("web", "d");
    var example =
        pod.edit()
            .withNewMetadata()
            .withNamespace(healing.fixture.namespace)
            .withName("example")
            .endMetadata()
            .build();
    var scope =
        "namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: %s}}"
            .formatted(healing.fixture.namespace);
    try (var _ = new HangingWebhook(healing.fixture, example, scope, "timeoutSeconds: 2")) {
      healing.die("d");

      var status = healing.awaitCondition("heal", "ReportingReady", "WriteFailed");

      assertThat(status.condition("ReportingReady").orElseThrow().message())
          .contains("1 pods cannot be marked", "failed calling webhook");
      assertThat(status.notReadyNodes()).isEmpty();
      assertThat(healing.eventNotes("PodsNotReady")).isEmpty();
    }
    await().atMost(SOON).until(() -> !apps.isReady("web"));
  }
}
