package io.kserf.operator.healing;

import static io.kserf.operator.healing.HealingFixture.QUICK;
import static io.kserf.operator.healing.HealingFixture.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.kserf.api.v1alpha1.healing.HealingOutcome;
import io.kserf.api.v1alpha1.healing.SerfHealingStatus.StepStatus;
import io.kserf.api.v1alpha1.healing.SerfHealingStatusBuilder;
import io.kserf.api.v1alpha1.healing.StepPhase;
import io.kserf.operator.fixtures.ClusterFixture;
import io.kserf.operator.fixtures.OwnOperator;
import io.kserf.operator.fixtures.RunningOperator;
import io.kserf.operator.kube.Edits;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Healing when the operator is stopped in the middle, or lacks permissions. */
@OwnOperator
@Tag("full")
class HealingInterruptedIT {
  private static final String STEPS =
      "steps: [{taint: {key: status-taint.cluster-autoscaler.kubernetes.io/kserf-unreachable, effect: NoSchedule}}, {event: {name: node-lost}},"
          + " {cordon: {}}]";

  private static final StepPhase[] ALL_DONE =
      Collections.nCopies(3, StepPhase.DONE).toArray(StepPhase[]::new);

  @RegisterExtension final HealingFixture healing = new HealingFixture();

  @Test
  void aStepThatWasDoneButNotRecordedIsNotRepeatedAndIsUndone() {
    healing.policy("heal", QUICK + ", " + STEPS);
    healing.die("d");
    healing.awaitSteps("heal", ALL_DONE);
    healing.stopOperator();
    forgetTheLastSteps();
    var taints = healing.node("d").getSpec().getTaints();

    healing.startOperator();

    healing.awaitSteps("heal", ALL_DONE);
    assertThat(healing.node("d").getSpec().getTaints()).as("not twice").isEqualTo(taints);
    assertThat(healing.events()).filteredOn(event -> event.startsWith("node-lost ")).hasSize(1);
    healing.comeBack("d");
    healing.awaitEnd("heal", HealingOutcome.RECOVERED);
    healing.assertUntouched("d");
  }

  @Test
  void afterOperatorAndAgentsRestartANodeGetsNoSecondJobAndNoTimeToReboot() {
    healing.policy(
        "heal",
        QUICK
            + ", steps: [{timeout: 10m, job: {template: {spec: {restartPolicy: Never, containers:"
            + " [{name: a, image: a}]}}}}, {event: {name: lost}}]");
    healing.die("d");
    var jobs = healing.fixture.client.batch().v1().jobs().inNamespace(healing.fixture.namespace);
    await().atMost(SOON).until(() -> jobs.list().getItems().size() == 1);

    healing.stopOperator();
    healing.forgetFailedMembers();
    healing.patchStatus(
        "node/" + healing.full("d"), "{conditions: [{type: Ready, status: Unknown}]}");
    healing.startOperator();
    healing.complete(jobs.list().getItems().getFirst());

    healing.awaitSteps("heal", StepPhase.DONE, StepPhase.DONE);
    assertThat(jobs.list().getItems()).hasSize(1);
  }

  @Test
  void anOperatorThatStopsLeavesTheConditionOfADeadNode() {
    healing.policy("heal", QUICK + ", steps: []");
    var condition = "{.status.conditions[?(@.type==\"SerfReachable\")]}";
    healing.die("d");
    await().atMost(SOON).until(() -> healing.kubectlNode("d", condition).contains("NodeDown"));
    var before = healing.kubectlNode("d", condition);

    healing.stopOperator();
    healing.startOperator();

    healing.die("c");
    await().atMost(SOON).until(() -> healing.kubectlNode("c", condition).contains("NodeDown"));
    assertThat(healing.kubectlNode("d", condition)).isEqualTo(before);
  }

  /** The restored objects have new UIDs, no status and no owners. */
  @Test
  void aHealingThatIsRestoredFromABackupUndoesItsMarksAndRepeatsNothing() {
    healing.policy("heal", QUICK + ", " + STEPS);
    healing.die("d");
    healing.awaitSteps("heal", ALL_DONE);
    healing.stopOperator();
    var backup = healing.healing("heal").orElseThrow();
    var stored = healing.fixture.client.resource(backup);
    // The stopped operator may have a request in flight, which cannot add a finalizer after this.
    stored.delete();
    stored.patch(PatchContext.of(PatchType.JSON_MERGE), "{\"metadata\": {\"finalizers\": null}}");
    await().atMost(SOON).until(() -> stored.get() == null);
    var metadata = backup.getMetadata();
    backup.setMetadata(
        new ObjectMetaBuilder()
            .withName(metadata.getName())
            .withFinalizers(metadata.getFinalizers())
            .build());
    backup.setStatus(null);
    healing.fixture.client.resource(backup).create();
    healing.comeBack("d");

    healing.startOperator();

    healing.awaitEnd("heal", HealingOutcome.RELEASED);
    healing.assertUntouched("d");
    assertThat(healing.events()).filteredOn(event -> event.startsWith("node-lost ")).hasSize(1);
  }

  @Test
  void withTheBasePermissionsAPolicyObservesAndOneThatEnforcesReportsWhatIsMissing() {
    var api = healing.fixture.api;
    var user = healing.fixture.namespace;
    for (var role : List.of("kserf-operator", "kserf-operator-nodes")) {
      api.kubectl(
          "create",
          "clusterrolebinding",
          user + "-" + role,
          "--clusterrole=" + role,
          "--user=" + user);
    }
    api.kubectl(
        "create",
        "rolebinding",
        user,
        "-n",
        "kube-node-lease",
        "--role=kserf-node-leases",
        "--user=" + user);
    healing.stopOperator();

    try (var _ = RunningOperator.start(() -> api.newClientOf(user), healing.fixture.namespace)) {
      healing.fixture.policy("heal", QUICK + ", " + STEPS);
      healing.policy("watch", QUICK + ", mode: Observe, " + STEPS);
      healing.die("d");

      assertThat(ClusterFixture.message(healing.awaitCondition("heal", "Ready", "Forbidden")))
          .contains("patch nodes", "the permissions for healing");
      healing.awaitSteps("watch", StepPhase.DRY_RUN, StepPhase.DRY_RUN, StepPhase.DRY_RUN);
      healing.awaitPolicy(
          "watch", status -> status.notReadyNodes().equals(List.of(healing.full("d"))));
      healing.comeBack("d");
      healing.awaitEnd("watch", HealingOutcome.RECOVERED);
      healing.awaitCondition("watch", "ReportingReady", "AsExpected");
      assertThat(healing.healings()).hasSize(1);
    }
  }

  /**
   * Sets the status as an operator leaves it that dies before it records the result of the event.
   */
  private void forgetTheLastSteps() {
    // The stopped operator may still have had a request in flight.
    Edits.retryOnConflict(
        () -> {
          var current = healing.healing("heal").orElseThrow();
          var steps = current.getStatus().steps();
          var event = steps.get(1);
          var forgotten =
              List.of(
                  steps.getFirst(),
                  StepStatus.of(event.name(), StepPhase.RUNNING, event.startTime()),
                  StepStatus.of(steps.getLast().name(), StepPhase.PENDING, null));
          current.setStatus(
              SerfHealingStatusBuilder.builder(current.getStatus()).steps(forgotten).build());
          healing.fixture.client.resource(current).updateStatus();
        });
  }
}
