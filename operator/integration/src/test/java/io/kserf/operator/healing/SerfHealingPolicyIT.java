package io.kserf.operator.healing;

import static io.kserf.operator.healing.HealingFixture.QUICK;
import static io.kserf.operator.healing.HealingFixture.SOON;
import static io.kserf.operator.healing.HealingFixture.TAINT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.kserf.api.v1alpha1.healing.BlockedBy;
import io.kserf.api.v1alpha1.healing.Diagnosis;
import io.kserf.api.v1alpha1.healing.HealingOutcome;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.api.v1alpha1.healing.StepPhase;
import io.kserf.operator.fixtures.ClusterFixture;
import io.kserf.operator.kube.Edits;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Healing at a real API server: what is done to nodes, and undone. */
@Order(1)
@Tag("full")
class SerfHealingPolicyIT {
  private static final String STEPS =
      "steps: [{after: 0s, taint: {key: status-taint.cluster-autoscaler.kubernetes.io/kserf-unreachable, effect: NoExecute}}, {cordon: {}}]";

  @RegisterExtension final HealingFixture healing = new HealingFixture();

  @Test
  void aNodeThatDiesIsMarkedTaintedAndCordonedAndAllIsUndoneWhenItIsBack() {
    healing.policy("heal", QUICK + ", " + STEPS);

    healing.die("d");

    healing.awaitSteps("heal", StepPhase.DONE, StepPhase.DONE);
    assertThat(healing.kubectlNode("d", "{.spec.unschedulable}")).isEqualTo("true");
    assertThat(healing.kubectlNode("d", "{.spec.taints[?(@.key==\"" + TAINT + "\")].effect}"))
        .isEqualTo("NoExecute");
    var created = healing.healing("heal").orElseThrow();
    var name = created.getMetadata().getName();
    assertThat(created.getSpec().evidence())
        .contains("agents report its member as failed", "Lease is overdue");
    await()
        .atMost(SOON)
        .untilAsserted(
            () ->
                assertThat(healing.fixture.api.kubectl("get", "serfhealings", name))
                    .containsPattern("NAME +NODE +MODE +DIAGNOSIS +STEP +READY +REASON +AGE")
                    .containsPattern(
                        "%s +%s +Enforce +NodeDown +True +Healed"
                            .formatted(name, healing.full("d"))));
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
    await("a finished healing can be deleted without an operator")
        .atMost(SOON)
        .until(() -> healing.healing("heal").orElseThrow().getFinalizers().isEmpty());
    assertThat(healing.healings())
        .singleElement()
        .satisfies(
            finished ->
                assertThat(finished.getMetadata().getLabels())
                    .containsKey(SerfHealing.FINISHED_LABEL));
  }

  /** https://github.com/DataDog/draino/pull/91 */
  @Test
  void aCordonByAUserStays() {
    healing.fixture.api.kubectl("cordon", healing.full("d"));
    healing.policy("heal", QUICK + ", " + STEPS);

    healing.die("d");
    healing.awaitSteps("heal", StepPhase.DONE, StepPhase.ALREADY_PRESENT);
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
    healing.awaitSteps("heal", StepPhase.DONE, StepPhase.DONE);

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
    healing.awaitSteps("heal", StepPhase.DONE, StepPhase.DONE);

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
  void aNodeWhoseKubeletOutlivesItsAgentIsNotHealed() {
    healing.policy("heal", QUICK + ", " + STEPS);

    healing.hangAgent("d");

    healing.awaitPolicy(
        "heal",
        status ->
            status.pendingNodes().stream().anyMatch(of -> of.diagnosis() == Diagnosis.AGENT_DOWN));
    assertThat(healing.healings()).isEmpty();
  }

  @Test
  void aStormIsReportedWithItsNumbers() {
    healing.policy("heal", QUICK + ", " + STEPS);

    healing.fallSilent("c", "d");

    var status = healing.awaitCondition("heal", "StormActive", "TooManyUnhealthy");
    assertThat(status.condition("StormActive").orElseThrow().message())
        .contains("2 of 4 nodes are unhealthy, and the limit is 1");
    assertThat(status.condition("HealingAllowed").orElseThrow().reason()).isEqualTo("Storm");
  }

  @Test
  void aPolicyThatCanNeverHealSaysWhy() {
    healing.fixture.policy("nobody", "nodeSelector: {matchLabels: {pool: mistyped}}, " + STEPS);
    healing.fixture.policy("few", "evidence: {minObservers: 4}, " + STEPS);

    healing.awaitCondition("nobody", "Ready", "NoNodesSelected");
    assertThat(ClusterFixture.message(healing.awaitCondition("few", "Ready", "TooFewAgents")))
        .contains("healing needs at least 5");
    assertThat(healing.fixture.api.kubectl("get", "shp", healing.fixture.policyName("nobody")))
        .contains("NoNodesSelected");
  }

  @Test
  void aNodeThatAUserOrAToolMaintainsIsNotHealedAndTheStatusSaysWhy() {
    healing.policy("heal", QUICK + ", " + STEPS);
    healing.fixture.api.kubectl("annotate", "node", healing.full("d"), "kserf.io/paused=true");

    healing.die("d");

    healing.awaitPending("heal", BlockedBy.PAUSED);
    healing.fixture.api.kubectl("taint", "node", healing.full("d"), "medik8s.io/drain:NoSchedule");
    healing.fixture.api.kubectl("annotate", "node", healing.full("d"), "kserf.io/paused-");
    assertThat(healing.awaitPending("heal", BlockedBy.EXEMPT).message())
        .contains("taint medik8s.io/drain");
    healing.assertUntouched("d");
    healing.fixture.api.kubectl("taint", "node", healing.full("d"), "medik8s.io/drain-");
    healing.awaitSteps("heal", StepPhase.DONE, StepPhase.DONE);

    // A node that is under maintenance when it is back stays cordoned.
    healing.fixture.api.kubectl("taint", "node", healing.full("d"), "medik8s.io/drain:NoSchedule");
    healing.comeBack("d");
    var steps = healing.awaitEnd("heal", HealingOutcome.RECOVERED).steps();
    assertThat(steps.getLast().message())
        .contains("the node stays cordoned: taint medik8s.io/drain");
    assertThat(healing.node("d").getSpec().getUnschedulable()).isTrue();
    assertThat(healing.hasTaint("d", TAINT)).isFalse();
  }

  /** Policies are also reconciled every 10 s; with that alone the test would take a minute. */
  @Test
  void pausingAndResumingAPolicyTakesEffectAtOnce() {
    healing.policy("heal", QUICK + ", " + STEPS);

    await()
        .atMost(Duration.ofSeconds(50))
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
            "{\"spec\": {\"suspend\": %s}}".formatted(paused));
  }

  @Test
  void afterAHealingIsDeletedOnlyTheStepsThatCanBeUndoneRunAgain() {
    healing.policy(
        "heal",
        QUICK.replace("cooldown: 0s", "cooldown: 10m")
            + ", steps: [{taint: {}}, {after: 0s, taint: {key: evicts, effect: NoExecute}}]");
    healing.die("d");
    healing.awaitSteps("heal", StepPhase.DONE, StepPhase.DONE);

    var name = healing.healing("heal").orElseThrow().getMetadata().getName();
    healing.fixture.api.kubectl("delete", "serfhealing", name, "--timeout=2m");

    healing.awaitHealing("heal", status -> status.blockedBy() == BlockedBy.COOLDOWN);
    assertThat(
            healing.kubectlNode(
                "d",
                "{.spec.taints[?(@.key=='status-taint.cluster-autoscaler.kubernetes.io/kserf-unreachable')].effect}"))
        .isEqualTo("NoSchedule");
    assertThat(healing.hasTaint("d", "evicts")).isFalse();
  }

  @Test
  void healingIsAllowedOnlyAfterTheFirstProbe() {
    healing.policy("heal", QUICK);

    assertThat(healing.hasBeenProbed()).isTrue();
  }

  /** The new Node even has the address of the failed member, and its Lease is overdue. */
  @Test
  void aNewNodeWithTheNameOfADeadOneIsNotTouched() {
    healing.policy("heal", QUICK + ", " + STEPS);
    healing.die("d");
    healing.awaitSteps("heal", StepPhase.DONE, StepPhase.DONE);

    healing.fixture.client.nodes().withName(healing.full("d")).delete();
    healing.createNode("d");

    healing.awaitEnd("heal", HealingOutcome.NODE_GONE);
    healing.awaitPolicy(
        "heal",
        status ->
            status.pendingNodes().stream()
                .anyMatch(of -> of.message().contains("it has no member")));
    assertThat(healing.healings()).hasSize(1);
    healing.assertUntouched("d");
  }

  @Test
  void stepsAreUndoneWhenThePolicyOrItsSerfClusterIsDeleted() {
    healing.policy("heal", QUICK + ", " + STEPS);
    healing.die("d");
    healing.awaitSteps("heal", StepPhase.DONE, StepPhase.DONE);

    healing.fixture.api.kubectl(
        "delete", "shp", healing.fixture.policyName("heal"), "--timeout=2m");

    healing.awaitEnd("heal", HealingOutcome.RELEASED);
    healing.assertUntouched("d");
    healing.policy("heal", QUICK + ", " + STEPS);
    healing.awaitSteps("heal", StepPhase.DONE, StepPhase.DONE);

    healing.fixture.client.resource(healing.fixture.cluster()).delete();

    healing.awaitEnd("heal", HealingOutcome.RELEASED);
    healing.awaitCondition("heal", "Ready", "ClusterNotFound");
    healing.assertUntouched("d");
  }

  @Test
  void stepsAreUndoneEvenIfAnEditHasMadeThePolicyInvalid() {
    healing.policy("heal", QUICK + ", " + STEPS);
    healing.die("d");
    healing.awaitSteps("heal", StepPhase.DONE, StepPhase.DONE);
    healing.fixture.policy("heal", QUICK + ", evidence: {addressTags: [storage]}, " + STEPS);
    healing.awaitCondition("heal", "Ready", "AddressTagMissing");

    healing.comeBack("d");

    healing.awaitEnd("heal", HealingOutcome.RECOVERED);
    healing.assertUntouched("d");
  }

  @Test
  void stepsAreUndoneForANodeThatIsBackWithoutAMember() {
    healing.policy("heal", QUICK + ", " + STEPS);
    healing.die("d");
    healing.awaitSteps("heal", StepPhase.DONE, StepPhase.DONE);

    healing.comeBackAndLeave("d");

    healing.awaitEnd("heal", HealingOutcome.RECOVERED);
    healing.assertUntouched("d");
  }
}
