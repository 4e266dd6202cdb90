package io.kserf.operator.healing;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.api.v1alpha1.StepState;
import io.kserf.operator.healing.Healing.CompletedHealing;
import io.kserf.operator.healing.HealingDecision.StepAction;
import io.kserf.operator.healing.StepProgress.StepRisk;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/**
 * The decisions in simulated clusters with random faults and fixed seeds; {@code
 * -Dhealing.worlds=1000} runs more of them. {@code HealingMatrixIT} tests all of healing with the
 * real Serf engine, one kind of fault at a time. That takes longer, so combined faults, steps that
 * fail, and fencing are tested here.
 */
class RandomFaultsTest {
  private static final int WORLDS = Integer.getInteger("healing.worlds", 20);
  private static final int SIZE = 12;
  private static final Duration TIMEOUT = Duration.ofSeconds(4);
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final PolicySettings RULES =
      PolicySettingsBuilder.builder(Subjects.RULES)
          .maxUnhealthy(3)
          .cooldown(Duration.ofSeconds(120))
          .stableFor(Duration.ofSeconds(30))
          .steps(List.of(StepRisk.REVERSIBLE, StepRisk.FENCING, StepRisk.NEEDS_FENCING))
          .build();

  private final List<Healing> healings = new ArrayList<>();

  /** Whether steps need several attempts now and then. */
  private boolean busy;

  private final List<CompletedHealing> past = new ArrayList<>();
  private final List<Instant> begun = new ArrayList<>();

  /** Plans and executes steps, as the operator would; a step may fail, or already be present. */
  private void heal(NodeSimulation world, SplittableRandom outcomes) {
    var decision = HealingPlanner.decide(world.snapshot(), RULES, healings, past);
    decision.healings().stream()
        .filter(healing -> healing.startTime().equals(world.now()))
        .filter(healing -> healings.stream().noneMatch(of -> of.node().equals(healing.node())))
        .forEach(
            healing -> {
              begun.add(healing.startTime());
              assertThat(decision.unhealthyCount()).isLessThanOrEqualTo(RULES.maxUnhealthy());
            });
    healings.clear();
    healings.addAll(decision.healings());
    past.addAll(decision.completed());
    decision.actions().forEach(action -> carryOut(action, world, outcomes));
    decision.completed().forEach(over -> assertThat(over.healing().nextStepToUndo()).isEmpty());
  }

  private void carryOut(StepAction action, NodeSimulation world, SplittableRandom outcomes) {
    if (!action.undo()) {
      assertThat(world.isSound(action.node()))
          .as("step %d for %s at %s, which is sound", action.step(), action.node(), world.now())
          .isFalse();
      assertThat(action.step() < 2 || hasFenced(action.node())).as("the machine is off").isTrue();
    }
    var outcome =
        busy && outcomes.nextInt(4) == 0
            ? new StepOutcome.Retry("busy")
            : StepOutcome.completed(
                action.undo()
                    ? StepState.REVERTED
                    : List.of(StepState.DONE, StepState.ALREADY_PRESENT, StepState.FAILED)
                        .get(outcomes.nextInt(3)));
    healings.replaceAll(
        healing ->
            healing.node().equals(action.node())
                ? healing.withStep(
                    action.step(),
                    healing.steps().get(action.step()).after(outcome, world.now(), TIMEOUT))
                : healing);
  }

  private boolean hasFenced(String node) {
    return healings.stream()
        .filter(healing -> healing.node().equals(node))
        .allMatch(healing -> healing.steps().get(1).hasSucceeded());
  }

  private void theBudgetHeld() {
    for (var from : begun) {
      assertThat(
              begun.stream()
                  .filter(at -> !at.isBefore(from))
                  .filter(at -> at.isBefore(from.plusSeconds(60))))
          .hasSizeLessThanOrEqualTo(RULES.maxStartsPerMinute());
    }
  }

  @Test
  void noSoundNodeIsEverTouchedWhateverBreaks() {
    int healed = 0;
    busy = true;
    for (int seed = 0; seed < WORLDS; seed++) {
      healings.clear();
      past.clear();
      begun.clear();
      var world = new NodeSimulation(seed, SIZE);
      var outcomes = new SplittableRandom(~seed);
      for (int i = 0; i < 900; i++) {
        world.randomFault();
        world.pass(SECOND);
        heal(world, outcomes);
        assertThat(healings.stream().filter(Healing::controlPlane).count()).isLessThanOrEqualTo(1);
      }
      theBudgetHeld();
      healed += begun.size();
    }
    // Otherwise this test would prove nothing.
    assertThat(healed).isGreaterThan(WORLDS);
  }

  @Test
  void aCrashIsHealedWithinBoundsAndUndoneOnceItIsOver() {
    for (int seed = 0; seed < WORLDS; seed++) {
      healings.clear();
      past.clear();
      var world = new NodeSimulation(seed, SIZE);
      var outcomes = new SplittableRandom(seed);
      for (int i = 0; i < 60; i++) {
        world.pass(SECOND);
        heal(world, outcomes);
      }
      world.crash("n07");
      var crashed = world.now();
      // Gossip, the trigger's duration or the rest of the Lease, three steps.
      for (int i = 0; i < 6 + 14 + 3; i++) {
        world.pass(SECOND);
        heal(world, outcomes);
      }
      assertThat(healings).hasSize(1);
      assertThat(healings.getFirst().nextStep()).as("steps left, seed %d", seed).isEmpty();
      assertThat(healings.getFirst().startTime()).isAfter(crashed);

      world.comeBack("n07");
      for (int i = 0; i < 3 + 30 + 4; i++) {
        world.pass(SECOND);
        heal(world, outcomes);
      }
      assertThat(healings).isEmpty();
      assertThat(past).hasSize(1);
    }
  }

  @Test
  void aCrashedAgentIsNoReasonToTouchItsNode() {
    var world = new NodeSimulation(1, SIZE);
    for (int i = 0; i < 600; i++) {
      if (i == 60) {
        world.crashAgent("n07");
      }
      world.pass(SECOND);
      heal(world, new SplittableRandom(i));
      assertThat(healings).isEmpty();
    }
  }
}
