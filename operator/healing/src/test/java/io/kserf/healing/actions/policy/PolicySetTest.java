package io.kserf.healing.actions.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.NodeAddress;
import io.fabric8.kubernetes.api.model.Taint;
import io.kserf.api.v1alpha1.healing.Diagnosis;
import io.kserf.api.v1alpha1.healing.HealingOutcome;
import io.kserf.api.v1alpha1.healing.HealingStepBuilder;
import io.kserf.api.v1alpha1.healing.SerfFence;
import io.kserf.api.v1alpha1.healing.SerfFenceSpec;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicySpec.Mode;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicySpecBuilder;
import io.kserf.api.v1alpha1.healing.SerfHealingSpecBuilder;
import io.kserf.api.v1alpha1.healing.SerfHealingStatus;
import io.kserf.api.v1alpha1.healing.SerfHealingStatus.StepStatus;
import io.kserf.api.v1alpha1.healing.SerfHealingStatusBuilder;
import io.kserf.api.v1alpha1.healing.StepPhase;
import io.kserf.api.v1alpha1.members.ObservedMemberStatus;
import io.kserf.healing.Healings;
import io.kserf.healing.actions.traffic.PodReadiness.Scope;
import io.kserf.healing.diagnosis.Finding;
import io.kserf.healing.diagnosis.NodeHealthBuilder;
import io.kserf.healing.evidence.ReportedCondition;
import io.kserf.healing.evidence.Timings;
import io.kserf.healing.permission.Action;
import io.kserf.healing.permission.NodeExemption;
import io.kserf.healing.permission.Permission.Allowed;
import io.kserf.healing.permission.Permission.Held;
import io.kserf.healing.permission.Verdict.Diagnosed;
import io.kserf.operator.common.resources.ClusterNode;
import io.kserf.operator.common.resources.Problem;
import io.kserf.operator.common.resources.ResourceNames;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class PolicySetTest {
  private static final String CORDON = "EXECUTE cordon n1";
  private static final String EVICT = "EXECUTE evict n1";
  private static final String UNCORDON = "UNDO cordon n1";
  private static final String SPEC =
      """
      steps: [{cordon: {}}, {after: 20s, evict: {}}]
      recovery: {stableFor: 5s}
      evidence: {rebootTimeout: 25s}
      """;

  private PolicyWorld world = new PolicyWorld(SPEC + "limits: {cooldown: 40s}");

  private SerfHealing startHealing() {
    world.lose("n1");
    world.runFor(5);
    assertThat(world.attempts).containsExactly(CORDON);
    return world.healings.getFirst();
  }

  /** Asserts that an attempt is made after this time, give or take two seconds. */
  private void assertAfter(int seconds, String attempt) {
    world.runFor(seconds - 2);
    assertThat(world.attempts).doesNotContain(attempt);
    world.runFor(4);
    assertThat(world.attempts).contains(attempt);
  }

  private void assertUntouchedFor(int seconds) {
    world.runFor(seconds);
    assertThat(world.healings).isEmpty();
    assertThat(world.podMarks).isEmpty();
    assertThat(world.conditionOf("n1").status()).isEqualTo("True");
  }

  @Test
  void aLostNodeIsHealedAndEverythingIsUndoneWhenItIsBack() {
    assertThat(world.pass.nextIn()).hasSeconds(10);
    var healing = startHealing();
    assertThat(world.pass.nextIn()).hasMillis(500);
    assertThat(world.podMarks).isEqualTo(Map.of("n1", Scope.SPARE));
    assertThat(world.conditionOf("n1")).isEqualTo(ReportedCondition.NODE_DOWN);
    assertThat(healing.getSpec().address()).isEqualTo("10.0.0.1");
    assertThat(healing.getSpec().lastHeartbeatTime()).isEqualTo(world.now.minusSeconds(7));
    assertAfter(15, EVICT);
    assertThat(world.podMarks).containsEntry("n1", Scope.ALL);

    world.restore("n1");
    assertAfter(5, UNCORDON);
    assertThat(world.podMarks).containsEntry("n1", Scope.NONE);
    assertThat(world.conditionOf("n1")).isEqualTo(ReportedCondition.MEMBER_ALIVE);
    assertThat(healing.getFinalizers()).isNotEmpty();
    world.runFor(7);
    assertThat(healing.getFinalizers()).isEmpty();
    assertThat(world.healings).containsExactly(healing);
  }

  @Test
  void aNodeWhoseAgentAloneHasFailedIsNotTouchedAndDoesNotCountTowardsTheLimit() {
    world.silentAgents.add("n1");
    world.setMember("n1", ObservedMemberStatus.FAILED, false);
    assertUntouchedFor(25);
    assertThat(world.conditionOf("n1")).isEqualTo(ReportedCondition.AGENT_DOWN);
    assertThat(world.health("n1").upSince()).isPresent();
    assertThat(world.result().budget().unhealthy()).isZero();
  }

  @Test
  void aMemberThatFailsWithoutBeingUnreachableNeedsTheLongerSilence() {
    world.silence("n1");
    world.setMember("n1", ObservedMemberStatus.FAILED, false);
    assertAfter(8, CORDON);
  }

  @Test
  void aProbeExpiresIfTheNextOneHangs() {
    startHealing();
    assertThat(world.health("n1").isProbed()).isTrue();
    world.answersProbes = false;
    world.runFor(4);
    assertThat(world.health("n1").isProbed()).isFalse();
  }

  @Test
  void aNodeThatIsBeingDeletedGetsNoHealing() {
    world.edit("n1", node -> node.getMetadata().setDeletionTimestamp(world.now.toString()));
    world.lose("n1");
    world.runFor(10);
    assertThat(world.health("n1").diagnosis()).isEqualTo(Diagnosis.NODE_DOWN);
    assertThat(world.healings).isEmpty();
  }

  @Test
  void theStatusSaysIfARemovalHasLeftTooFewAgents() {
    world = new PolicyWorld(SPEC, 3);
    world.edit("n1", node -> node.getMetadata().setDeletionTimestamp(world.now.toString()));
    world.lose("n1");
    world.runFor(10);

    var status =
        new PolicyStatusFactory(world.policy, world.now)
            .of(world.result(), Optional.empty(), List.of(), List.of(), List.of());
    assertThat(status.condition("HealingAllowed").orElseThrow().reason()).isEqualTo("TooFewAgents");
  }

  @Test
  void aFalseAlarmLengthensTheRequiredSilence() {
    world.setMember("n1", ObservedMemberStatus.ALIVE, true);
    assertUntouchedFor(2);
    world.restore("n1");
    world.runFor(1);
    world.lose("n1");
    assertAfter(7, CORDON);
  }

  @Test
  void anOperatorThatReachesAMinorityOfTheAgentsDoesNothing() {
    world.lose("n1", "n2", "n3");
    assertUntouchedFor(25);
    assertThat(world.health("n5").diagnosis()).isEqualTo(Diagnosis.INSUFFICIENT_DATA);
  }

  @ParameterizedTest
  @ValueSource(strings = {"deleted", "leaving", "cordoned", "joining"})
  void theSilentAgentsOfNodesThatComeOrGoDoNotCostTheMajority(String state) {
    for (var name : List.of("n2", "n3")) {
      world.silentAgents.add(name);
      world.members.remove(name);
      switch (state) {
        case "deleted" -> world.missingInWatch.add(name);
        case "cordoned" -> {
          world.edit(name, it -> it.getSpec().setUnschedulable(true));
          world.setMember(name, ObservedMemberStatus.LEFT, false);
        }
        case "leaving" ->
            world.edit(name, it -> it.getMetadata().setDeletionTimestamp(world.now.toString()));
        default ->
            world.edit(
                name,
                it -> {
                  it.getMetadata().setCreationTimestamp(world.now.toString());
                  it.getStatus().setConditions(List.of());
                });
      }
    }

    startHealing();
  }

  @Test
  void theDelayStartsAgainThirtySecondsAfterAStorm() {
    startHealing();
    world.lose("n2");
    world.runFor(20);
    assertThat(world.healings).hasSize(1);
    world.restore("n2");
    assertAfter(30 + 20, EVICT);
  }

  @Test
  void anAgentThatFallsSilentTogetherWithALostNodeCountsTowardsAStorm() {
    world.silentAgents.add("n2");
    world.lose("n1");
    assertAfter(9, CORDON);
  }

  @Test
  void nothingIsWrittenDuringAPauseAndTheDelayStartsAfterIt() {
    var spec = world.policy.getSpec();
    world.policy.setSpec(SerfHealingPolicySpecBuilder.builder(spec).suspend(true).build());
    world.lose("n1");
    assertUntouchedFor(25);
    world.policy.setSpec(spec);
    assertAfter(20, EVICT);
  }

  @Test
  void aPausedNodeIsNotTouched() {
    world.edit(
        "n1", it -> it.getMetadata().getAnnotations().put(NodeExemption.PAUSED_ANNOTATION, "true"));
    world.lose("n1");
    assertUntouchedFor(10);
  }

  @Test
  void aPolicyThatObservesChangesNothingAndItsDelayStartsWhenItEnforces() {
    var enforcing = world.policy.getSpec();
    world.policy.setSpec(Healings.policy(SPEC + "mode: Observe").getSpec());
    world.lose("n1");
    world.runFor(25);
    assertThat(world.attempts).isEmpty();
    assertThat(world.podMarks).isEmpty();
    assertThat(world.conditionOf("n2"))
        .isEqualTo(ReportedCondition.absent(ReportedCondition.REACHABLE));
    world.policy.setSpec(enforcing);
    assertAfter(20, EVICT);
  }

  @Test
  void aNodeWhoseLeaseCannotBeReadIsNotHealedAndItsDelayStartsAgain() {
    world.answersLeaseReads = false;
    world.lose("n1");
    world.runFor(25);
    assertThat(world.healings).isEmpty();
    assertThat(world.health("n1").finding().isSilent()).isFalse();
    assertThat(world.conditionOf("n1")).isEqualTo(ReportedCondition.MEMBER_ALIVE);
    world.answersLeaseReads = true;
    assertAfter(20, EVICT);
  }

  @Test
  void leasesAreReadAgainAfterAnExceptionInTheirCallback() {
    var lease = Objects.requireNonNull(world.leases.get("n1")).getMetadata();
    var version = lease.getResourceVersion();
    lease.setResourceVersion("not a number");
    world.lose("n1");
    assertThatThrownBy(() -> world.runFor(2)).isInstanceOf(NumberFormatException.class);

    lease.setResourceVersion(version);
    world.runFor(20);
    assertThat(world.attempts).contains(CORDON);
  }

  @Test
  void aLeaseIsNotOverdueWhileMostKubeletsCannotRenewTheirs() {
    world.silentKubelets.addAll(List.of("n2", "n3", "n4"));
    startHealing();
    world.runFor(33);
    world.silentKubelets.retainAll(List.of("n1"));
    assertAfter(14, EVICT);
  }

  @Test
  void aSecondFailureIsFlappingAndItsEvictionWaitsForTheCooldown() {
    startHealing();
    assertAfter(15, EVICT);
    world.restore("n1");
    assertAfter(5, UNCORDON);
    assertThat(world.health("n1").isFlapping()).isFalse();
    world.attempts.clear();
    startHealing();
    assertThat(world.health("n1").isFlapping()).isTrue();
    assertThat(world.healings).extracting(ResourceNames::nameOf).doesNotHaveDuplicates();
    assertAfter(33 + 20, EVICT);
  }

  @Test
  void anAnswerOfThePortRestartsTheDelayButDoesNotClearTheCondition() {
    startHealing();
    assertThat(world.reconnected).isEmpty();
    world.silentPorts.clear();
    world.runFor(10);
    assertThat(world.reconnected).containsExactly("n1");
    assertThat(world.conditionOf("n1")).isEqualTo(ReportedCondition.NODE_DOWN);
    assertThat(world.health("n1").isFlapping()).isFalse();
    world.silence("n1");
    assertAfter(21, EVICT);
    assertThat(world.health("n1").isFlapping()).isTrue();
  }

  @Test
  void aNodeThatHasShutDownLosesItsTrafficAndHasTimeToReboot() {
    world.silence("n1");
    world.setMember("n1", ObservedMemberStatus.LEFT, false);
    world.runFor(15);
    assertThat(world.podMarks).containsEntry("n1", Scope.SPARE);
    assertThat(world.conditionOf("n1")).isEqualTo(ReportedCondition.REBOOTING);
    world.setCondition("n1", "Ready", "Unknown", "");
    assertAfter(11, CORDON);
  }

  @ParameterizedTest
  @CsvSource({"true, NODE_DOWN", "false, REBOOTING"})
  void aMachineThatItsCloudHasStoppedGetsNoTimeToReboot(boolean isAccepted, Diagnosis expected) {
    world = new PolicyWorld("steps: [{fence: {acceptShutdownTaint: %s}}]".formatted(isAccepted));
    world.silence("n1");
    world.setMember("n1", ObservedMemberStatus.LEFT, false);
    world.setCondition("n1", "Ready", "Unknown", "");
    world.runFor(30);
    assertThat(world.health("n1").diagnosis()).isEqualTo(Diagnosis.REBOOTING);

    world.edit(
        "n1",
        it ->
            it.getSpec()
                .setTaints(
                    List.of(new Taint("NoSchedule", ClusterNode.SHUTDOWN_TAINT, null, null))));
    world.runFor(1);
    assertThat(world.health("n1").diagnosis()).isEqualTo(expected);
  }

  @Test
  void theOperatorKeepsConnectingToTheAgentOfALostNodeWithoutAMember() {
    world.members.remove("n1");
    world.silence("n1");
    world.runFor(10);
    assertThat(world.reconnected).isEmpty();
    world.runFor(10);
    assertThat(world.reconnected).containsExactly("n1");
  }

  @Test
  void aHealingContinuesAfterTheAgentsHaveForgottenTheMember() {
    startHealing();
    world.members.remove("n1");
    world.setCondition("n1", "Ready", "Unknown", "");
    assertAfter(23, EVICT);
  }

  @Test
  void aNewNodeDoesNotInheritTheFailedMemberOfItsName() {
    var healing = startHealing();
    world.edit(
        "n1",
        it -> {
          it.getMetadata().setUid("new");
          it.getMetadata().setCreationTimestamp(world.now.toString());
        });
    world.runFor(12);
    assertThat(healing.getStatus().outcome()).isEqualTo(HealingOutcome.NODE_GONE);
    assertThat(world.attempts).containsExactly(CORDON);
    assertThat(world.health("n1").diagnosis()).isEqualTo(Diagnosis.HEALTHY);
  }

  @Test
  void aMemberWithAnotherAddressSaysNothingAboutANode() {
    world.edit("n1", it -> it.getStatus().getAddresses().getFirst().setAddress("10.0.0.9"));
    world.lose("n1");
    assertUntouchedFor(10);
  }

  @Test
  void anAnswerFromAnAddressThatANewerNodeHasTakenIsNoSignOfLife() {
    startHealing();
    world.edit(
        "n2",
        it -> {
          it.getMetadata().setCreationTimestamp(world.now.toString());
          it.getStatus().getAddresses().add(new NodeAddress(PolicyWorld.ipOf("n1"), "InternalIP"));
        });
    world.silentPorts.clear();
    assertAfter(23, EVICT);
  }

  @Test
  void aStandbyOnlyMarksThePodsOnTheNodeOfTheLeader() {
    world.leads = false;
    world.lose("n1");
    assertUntouchedFor(10);
    world.nodeOfOtherLeader = Optional.of("n1");
    world.runFor(1);
    assertThat(world.podMarks).containsOnlyKeys("n1");
    world.leads = true;
    assertAfter(9, EVICT);
  }

  @Test
  void aLeaderThatMayHaveBeenReplacedUndoesNothing() {
    startHealing();
    world.isExclusive = false;
    world.restore("n1");
    world.runFor(10);
    assertThat(world.attempts).containsExactly(CORDON);
  }

  static Stream<Consumer<SerfHealing>> damages() {
    var cordoned = StepStatus.of("cordon", StepPhase.DONE, Instant.EPOCH);
    var withoutAction = HealingStepBuilder.builder().build();
    return Stream.of(
        it -> setProgress(it, List.of(cordoned)),
        it -> setProgress(it, List.of(cordoned, cordoned, cordoned)),
        it -> setProgress(it, List.of(cordoned, StepStatus.of("evict", null, null))),
        it ->
            it.setSpec(
                SerfHealingSpecBuilder.builder(it.getSpec())
                    .steps(List.of(withoutAction, withoutAction))
                    .build()));
  }

  private static void setProgress(SerfHealing healing, List<StepStatus> steps) {
    healing.setStatus(SerfHealingStatusBuilder.builder(healing.getStatus()).steps(steps).build());
  }

  @ParameterizedTest
  @MethodSource("damages")
  void aMalformedHealingStopsNoOtherAndCanBeDeleted(Consumer<SerfHealing> damage) {
    var malformed = startHealing();
    damage.accept(malformed);
    world.restore("n1");
    world.runFor(10);
    world.lose("n2");
    world.runFor(5);
    assertThat(world.attempts).containsExactly(CORDON, "EXECUTE cordon n2");

    malformed.getMetadata().setDeletionTimestamp(world.now.toString());
    world.runFor(1);
    assertThat(malformed.getFinalizers()).isEmpty();
  }

  @Test
  void aNodeThatWasDownGetsNoTimeToRebootAfterTheOperatorAndAllAgentsHaveRestarted() {
    world = new PolicyWorld("steps: []");
    world.lose("n1");
    world.runFor(10);
    world.setCondition("n1", "Ready", "Unknown", "NodeStatusUnknown");
    world.members.remove("n1");
    world.restartOperator();

    world.runFor(1);
    assertThat(world.health("n1").diagnosis()).isEqualTo(Diagnosis.UNCONFIRMED);
    world.runFor(15);
    assertThat(world.health("n1").diagnosis()).isEqualTo(Diagnosis.NODE_DOWN);
    assertThat(world.conditionOf("n1")).isEqualTo(ReportedCondition.NODE_DOWN);
  }

  @Test
  void aHealingDoesNotEndBecauseTheWatchLacksItsNode() {
    var healing = startHealing();
    world.missingInWatch.add("n1");
    world.runFor(5);
    assertThat(healing.isActive()).isTrue();

    world.policy.setSpec(Healings.policy(SPEC + "nodeSelector: {matchLabels: {a: b}}").getSpec());
    assertAfter(2, UNCORDON);
  }

  @Test
  void aHealingWaitsDuringATemporaryProblemAndIsUndoneWithoutItsSerfCluster() {
    startHealing();
    world.problem = Optional.of(Problem.temporary("Connecting", ""));
    world.runFor(25);
    assertThat(world.attempts).containsExactly(CORDON);
    world.problem = Optional.of(Problem.temporary(Problem.CLUSTER_NOT_FOUND, ""));
    assertAfter(2, UNCORDON);
    assertThat(world.conditionOf("n1"))
        .isEqualTo(ReportedCondition.absent(ReportedCondition.REACHABLE));
  }

  @Test
  void aPolicyThatNeedsACorrectionRunsNoStepButReleasesANodeThatIsBack() {
    startHealing();
    world.problem = Optional.of(Problem.permanent("Forbidden", ""));
    world.runFor(25);
    assertThat(world.attempts).containsExactly(CORDON);
    world.restore("n1");
    assertAfter(5, UNCORDON);
  }

  @Test
  void aDeletedHealingIsUndoneAndStartsTheCooldown() {
    var healing = startHealing();
    healing.getMetadata().setDeletionTimestamp(world.now.toString());
    assertAfter(2, UNCORDON);
    assertThat(healing.getFinalizers()).isEmpty();
    assertAfter(36 + 20, EVICT);
  }

  @Test
  void twoHealingsOfControlPlaneNodesThatWereCreatedTogetherTakeTurns() {
    world = new PolicyWorld(SPEC + "limits: {maxUnhealthy: 2}");
    world.lose("n1", "n2");
    for (var name : List.of("n1", "n2")) {
      world.edit(
          name,
          it -> it.getMetadata().getLabels().put("node-role.kubernetes.io/control-plane", ""));
      world.runFor(1);
      var down =
          NodeHealthBuilder.builder(world.health(name))
              .finding(Finding.of(Diagnosis.NODE_DOWN, ""))
              .build();
      world.create(
          HealingFactory.newHealing(world.policy, down, Mode.ENFORCE, List.of(), world.now),
          _ -> {});
    }
    world.runFor(10);
    assertThat(world.attempts).containsExactly(CORDON);
    assertThat(world.log.lines().toString()).containsOnlyOnce("is held (ControlPlane)");
    world.restore("n1");
    assertAfter(5, "EXECUTE cordon n2");
  }

  @Test
  void aVerdictIsConfirmedOnlyWhileNothingButItsAgeChanges() {
    var healing = startHealing();
    var earlier = world.pass.verdicts();
    var verdict = (Diagnosed) earlier.of(healing);
    world.runFor(5);
    assertThat(world.pass.verdicts().differ(earlier, healing)).isFalse();
    assertThat(mayContinue(healing, verdict)).isTrue();
    world.lose("n2");
    assertThat(world.pass.verdicts().differ(earlier, healing)).isTrue();
    assertThat(mayContinue(healing, verdict)).isFalse();
  }

  @Test
  void anAttemptStopsWhenItsEvidenceExpires() {
    var healing = startHealing();
    var verdict = (Diagnosed) world.verdicts().of(healing);
    world.now = world.now.plus(Timings.EVIDENCE_LIFETIME);

    assertThat(mayContinue(healing, verdict)).isFalse();
  }

  private boolean mayContinue(SerfHealing healing, Diagnosed atStart) {
    return world.permissions.allows(
        new Action.ContinueAttempt(healing, atStart, world.verdicts().of(healing)));
  }

  @Test
  void aFenceLearnsOfAStormAndGetsNoEvidenceFromADeletedPolicy() {
    var healing = startHealing().getSpec();
    var fence = new SerfFence();
    var settings = Healings.policy("steps: [{fence: {}}]").getSpec().steps().getFirst().fence();
    fence.setSpec(
        new SerfFenceSpec(
            healing.node(),
            healing.node(),
            healing.policy(),
            healing.clusterRef(),
            "",
            world.now,
            false,
            "30s",
            "1m",
            settings));
    assertThat(world.pass.verdicts().of(fence).orElseThrow())
        .matches(
            it ->
                it.limits() instanceof Allowed
                    && world.permissions.allows(new Action.ReleaseMachine(it)));
    world.lose("n2");
    assertThat(world.pass.verdicts().of(fence).orElseThrow())
        .matches(
            it ->
                it.limits() instanceof Held
                    && !world.permissions.allows(new Action.ReleaseMachine(it)));
    world.policy.getMetadata().setDeletionTimestamp(world.now.toString());
    assertThat(world.pass.verdicts().of(fence)).isEmpty();
  }

  @Test
  void nodesThatFailTogetherRespectTheStartRateAndTheSecondGetsItsFullDelay() {
    world = new PolicyWorld(SPEC + "limits: {maxUnhealthy: 2, maxStartsPerMinute: 1}");
    world.lose("n1", "n2");
    assertAfter(3 + 60 + 20, "EXECUTE evict n2");
  }

  @Test
  void onlyFinishedHealingsBeyondTheHistoryAreDeletedAndOnlyAfterTheirCooldown() {
    for (int i = 0; i < 21; i++) {
      addFinished(Healings.of(world.policy, "gone" + i, world.now.minusSeconds(70 + i)));
    }
    startHealing();
    assertThat(world.healings).hasSize(22);
    world.runFor(6);
    assertThat(world.healings)
        .hasSize(21)
        .extracting(ResourceNames::nameOf)
        .doesNotContain("gone20-1");
  }

  @Test
  void theHealingOfADegradedNodeIsKeptForAsLongAsItCountsTowardsTheHourlyLimit() {
    for (int i = 0; i < 21; i++) {
      var healing = Healings.of(world.policy, "gone" + i, world.now.minusSeconds(3_560 + i));
      healing.setSpec(
          SerfHealingSpecBuilder.builder(healing.getSpec()).diagnosis(Diagnosis.DEGRADED).build());
      addFinished(healing);
    }
    world.runFor(15);
    assertThat(world.healings).hasSize(21);
    world.runFor(10);
    assertThat(world.healings).hasSize(20);
  }

  private void addFinished(SerfHealing healing) {
    healing.setStatus(
        SerfHealingStatusBuilder.builder(SerfHealingStatus.empty())
            .outcome(HealingOutcome.NODE_GONE)
            .completionTime(healing.getSpec().startTime())
            .build());
    world.healings.add(healing);
  }

  @Test
  void allAgentsAreCheckedOnceAfterALoss() {
    world.lose("n1");
    assertThat(world.verified).hasSize(5);
    world.runFor(2);
    world.verified.clear();
    world.runFor(2);
    assertThat(world.verified).containsExactly("n1");
  }

  @Test
  void theAgentOfAMemberThatHasLeftIsChecked() {
    world.setMember("n1", ObservedMemberStatus.LEFT, false);
    world.runFor(1);
    assertThat(world.verified).containsExactly("n1");
  }

  @Test
  void evidenceFromTheTimeWithoutAMajorityDoesNotCount() {
    world.lose("n1", "n2", "n3");
    world.silentKubelets.retainAll(List.of("n1"));
    world.runFor(20);
    world.restore("n2");
    world.restore("n3");
    world.runFor(1);
    assertThat(world.health("n1").diagnosis()).isEqualTo(Diagnosis.UNCONFIRMED);
  }

  @Test
  void theAgentsOfTheNodesOwnZoneAreNotEnough() {
    world.edit("n5", it -> it.getMetadata().getLabels().put(ClusterNode.ZONE_LABEL, "other"));
    world.silentAgents.add("n5");
    world.lose("n1");
    assertUntouchedFor(15);
  }
}
