package io.kserf.healing.actions.fence;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.api.v1alpha1.healing.SerfFenceStatus.Phase;
import io.kserf.healing.actions.fence.Choices.Answer;
import io.kserf.healing.permission.HoldReason;
import io.kserf.healing.permission.Permission;
import org.junit.jupiter.api.Test;

/** {@link FenceExplorationTest} covers reboots, crashes of the operator and restores. */
class ShutdownTaintTest {
  private FenceWorld world = FenceWorld.onCloud("");
  private Answer answer = Answer.OBEYS;

  @Test
  void aNewTaintReleasesTheNodeAtOnceHoweverLongTheFenceHasWaited() {
    world.setPower(false);
    runFor(3600);
    assertThat(world.log).isEmpty();
    assertThat(message()).contains("has not added a new taint");

    world.runCloudController();
    runFor(1);
    assertThat(world.log).containsExactly("Leases", "volumes", "pods");
    assertThat(world.hasShutdownTaint).isTrue();
  }

  @Test
  void aFenceIgnoresTheTaintByDefault() {
    world = FenceWorld.withMethods("");
    shutDownAfterTheFenceHasStarted();
    runFor(600);
    assertThat(world.log).isEmpty();
    assertThat(world.hasShutdownTaint).isTrue();
  }

  @Test
  void aTaintThatPrecedesTheFenceCountsOnlyIfItIsAddedAgain() {
    world.setPower(false);
    world.runCloudController();
    runFor(1);
    assertThat(message()).contains("may be older than the failure, so it was removed");
    runFor(600);
    assertThat(world.log).isEmpty();

    world.runCloudController();
    runFor(1);
    assertThat(world.log).contains("pods");
  }

  @Test
  void aTaintThatAppearsOnAReadyNodeNeverCounts() {
    world.isReady = true;
    shutDownAfterTheFenceHasStarted();
    runFor(5);
    assertThat(message()).contains("the Node is still Ready");
    assertThat(world.hasShutdownTaint).isTrue();

    world.isReady = false;
    runFor(5);
    assertThat(world.log).isEmpty();
  }

  @Test
  void aMachineThatIsStillStoppingNeedsANewTaintAfterItsPortFallsSilent() {
    world.portAnswers = true;
    shutDownAfterTheFenceHasStarted();
    runFor(10);
    assertThat(world.log).isEmpty();

    world.portAnswers = false;
    runFor(5);
    assertThat(world.log).isEmpty();

    world.runCloudController();
    runFor(1);
    assertThat(world.log).contains("pods");
  }

  @Test
  void aDeviceThatReportsOnOutweighsTheTaint() {
    world = FenceWorld.onCloud(FenceWorld.REDFISH);
    world.isProbed = false;
    runFor(5);
    world.hasShutdownTaint = true;
    runFor(5);
    assertThat(message()).contains("a method reports the machine as on");

    answer = Answer.SILENT;
    runFor(5);
    assertThat(world.log).doesNotContain("Leases");
  }

  @Test
  void aMachineThatTheCloudHasStoppedIsNotTurnedOn() {
    world = FenceWorld.onCloud(FenceWorld.REDFISH);
    answer = Answer.SILENT;
    shutDownAfterTheFenceHasStarted();
    runFor(1);
    assertThat(world.status().phase()).isEqualTo(Phase.RELEASED);

    answer = Answer.OBEYS;
    runFor(3600);
    assertThat(world.isOn).isFalse();
  }

  @Test
  void aDeviceReplacesAProofThatTheCloudControllerDoesNotRepeat() {
    world = FenceWorld.onCloud(FenceWorld.REDFISH);
    answer = Answer.SILENT;
    shutDownAfterTheFenceHasStarted();
    world.runPass(Choices.only(answer));
    world.now = world.now.plusSeconds(3600);
    runFor(60);
    assertThat(world.status().phase()).isEqualTo(Phase.OFF);

    answer = Answer.OBEYS;
    runFor(1);
    assertThat(world.log).contains("pods");
  }

  @Test
  void aPauseHoldsTheReleaseAndTheRemovalOfTheTaint() {
    world.limits = new Permission.Held(HoldReason.PAUSED, "paused");
    shutDownAfterTheFenceHasStarted();
    runFor(600);
    assertThat(world.log).isEmpty();
    assertThat(world.hasShutdownTaint).isTrue();
    assertThat(message()).startsWith("paused");
  }

  private void shutDownAfterTheFenceHasStarted() {
    runFor(5);
    world.setPower(false);
    world.runCloudController();
  }

  private void runFor(int seconds) {
    var end = world.now.plusSeconds(seconds);
    while (world.now.isBefore(end) && !world.hasEnded()) {
      world.letTimePass(world.runPass(Choices.only(answer)));
    }
  }

  private String message() {
    return world.status().condition("Ready").orElseThrow().message();
  }
}
