package io.kserf.operator;

import static io.kserf.operator.HealingFixture.QUICK;
import static io.kserf.operator.HealingFixture.SOON;
import static io.kserf.operator.HealingFixture.TAINT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.kserf.api.v1alpha1.HealingOutcome;
import io.kserf.api.v1alpha1.SerfHealingPolicyStatus;
import io.kserf.api.v1alpha1.StepState;
import io.kserf.operator.kube.Edits;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Healing at a real API server: what is done to nodes, and undone. */
@Order(1)
class SerfHealingPolicyIT {
  private static final String STEPS =
      "steps: [{taint: {key: kserf.io/unreachable, effect: NoExecute}}, {cordon: {}}]";

  @RegisterExtension final HealingFixture healing = new HealingFixture();

  @Test
  void aNodeThatDiesIsMarkedTaintedAndCordonedAndAllIsUndoneWhenItIsBack() {
    healing.policy("heal", QUICK + ", " + STEPS);

    healing.die("d");

    healing.awaitSteps("heal", StepState.DONE, StepState.DONE);
    assertThat(healing.kubectlNode("d", "{.spec.unschedulable}")).isEqualTo("true");
    assertThat(healing.kubectlNode("d", "{.spec.taints[?(@.key==\"" + TAINT + "\")].effect}"))
        .isEqualTo("NoExecute");
    var active = healing.status("heal").active().getFirst();
    assertThat(active.reason()).contains("agents say failed", "Lease is overdue");
    await().atMost(SOON).until(() -> healing.eventNotes("StepCompleted").size() == 2);
    assertThat(healing.eventNotes("HealingStarted")).hasSize(1);

    healing.comeBack("d");

    healing.awaitEnd("heal", HealingOutcome.RECOVERED);
    healing.assertUntouched("d");
    await().atMost(SOON).until(() -> healing.eventNotes("StepReverted").size() == 2);
    assertThat(healing.eventNotes("StepReverted"))
        .satisfiesExactlyInAnyOrder(
            said -> assertThat(said).contains("cordon"),
            said -> assertThat(said).contains("taint"));
    assertThat(healing.fixture.api.kubectl("get", "shp", healing.fixture.policyName("heal")))
        .contains("heal", "Enforce");
  }

  /** https://github.com/DataDog/draino/pull/91 */
  @Test
  void aCordonByAUserStays() {
    healing.fixture.api.kubectl("cordon", healing.full("d"));
    healing.policy("heal", QUICK + ", " + STEPS);

    healing.die("d");
    healing.awaitSteps("heal", StepState.DONE, StepState.ALREADY_PRESENT);
    healing.comeBack("d");
    healing.awaitEnd("heal", HealingOutcome.RECOVERED);

    assertThat(healing.node("d").getSpec().getUnschedulable()).isTrue();
    assertThat(healing.hasTaint("d", TAINT)).isFalse();
  }

  /** https://github.com/planetlabs/draino/issues/17 */
  @Test
  void aStepThatAUserRevertsIsNotRepeatedAndTheirLaterCordonStays() {
    healing.policy("heal", QUICK + ", " + STEPS);
    healing.die("d");
    healing.awaitSteps("heal", StepState.DONE, StepState.DONE);

    healing.fixture.api.kubectl("uncordon", healing.full("d"));
    await()
        .during(Duration.ofSeconds(4))
        .atMost(SOON)
        .until(
            () -> {
              var node = healing.node("d");
              return !Boolean.TRUE.equals(node.getSpec().getUnschedulable())
                  && node.getMetadata().getAnnotations().values().stream()
                      .noneMatch(marks -> marks.contains("cordon"));
            });
    healing.fixture.api.kubectl("cordon", healing.full("d"));

    healing.comeBack("d");
    healing.awaitEnd("heal", HealingOutcome.RECOVERED);
    assertThat(healing.node("d").getSpec().getUnschedulable()).isTrue();
    assertThat(healing.hasTaint("d", TAINT)).isFalse();
  }

  /** Some tools write the whole list of a node's taints as they had read it earlier. */
  @Test
  void aTaintThatAnotherClientOverwritesAtOnceIsRestoredAndOneThatItBringsBackIsRemoved() {
    healing.policy("heal", QUICK + ", " + STEPS);
    var untainted = healing.node("d");

    var diedAt = Instant.now();
    healing.die("d");
    var tainted = awaitTaint(true);
    overwriteTaints(untainted, diedAt);
    awaitTaint(true);
    healing.awaitSteps("heal", StepState.DONE, StepState.DONE);

    var backAt = Instant.now();
    healing.comeBack("d");
    awaitTaint(false);
    overwriteTaints(tainted, backAt);
    healing.awaitEnd("heal", HealingOutcome.RECOVERED);
    awaitTaint(false);
  }

  private Node awaitTaint(boolean there) {
    return healing
        .fixture
        .client
        .nodes()
        .withName(healing.full("d"))
        .waitUntilCondition(
            node ->
                node.getSpec().getTaints().stream().anyMatch(of -> of.getKey().equals(TAINT))
                    == there,
            SOON.toSeconds(),
            TimeUnit.SECONDS);
  }

  /**
   * Writes the list of taints, and sets the time that the API server has recorded for that write:
   * on a busy machine this test cannot act at once.
   */
  private void overwriteTaints(Node earlier, Instant at) {
    var node = healing.fixture.client.nodes().withName(healing.full("d"));
    node.patch(
        new PatchContext.Builder()
            .withPatchType(PatchType.JSON_MERGE)
            .withFieldManager("tool")
            .build(),
        "{\"spec\": {\"taints\": %s}}"
            .formatted(Serialization.asJson(earlier.getSpec().getTaints())));
    Edits.retryOnConflict(
        () -> {
          var written = node.get();
          written.getMetadata().getManagedFields().stream()
              .filter(fields -> fields.getManager().equals("tool"))
              .forEach(fields -> fields.setTime(at.toString()));
          // The API server ignores an update of these times alone.
          written.getMetadata().getLabels().put("overwritten", Long.toString(at.getEpochSecond()));
          healing.fixture.client.resource(written).update();
        });
  }

  @Test
  void aDeadAgentOnALiveNodeGetsANewPodOnlyIfThePolicySaysSo() {
    healing.policy("heal", QUICK + ", " + STEPS);

    healing.hangAgent("d");

    healing.awaitPolicy(
        "heal",
        status ->
            status.pendingNodes().stream().anyMatch(of -> of.diagnosis().equals("AgentDown")));
    healing.nothingHappens();
    assertThat(healing.fixture.fakeNodes.dying()).isEmpty();

    healing.policy("heal", QUICK + ", agentRestartDelay: 2s, " + STEPS);

    healing.awaitEnd("heal", HealingOutcome.AGENT_RESTARTED);
    await().atMost(SOON).until(() -> healing.fixture.fakeNodes.dying().contains(healing.full("d")));
    assertThat(healing.fixture.fakeNodes.dying()).hasSize(1);
    healing.assertUntouched("d");
  }

  @Test
  void inAStormNothingIsDoneAndTheNumbersAreReported() {
    healing.policy("heal", QUICK + ", " + STEPS);

    healing.fallSilent("c", "d");

    var status = healing.awaitCondition("heal", "StormActive", "TooManyUnhealthy");
    assertThat(status.condition("StormActive").orElseThrow().message())
        .contains("2 of 4 nodes are unhealthy, and at most 1 may be");
    assertThat(status.condition("HealingAllowed").orElseThrow().reason()).isEqualTo("Storm");
    healing.nothingHappens();
    healing.assertUntouched("c");
    healing.assertUntouched("d");
  }

  @Test
  void aNodeThatAUserOrAToolMaintainsIsNotHealedAndTheStatusSaysWhy() {
    healing.policy("heal", QUICK + ", " + STEPS);
    healing.fixture.api.kubectl("annotate", "node", healing.full("d"), "kserf.io/paused=true");

    healing.die("d");

    awaitBlocked("Paused");
    healing.fixture.api.kubectl("taint", "node", healing.full("d"), "medik8s.io/drain:NoSchedule");
    healing.fixture.api.kubectl("annotate", "node", healing.full("d"), "kserf.io/paused-");
    assertThat(awaitBlocked("Exempt").pendingNodes().getFirst().reason())
        .contains("taint medik8s.io/drain");
    healing.assertUntouched("d");
    healing.fixture.api.kubectl("taint", "node", healing.full("d"), "medik8s.io/drain-");
    healing.awaitSteps("heal", StepState.DONE, StepState.DONE);

    // A node that is under maintenance when it is back stays cordoned.
    healing.fixture.api.kubectl("taint", "node", healing.full("d"), "medik8s.io/drain:NoSchedule");
    healing.comeBack("d");
    var steps = healing.awaitEnd("heal", HealingOutcome.RECOVERED).history().getFirst().steps();
    assertThat(steps).anyMatch(step -> step.contains("it stays cordoned: taint medik8s.io/drain"));
    assertThat(healing.node("d").getSpec().getUnschedulable()).isTrue();
    assertThat(healing.hasTaint("d", TAINT)).isFalse();
  }

  private SerfHealingPolicyStatus awaitBlocked(String by) {
    return healing.awaitPolicy(
        "heal", status -> status.pendingNodes().stream().anyMatch(of -> by.equals(of.blockedBy())));
  }

  /** Policies are also reconciled every 30 s; with that alone the test would take far longer. */
  @Test
  void pausingAndResumingAPolicyTakesEffectAtOnce() {
    healing.policy("heal", QUICK + ", " + STEPS);

    await()
        .atMost(Duration.ofSeconds(90))
        .untilAsserted(
            () -> {
              for (int i = 0; i < 3; i++) {
                pause(true);
                healing.awaitCondition("heal", "HealingAllowed", "Paused");
                pause(false);
                healing.awaitCondition("heal", "HealingAllowed", "WithinLimits");
              }
            });
  }

  private void pause(boolean paused) {
    healing
        .fixture
        .healingPolicy("heal")
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"metadata\": {\"annotations\": {\"kserf.io/paused\": \"%s\"}}}".formatted(paused));
  }

  @Test
  @OwnOperator
  void onlyAPolicyThatHasSomethingToUndoNeedsAnOperatorToBeDeleted() {
    healing.policy("heal", QUICK + ", " + STEPS);
    healing.policy("watch", QUICK + ", mode: Observe, " + STEPS);
    healing.die("d");
    healing.awaitSteps("heal", StepState.DONE, StepState.DONE);
    healing.awaitSteps("watch", StepState.DRY_RUN, StepState.DRY_RUN);
    assertThat(finalizers("heal")).contains("serfhealingpolicies.kserf.io/finalizer");
    assertThat(finalizers("watch")).isEmpty();

    healing.comeBack("d");
    healing.awaitEnd("heal", HealingOutcome.RECOVERED);

    await().atMost(SOON).until(() -> finalizers("heal").isEmpty());
    healing.stopOperator();
    healing.fixture.api.kubectl(
        "delete",
        "shp",
        healing.fixture.policyName("heal"),
        healing.fixture.policyName("watch"),
        "--timeout=60s");
    healing.startOperator();
  }

  private String finalizers(String policy) {
    return healing.fixture.find(
        "serfhealingpolicy/" + healing.fixture.policyName(policy), "{.metadata.finalizers}");
  }

  @Test
  void stepsAreUndoneWhenThePolicyOrItsSerfClusterIsDeleted() {
    healing.policy("heal", QUICK + ", " + STEPS);
    healing.die("d");
    healing.awaitSteps("heal", StepState.DONE, StepState.DONE);

    healing.fixture.api.kubectl(
        "delete", "shp", healing.fixture.policyName("heal"), "--timeout=60s");

    healing.assertUntouched("d");
    healing.policy("heal", QUICK + ", " + STEPS);
    healing.awaitSteps("heal", StepState.DONE, StepState.DONE);

    healing.fixture.client.resource(healing.fixture.cluster()).delete();

    healing.awaitEnd("heal", HealingOutcome.RELEASED);
    healing.awaitCondition("heal", "Ready", "ClusterNotFound");
    healing.assertUntouched("d");
  }

  @Test
  void stepsAreUndoneForANodeThatIsBackWithoutAMember() {
    healing.policy("heal", QUICK + ", " + STEPS);
    healing.die("d");
    healing.awaitSteps("heal", StepState.DONE, StepState.DONE);

    healing.comeBackAndLeave("d");

    healing.awaitEnd("heal", HealingOutcome.RELEASED);
    healing.assertUntouched("d");
  }

  @Test
  void aPausedHealingIsReportedWithTheReason() {
    healing.policy("heal", QUICK.replace("delay: 0s", "delay: 60s") + ", " + STEPS);
    healing.die("d");
    healing.awaitSteps("heal", StepState.DONE, StepState.RUNNING);

    healing.fixture.api.kubectl("annotate", "node", healing.full("d"), "kserf.io/paused=true");

    healing.awaitPolicy(
        "heal",
        status ->
            status.active().size() == 1
                && status.pendingNodes().stream().anyMatch(of -> "Paused".equals(of.blockedBy())));
    assertThat(healing.node("d").getSpec().getUnschedulable()).isNotEqualTo(Boolean.TRUE);
  }

  @Test
  void ofTwoPoliciesTheSecondFindsWhatTheFirstHasDone() {
    healing.policy("first", QUICK + ", " + "steps: [{cordon: {}}]");
    healing.die("d");
    healing.awaitSteps("first", StepState.DONE);

    healing.policy("second", QUICK + ", " + "steps: [{cordon: {}}]");

    healing.awaitSteps("second", StepState.ALREADY_PRESENT);
    healing.comeBack("d");
    healing.awaitEnd("first", HealingOutcome.RECOVERED);
    healing.awaitEnd("second", HealingOutcome.RECOVERED);
    healing.assertUntouched("d");
  }
}
