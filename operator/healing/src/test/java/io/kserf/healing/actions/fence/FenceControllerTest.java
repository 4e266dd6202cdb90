package io.kserf.healing.actions.fence;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.api.v1alpha1.healing.SerfFence;
import io.kserf.api.v1alpha1.healing.SerfFenceStatus.Phase;
import io.kserf.api.v1alpha1.healing.SerfFenceStatus.WaitingFor;
import io.kserf.api.v1alpha1.healing.SerfFenceStatusBuilder;
import io.kserf.healing.actions.fence.Choices.Answer;
import io.kserf.healing.actions.fence.Choices.Event;
import io.kserf.healing.actions.steps.NodeMarks;
import io.kserf.healing.permission.Quorum;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The times and limits of a fence, which {@link FenceExplorationTest} does not distinguish. */
class FenceControllerTest {
  private FenceWorld world = FenceWorld.withMethods(FenceWorld.REDFISH);

  private void runFor(Duration duration, Answer answer) {
    var end = world.now.plus(duration);
    for (int pass = 0; world.now.isBefore(end) && !world.hasEnded(); pass++) {
      assertThat(pass).as("the fence pauses between its passes").isLessThan(2_000);
      world.letTimePass(world.runPass(Choices.only(answer)));
    }
  }

  private void runFor(int seconds) {
    runFor(Duration.ofSeconds(seconds), Answer.OBEYS);
  }

  private List<String> changes() {
    return world.log.stream().filter(line -> !line.startsWith("READ")).toList();
  }

  private static SerfFence other(String name, String node, Phase phase) {
    var fence = FenceWorld.fence(name, node, "{}");
    fence.setStatus(
        SerfFenceStatusBuilder.builder()
            .phase(phase)
            .phaseTime(FenceWorld.START)
            .turnedOff(true)
            .build());
    return fence;
  }

  @Test
  void aMachineIsTurnedOffReleasedAndTurnedOnAndKeepsItsTaintUntilItIsBack() {
    runFor(3600);
    assertThat(changes())
        .containsExactly("TURN_OFF Redfish", "Leases", "volumes", "pods", "TURN_ON Redfish");
    assertThat(world.marks.taints()).hasSize(1);

    world.isLinkUp = true;
    runFor(30);
    assertThat(world.status().phase()).isEqualTo(Phase.DONE);
    assertThat(world.marks).isEqualTo(new NodeMarks(Map.of(), List.of(), false));
  }

  @ParameterizedTest
  @ValueSource(strings = {"{webhook: {url: 'https://pdu', secretRef: {name: pdu}}}", ""})
  void anOldProofThatCannotBeReadAgainNeedsADiagnosis(String methods) {
    world = FenceWorld.withMethods(methods);
    for (int pass = 0; world.status().phase() != Phase.OFF; pass++) {
      assertThat(pass).as("the fence gets its proof").isLessThan(50);
      world.letTimePass(world.runPass(Choices.only(Answer.OBEYS)));
      if (methods.isEmpty()) {
        world.setPower(false);
        var value = Fences.confirmationOf(world.stored, world.leaseRenewTime());
        world.edit(it -> it.getMetadata().getAnnotations().put(SerfFence.OFF_ANNOTATION, value));
      }
    }
    // A restore of etcd brings back the fence and the Lease, and interrupts the diagnoses.
    world.now = world.now.plus(Duration.ofHours(6));
    world.evidenceAge = Duration.ofMinutes(1);
    runFor(60);
    assertThat(changes()).doesNotContain("Leases");

    world.evidenceAge = Duration.ZERO;
    runFor(60);
    assertThat(changes()).endsWith("Leases", "volumes", "pods");
  }

  @ParameterizedTest
  @ValueSource(strings = {"volumes", "pods"})
  void aRefusedReleaseKeepsTheMachineOffUntilTheTimeoutAndThenLetsItBoot(String part) {
    world.refused = part;
    world.refusalDelay = Duration.ofSeconds(10);
    runFor(50);
    assertThat(world.isOn).isFalse();

    runFor(40);
    assertThat(world.isOn).isTrue();
    assertThat(world.status().releaseTime()).isNull();
    assertThat(Fences.problemOf(world.stored)).contains(Fences.Problem.NOT_RELEASED);

    runFor(14 * 60);
    assertThat(world.status().phase()).isEqualTo(Phase.ON);
    runFor(2 * 60);
    assertThat(world.hasEnded()).isTrue();
    assertThat(world.marks.taints()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({FenceWorld.REDFISH + ", false", "{job: {template: {}}}, true"})
  void aReleaseHasNoTimeoutIfTheOperatorWouldNotTurnTheMachineOn(String method, boolean isOn) {
    world = FenceWorld.withMethods(method);
    world.setPower(isOn);
    world.refused = "pods";
    runFor(3600);

    world.refused = "";
    runFor(20);

    assertThat(changes()).endsWith("Leases", "volumes", "pods");
  }

  @Test
  void aFinishedFenceThatABackupRestoresIsDeleted() {
    runFor(120);
    world.edit(
        it -> it.getMetadata().getAnnotations().put(SerfFence.TAKEN_OVER_ANNOTATION, "true"));
    world.isLinkUp = true;
    runFor(60);

    world.isLinkUp = false;
    world.stored.setStatus(null);
    runFor(1);
    assertThat(world.stored).isNull();
  }

  @Test
  void aMachineThatIsOffAlreadyIsReleasedDespiteTheLimitsAndIsNotTurnedOn() {
    world.setPower(false);
    world.others = List.of(other("n2-fence-1", "n2", Phase.OFF));
    runFor(3600);

    assertThat(changes()).containsExactly("Leases", "volumes", "pods");
    assertThat(Fences.problemOf(world.stored)).isEmpty();
  }

  @Test
  void aSecretThatHasNeverReportedTheNodeAsOnProvesNothing() {
    world.setPower(false);
    world.verifiedSecrets = List.of("of an earlier version");
    runFor(60);

    assertThat(changes()).isEmpty();
    assertThat(Fences.problemOf(world.stored)).contains(Fences.Problem.NO_PROOF);
  }

  @Test
  void aMachineThatNoAgentCanProbeIsNotTurnedOff() {
    world.isProbed = false;
    runFor(60);

    assertThat(changes()).isEmpty();
    assertThat(Fences.problemOf(world.stored)).contains(Fences.Problem.NO_PROOF);
  }

  @Test
  void oneRefusalCostsTwoSeconds() {
    world.runPass(Choices.only(Answer.REFUSES));
    runFor(3);

    assertThat(changes()).contains("pods");
  }

  @Test
  void aWrongPasswordIsTriedThreeTimesInTenMinutesAndACorrectedSecretAtOnce() {
    runFor(Duration.ofMinutes(10), Answer.REFUSES);
    assertThat(world.log).hasSize(3);

    world.secretVersion = "2";
    runFor(55);
    assertThat(changes()).contains("pods");
  }

  @Test
  void theDelayStartsAgainWhenASilentBmcAnswers() {
    runFor(Duration.ofSeconds(5), Answer.SILENT);
    runFor(29);
    assertThat(changes()).isEmpty();

    runFor(6);
    assertThat(changes()).contains("pods");
  }

  @Test
  void theDelayStartsAgainWhenAnotherFenceEnds() {
    world.others = List.of(other("n2-fence-1", "n2", Phase.ON));
    runFor(600);
    assertThat(world.status().waitingFor()).isEqualTo(WaitingFor.LIMIT);

    world.others = List.of(other("n2-fence-1", "n2", Phase.DONE));
    runFor(29);
    assertThat(changes()).isEmpty();
    runFor(5);
    assertThat(changes()).contains("pods");
  }

  @ParameterizedTest
  @CsvSource({"8, EVIDENCE, 0", "14, USER, 29"})
  void aMissingQuorumHoldsTheFenceAndRestartsTheDelayOnlyIfItLasts(
      int missingFor, WaitingFor waitingFor, int heldAfterwards) {
    world.stored =
        FenceWorld.fence(
            "n1-fence-1",
            "n1",
            "{methods: [%s], allowControlPlane: true}".formatted(FenceWorld.REDFISH));
    world.quorum = Optional.of(new Quorum(3, 1, List.of()));
    runFor(missingFor);
    assertThat(world.status().waitingFor()).isEqualTo(waitingFor);
    world.quorum = Optional.of(new Quorum(3, 2, List.of()));
    runFor(heldAfterwards);
    assertThat(changes()).isEmpty();

    runFor(5);
    assertThat(changes()).contains("pods");
  }

  @Test
  void aMachineThatNeverReturnsStopsHoldingUpOtherFences() {
    world.others = List.of(other("n2-fence-1", "n2", Phase.ON));
    runFor(16 * 60);

    assertThat(changes()).contains("pods");
  }

  @Test
  void theThirdFenceInADayIsLeftToAUser() {
    world.others = List.of(other("a", "n1", Phase.DONE), other("b", "n1", Phase.DONE));
    runFor(600);

    assertThat(changes()).isEmpty();
    assertThat(Fences.problemOf(world.stored)).contains(Fences.Problem.NEEDS_USER);
  }

  @Test
  void theMethodsTakeTurnsWithoutATimeLimit() {
    world = FenceWorld.withMethods(FenceWorld.REDFISH + ", {job: {template: {}}}");
    runFor(Duration.ofHours(1), Answer.REFUSES);

    assertThat(String.join(",", world.log))
        .contains("READ Redfish,TURN_OFF HealingJob,READ Redfish,TURN_OFF HealingJob");
    assertThat(world.log.size()).isBetween(12, 20);
  }

  @Test
  void aMachineStaysOffWhileTheRequestOfASecondMethodMayTakeEffect() {
    world = FenceWorld.withMethods(FenceWorld.REDFISH + ", {job: {template: {}}}");
    while (!world.log.contains("TURN_OFF HealingJob")) {
      assertThat(world.now).isBefore(FenceWorld.START.plusSeconds(10));
      world.now = world.now.plus(world.runPass(Choices.only(Answer.ACTS_LATER)));
    }
    world.apply(Event.LATE_REQUEST_TAKES_EFFECT);
    runFor(55);
    assertThat(changes()).endsWith("pods");

    runFor(15);
    assertThat(changes()).endsWith("pods", "TURN_ON Redfish");
  }

  @Test
  void noMethodActsJustAfterABmcHasReturned() {
    world = FenceWorld.withMethods(FenceWorld.REDFISH + ", {job: {template: {}}}");
    world.runPass(Choices.only(Answer.SILENT));
    world.log.clear();
    runFor(29);

    assertThat(changes()).isEmpty();
  }

  @Test
  void aConfirmationIsVoidOnceTheNodeHasRenewedItsLease() {
    world = FenceWorld.withMethods("");
    runFor(5);
    var confirmation = Fences.confirmationOf(world.stored, world.leaseRenewTime());
    assertThat(world.status().condition("Ready").orElseThrow().message())
        .endsWith("kserf.io/off=" + confirmation);

    world.apply(Event.NODE_RETURNS);
    world.isLinkUp = false;
    world.edit(it -> it.getMetadata().getAnnotations().put(SerfFence.OFF_ANNOTATION, confirmation));
    runFor(60);

    assertThat(changes()).isEmpty();
  }

  @Test
  void aFenceThatIsTakenOverSendsNothingMoreAndRaisesNoAlert() {
    runUntil(Phase.TURNING_ON, Answer.OBEYS);
    runFor(Duration.ofMinutes(5), Answer.SILENT);
    assertThat(Fences.problemOf(world.stored)).contains(Fences.Problem.MACHINE_OFF);

    world.edit(
        it -> it.getMetadata().getAnnotations().put(SerfFence.TAKEN_OVER_ANNOTATION, "true"));
    runFor(60);
    assertThat(world.isOn).isFalse();
    assertThat(Fences.problemOf(world.stored)).isEmpty();

    world.apply(Event.FENCE_DELETED);
    runFor(1);
    assertThat(world.stored).isNull();
    assertThat(world.marks.taints()).isEmpty();
  }

  @Test
  void aRestoredFenceThatMayHaveTurnedItsMachineOffAsksAUser() {
    world.setPower(false);
    world.edit(it -> it.getMetadata().setFinalizers(List.of(SerfFence.FINALIZER)));
    runFor(60);

    assertThat(changes()).isEmpty();
    assertThat(Fences.problemOf(world.stored)).contains(Fences.Problem.NEEDS_USER);
  }

  private void runUntil(Phase phase, Answer answer) {
    for (int pass = 0; world.status().phase() != phase; pass++) {
      assertThat(pass).isLessThan(20);
      world.runPass(Choices.only(answer));
    }
  }

  @Test
  void onlyAFenceThatHasNotStartedWaitsForCapacity() {
    world.hasCapacity = false;
    runFor(10);
    assertThat(world.log).isEmpty();

    world.hasCapacity = true;
    runUntil(Phase.TURNING_OFF, Answer.OBEYS);
    world.hasCapacity = false;
    runFor(10);
    assertThat(changes()).endsWith("TURN_ON Redfish");
  }

  @Test
  void nothingIsReleasedUnlessTheBmcStillReportsTheMachineAsOff() {
    runUntil(Phase.OFF, Answer.OBEYS);
    runFor(Duration.ofSeconds(5), Answer.SILENT);
    world.setPower(true);
    runFor(5);

    assertThat(changes()).containsExactly("TURN_OFF Redfish");
    assertThat(world.hasEnded()).isTrue();
  }

  @Test
  void aDeletedFenceWaitsForItsLastRequestAndTurnsTheMachineOn() {
    runUntil(Phase.TURNING_OFF, Answer.ACTS_LATER);
    world.apply(Event.FENCE_DELETED);
    runFor(10);

    assertThat(changes()).containsExactly("TURN_OFF Redfish", "TURN_ON Redfish");
    assertThat(world.stored).isNull();
  }

  @Test
  void aFenceWhoseRequestHadNoEffectEndsAtItsTimeoutIfTheNodeIsBack() {
    runUntil(Phase.TURNING_OFF, Answer.ACTS_LATER);
    world.hasPendingOff = false;
    world.apply(Event.NODE_RETURNS);
    runFor(50);
    assertThat(world.hasEnded()).isFalse();

    runFor(30);
    assertThat(world.hasEnded()).isTrue();
  }

  /** The world asserts the safety rules. This is a quick part of {@link FenceExplorationTest}. */
  @Test
  void noSingleEventLeavesAMachineOff() {
    for (var method :
        List.of(FenceWorld.REDFISH, "{fenceAgent: {name: fence_a, secretRef: {name: a}}}")) {
      var start = FenceWorld.withMethods(method);
      for (var event : List.of(Event.LEADER_CHANGE, Event.NODE_RETURNS, Event.FENCE_DELETED)) {
        for (int effect = 0; effect < 25; effect++) {
          world = start.copy();
          var choices = once(event, effect);
          for (int pass = 0; pass < 20 && !world.hasEnded(); pass++) {
            world.isLinkUp |= pass > 8;
            var pause = world.runPass(choices);
            world.letTimePass(pause.toMillis() > 1 ? Duration.ofHours(1) : pause);
          }
          assertThat(world.isOn && world.hasEnded())
              .as("%s before effect %d of %s", event, effect, method)
              .isTrue();
        }
      }
    }
  }

  private static Choices once(Event event, int effect) {
    return new Choices() {
      private int effects;

      @Override
      public Event event() {
        return effects++ == effect ? event : Event.NONE;
      }

      @Override
      public Answer answer() {
        return Answer.OBEYS;
      }
    };
  }

  @Test
  void aSecretThatHasReportedTheNodeAsOnToThisFenceNeedsNoPreflightCheck() {
    world.verifiedSecrets = List.of();
    runFor(10);

    assertThat(changes()).contains("pods");
  }

  @Test
  void aLeaderThatIsReplacedDuringItsPassReleasesNothing() {
    runUntil(Phase.OFF, Answer.OBEYS);
    world.runPass(once(Event.LEADER_CHANGE, 1));

    assertThat(changes()).containsExactly("TURN_OFF Redfish");
  }

  @Test
  void aRequestThatWasWithheldDoesNotCountAsSent() {
    for (int effect = 0; effect < 8; effect++) {
      world = FenceWorld.withMethods(FenceWorld.REDFISH);
      world.runPass(once(Event.NODE_RETURNS, effect));

      assertThat(world.status().turnedOff()).isEqualTo(world.isOffByFence);
    }
  }
}
