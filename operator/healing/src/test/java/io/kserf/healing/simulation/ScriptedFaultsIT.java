package io.kserf.healing.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.api.v1alpha1.healing.SerfFence;
import io.kserf.api.v1alpha1.healing.SerfFenceStatus.Phase;
import io.kserf.api.v1alpha1.healing.StepPhase;
import io.kserf.healing.RecordedLog;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.slf4j.Logger;
import org.slf4j.helpers.NOPLogger;

/** Runs of the simulator of {@link HealingMatrixIT} whose faults need an exact timing. */
@Execution(ExecutionMode.SAME_THREAD) // Simulations only compute, so they run one at a time.
class ScriptedFaultsIT {
  private static final Duration WARM_UP = HealingScenario.WARM_UP;

  // The seeds that choose these policies.
  private static final long QUICK_FENCE = 1;
  private static final long MANUAL_FENCE = 3;
  private static final long TAINT_AND_EVICT = 5;

  /** This run breaks a rule of the oracle if {@code limits.maxFenced} is ignored. */
  @Test
  void onlyOneOfTwoMachinesBehindARestartingSwitchIsTurnedOff() {
    var restart = new HealingScenario.Injection(Fault.SWITCH_RESTART, Duration.ZERO, 2);

    assertThat(new HealingScenario(6, List.of(restart)).run().violations()).isEmpty();
  }

  /**
   * Static pods start without the API server, so only the BMC shows that the machine is on again.
   */
  @Test
  void thePowerStateIsReadAgainBeforeARelease() {
    var world = new World(QUICK_FENCE);
    world.cluster.in(WARM_UP, () -> world.machine.disconnect(Duration.ofMinutes(5)));
    world.turnOnWhileTheReleaseIsRefused(() -> world.machine.runsPods = true);

    assertThat(world.oracle.result().violations()).isEmpty();
  }

  /** Without a BMC and without the policy, only the Lease shows that the machine is on again. */
  @Test
  void aRenewalOfTheLeaseVoidsTheProofThatAMachineIsOff() {
    var world = new World(MANUAL_FENCE);
    var controlPlane = world.cluster.controlPlane;
    world.cluster.in(WARM_UP, () -> world.machine.hang(Duration.ofMinutes(5)));
    world.turnOnWhileTheReleaseIsRefused(
        () -> {
          controlPlane.policies.clear();
          controlPlane.changed(ControlPlane.Kind.POLICY);
        });

    assertThat(world.oracle.result().violations()).isEmpty();
  }

  /**
   * The restore brings back the old Lease, and no policy sees the node until its kubelet
   * reconnects.
   */
  @Test
  void aProofThatARestoreOfEtcdBringsBackReleasesNothing() {
    var world = new World(MANUAL_FENCE);
    var controlPlane = world.cluster.controlPlane;
    world.cluster.in(WARM_UP, () -> world.machine.hang(Duration.ofMinutes(5)));
    world.runUntil(
        () ->
            controlPlane.fences.values().stream()
                .anyMatch(it -> it.statusOrEmpty().phase() == Phase.OFF));
    var restore = controlPlane.backUpEtcd();
    world.runUntil(() -> controlPlane.fences.values().stream().allMatch(SerfFence::isFinished));
    world.runUntil(() -> world.machine.runsPods);

    world.cluster.disturbances++;
    world.cluster.machines.values().forEach(it -> it.killOperatorFor(Duration.ofSeconds(60)));
    world.cluster.network.time().run(Duration.ofSeconds(59));
    restore.run();
    controlPlane.policies.clear();
    controlPlane.electionLease = Optional.empty();
    world.machine.disconnect(Duration.ofSeconds(20));
    world.cluster.network.time().run(Duration.ofSeconds(30));

    assertThat(world.oracle.result().violations()).isEmpty();
  }

  @Test
  void theEvidenceIsCheckedAgainAfterTheStartOfAStepWasRecorded() {
    var world = new World();
    var delays = world.cluster.controlPlane.writeDelays;
    world.cluster.in(WARM_UP, () -> world.machine.disconnect(Duration.ofSeconds(40)));
    world.cluster.in(
        WARM_UP.plusSeconds(30),
        () -> delays.put(ControlPlane.Kind.HEALING, Duration.ofSeconds(15)));
    world.runTo(55);

    assertThat(world.oracle.result().violations()).isEmpty();
  }

  @Test
  void theDelayStartsAgainAfterAGapInTheObservation() {
    var world = new World();

    world.cluster.in(WARM_UP, world.machine::turnOff);
    world.cluster.in(
        WARM_UP.plusSeconds(15), () -> world.injector.stopApiServersFor(Duration.ofSeconds(25)));
    world.runUntil(() -> world.oracle.actions.hasRunIrreversibleStep(world.machine));

    assertThat(world.cluster.now()).isAfter(world.start.plusSeconds(15 + 25 + 30));
  }

  @Test
  void theGateIsCheckedAgainAfterARequestToTurnOffWasRecorded() {
    var world = new World(QUICK_FENCE);
    var controlPlane = world.cluster.controlPlane;
    world.cluster.in(WARM_UP, () -> world.machine.disconnect(Duration.ofSeconds(20)));
    world.runUntil(
        () -> controlPlane.fences.values().stream().anyMatch(it -> !it.getFinalizers().isEmpty()));
    controlPlane.writeDelays.put(ControlPlane.Kind.HEALING, Duration.ofSeconds(15));
    world.runTo(35);

    assertThat(world.oracle.result().violations()).isEmpty();
  }

  @Test
  void theLeaderDoesNotTurnItsOwnMachineOff() {
    var world = new World(QUICK_FENCE);
    world.runTo(0);
    world.oracle.leaseHolder.orElseThrow().machine.stallKubelet(Duration.ofMinutes(5));
    world.runTo(75);

    assertThat(world.cluster.controlPlane.fences).hasSize(1);
    assertThat(world.oracle.result().violations()).isEmpty();
  }

  @Test
  void aMachineThatBootsAfterKubernetesHasGivenUpOnItIsNotEvicted() {
    var world = new World();
    world.runTo(0);
    world.injector.pausePolicyFor(Duration.ofSeconds(40));
    world.machine.turnOff();
    world.runTo(62);
    world.machine.hosts.kernel().start();
    world.runTo(80);

    assertThat(world.oracle.actions.hasRunIrreversibleStep(world.machine)).isFalse();
  }

  @Test
  void hungMachinesCountTowardsTheLimitOfANewOperator() {
    var world = new World();
    world.runTo(0);
    world.cluster.machines.values().forEach(it -> it.killOperatorFor(Duration.ofSeconds(60)));
    world.workers.subList(1, 3).forEach(it -> it.hang(Duration.ofMinutes(5)));
    world.runTo(75);
    world.machine.turnOff();
    world.runTo(95);

    assertThat(world.replica.isReady).isFalse();
    assertThat(world.cluster.controlPlane.healings).isEmpty();
  }

  /** A request that is sent during the outage of the API server would arrive after it. */
  @Test
  void theMarkOfADatabaseNeedsARecentReadOfTheLease() {
    var world = new World();
    var database = world.cluster.controlPlane.podsOn(world.machine).get(1);
    world.cluster.in(WARM_UP, () -> world.machine.disconnect(Duration.ofSeconds(42)));
    world.runTo(25);
    world.injector.stopApiServersFor(Duration.ofSeconds(18));
    world.runUntil(() -> !database.isReady || world.cluster.since(world.start).toSeconds() > 50);

    assertThat(database.isReady).isTrue();
  }

  @Test
  void aMachineThatFailsAgainAfterItsHealingIsNotEvictedDuringTheCooldown() {
    var world = new World();
    world.cluster.in(WARM_UP, () -> world.machine.turnOffFor(Duration.ofSeconds(45)));
    world.cluster.in(WARM_UP.plusSeconds(130), world.machine::turnOff);

    world.runTo(180);

    assertThat(world.cluster.controlPlane.healings).hasSize(2);
    assertThat(world.oracle.result().violations()).isEmpty();
  }

  @Test
  void briefOutagesOfAMachineWhoseAgentHasCrashedAreNotFlapping() {
    var world = new World();
    world.cluster.in(WARM_UP, world.machine::killAgent);
    for (int second : List.of(20, 35, 50)) {
      world.cluster.in(
          WARM_UP.plusSeconds(second), () -> world.machine.disconnect(Duration.ofMillis(2500)));
    }

    assertThat(world.lastNotReadyWithin(Duration.ofSeconds(90)))
        .isBefore(world.start.plusSeconds(65));
  }

  @Test
  void aMachineThatFailsAgainBeforeItsMemberIsBackIsFlapping() {
    var world = new World();
    world.cluster.in(WARM_UP, world.machine::turnOff);
    world.cluster.in(WARM_UP.plusSeconds(15), world.machine.hosts.kernel()::start);
    world.cluster.in(WARM_UP.plusSeconds(20), world.machine.hosts.kernel()::losePower);
    world.cluster.in(
        WARM_UP.plusSeconds(35), () -> world.machine.turnOn(SimulatedMachine.POD_START));

    assertThat(world.lastNotReadyWithin(Duration.ofSeconds(120)))
        .isAfter(world.start.plusSeconds(90));
  }

  @Test
  void aMachineWhoseKubeletStartsLongAfterItsKernelIsNotFlapping() {
    var world = new World();
    var kernel = world.machine.hosts.kernel();
    world.cluster.in(WARM_UP, () -> world.machine.turnOffFor(Duration.ofSeconds(70)));
    world.cluster.in(WARM_UP.plusSeconds(20), kernel::start);
    world.cluster.in(WARM_UP.plusSeconds(69), kernel::losePower); // For turnOn.

    assertTrafficReturnsAfter70Seconds(world);
  }

  @Test
  void aGapInTheProbesOfADeadMachineIsNotFlapping() {
    var world = new World();
    var cluster = world.cluster;
    cluster.in(WARM_UP, world.machine::killAgent);
    cluster.in(WARM_UP.plusSeconds(25), () -> world.machine.turnOffFor(Duration.ofSeconds(45)));
    cluster.in(
        WARM_UP.plusSeconds(40),
        () ->
            cluster.operators.forEach(
                it -> cluster.network.interrupt(it.host, Duration.ofMillis(2500))));

    assertTrafficReturnsAfter70Seconds(world);
  }

  /** The pods would wait for another 60 s if the machine flapped. */
  private static void assertTrafficReturnsAfter70Seconds(World world) {
    assertThat(world.lastNotReadyWithin(Duration.ofSeconds(100)))
        .isBetween(world.start.plusSeconds(68), world.start.plusSeconds(85));
  }

  @Test
  void aMachineThatShutsDownInOrderLosesItsTrafficInSeconds() {
    var world = new World();
    var off = world.start.plusSeconds(10);
    world.cluster.in(WARM_UP, () -> world.machine.stopAgent(() -> {}));
    world.cluster.in(WARM_UP.plusSeconds(10), world.machine::turnOff);

    world.runUntil(() -> !world.replica.isReady);

    assertThat(world.cluster.now()).isBetween(off, off.plusSeconds(3));
  }

  @Test
  void aReportThatAMemberHasLeftIsNoSignOfLife() {
    var world = new World();
    world.runTo(0);
    var observers = world.oracle.leaseHolder.orElseThrow().agents.reports().views();
    var witness =
        observers.stream()
            .map(view -> world.cluster.machine(view.agent()))
            .filter(it -> it != world.machine)
            .findFirst()
            .orElseThrow();
    for (var other : world.cluster.machines.values()) {
      if (other != witness && other != world.machine) {
        world.cluster.network.sever(witness.hosts.agent(), other.hosts.agent());
        world.cluster.network.sever(world.machine.hosts.agent(), other.hosts.agent());
      }
    }
    world.machine.stopAgent(() -> {});
    world.runTo(20);
    world.machine.turnOff();
    world.runTo(30);

    assertThat(world.replica.isReady).isFalse();
  }

  /**
   * The restarted agents learn from the old member list of a frozen one that a dead node is alive.
   */
  @Test
  void aRevivedMemberOfADeadNodeCountsTowardsAStorm() {
    var world = new World();
    world.runTo(0);
    var frozen = world.workers.get(1);
    frozen.freezeAgent(Duration.ofSeconds(90));
    world.cluster.network.interrupt(frozen.hosts.agent(), Duration.ofSeconds(89));
    world.injector.pausePolicyFor(Duration.ofSeconds(80));
    world.machine.turnOff();
    world.runTo(10);
    var others = world.cluster.machines.values().stream().filter(it -> it != frozen).toList();
    others.forEach(SimulatedMachine::killAgent);
    others.forEach(SimulatedMachine::startAgent);
    world.runTo(60);
    world.workers.subList(2, 4).forEach(SimulatedMachine::turnOff);
    world.runTo(100);

    assertThat(world.cluster.controlPlane.healings).isEmpty();
  }

  @Test
  void theLogTellsTheStoryOfAFenceAndIsTheSameInEveryRun() {
    var log = logOfAFence();

    assertThat(log)
        .containsSubsequence(
            "Requested (waiting for Delay)",
            "an attempt to turn the machine off has started with method 1 (redfish): 5 of 5 agents",
            "method 1 (redfish) reports that the machine is off",
            "its pods and volumes are released",
            "an attempt to turn the machine on",
            "the taint out-of-service was removed",
            "Done: the node is back")
        .isEqualTo(logOfAFence());
  }

  private static String logOfAFence() {
    var log = new RecordedLog();
    var world = new World(QUICK_FENCE, log);
    world.runTo(0);
    assertThat(log.lines()).isEmpty();
    world.machine.hang(Duration.ofMinutes(5));
    world.runTo(120);
    return String.join("\n", log.lines());
  }

  @Test
  void theLastMachinesToReturnFromAStormAreNotEvicted() {
    var world = new World();
    for (int i = 0; i < 3; i++) {
      var machine = world.workers.get(i);
      var outage = Duration.ofSeconds(95 + 20 * i);
      world.cluster.in(WARM_UP, () -> machine.disconnect(outage));
    }

    world.runTo(140);

    assertThat(world.cluster.controlPlane.healings.values())
        .isNotEmpty()
        .allMatch(healing -> healing.getStatus().steps().getLast().phase() == StepPhase.PENDING);
  }

  @Test
  void aHealingRecordsTheLastHeartbeatBeforeTheFailure() {
    var world = new World();
    var healings = world.cluster.controlPlane.healings;
    world.cluster.in(WARM_UP, world.machine::turnOff);

    world.runUntil(() -> !healings.isEmpty());

    assertThat(healings.firstEntry().getValue().getSpec().lastHeartbeatTime())
        .isBetween(world.start.minusSeconds(10), world.start);
  }

  /** A cluster with one policy, for a test that scripts its own faults. */
  private static final class World {
    final SimulatedCluster cluster = new SimulatedCluster(1, SimulatedCluster.Shape.USUAL);
    final List<SimulatedMachine> workers =
        cluster.machines.values().stream()
            .filter(it -> !it.isControlPlane && it.operatorHost.isEmpty())
            .toList();
    final SimulatedMachine machine = workers.getFirst();
    final FaultInjector injector = new FaultInjector(cluster, 1);
    final SimulatedPod replica = cluster.controlPlane.replicaOn(machine);

    /** The end of the warm-up. */
    final Instant start = cluster.now().plus(WARM_UP);

    final HealingOracle oracle;

    World() {
      this(TAINT_AND_EVICT);
    }

    World(long policy) {
      this(policy, NOPLogger.NOP_LOGGER);
    }

    World(long policy, Logger log) {
      cluster.logs = _ -> log;
      oracle = HealingScenario.install(cluster, List.of(HealingScenario.policyOf(policy)));
    }

    /** A user turns the fenced machine on before a webhook admits the taint that releases it. */
    void turnOnWhileTheReleaseIsRefused(Runnable onBoot) {
      var refused = cluster.controlPlane.refused;
      machine.onFence = () -> refused.add(ControlPlane.Kind.NODE);
      runUntil(() -> machine.fencedAt.isPresent());
      cluster.disturbances++;
      cluster.network.time().run(Duration.ofSeconds(5));
      machine.unfence();
      onBoot.run();
      cluster.network.time().run(HealingOracle.GRACE);
      refused.clear();
      cluster.network.time().run(HealingOracle.GRACE);
    }

    /** Runs until this many seconds after the warm-up. */
    void runTo(int second) {
      cluster.network.time().run(Duration.between(cluster.now(), start.plusSeconds(second)));
    }

    void runUntil(BooleanSupplier condition) {
      assertThat(cluster.network.time().runUntil(condition, Duration.ofMinutes(5))).isTrue();
    }

    Instant lastNotReadyWithin(Duration duration) {
      var last = start;
      while (cluster.now().isBefore(start.plus(duration))) {
        cluster.network.time().run(Duration.ofSeconds(1));
        last = replica.isReady ? last : cluster.now();
      }
      return last;
    }
  }
}
