package io.kserf.healing.actions.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.api.v1alpha1.healing.SerfHealingStatus.StepStatus;
import io.kserf.api.v1alpha1.healing.StepPhase;
import io.kserf.healing.actions.steps.StepOutcome;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A step that times out, with a later step that waits for its delay. */
class RefusedStepTest {
  private static final StepOutcome REFUSED = new StepOutcome.Retry("refused");

  private static PolicyWorld afterTimeoutOf(String step, StepOutcome outcome) {
    var world =
        new PolicyWorld(
            "steps: [{%s: {}, timeout: 2s}, {after: 30s, event: {name: lost}}]".formatted(step));
    world.outcomes.addAll(Collections.nCopies(100, outcome));
    world.lose("n1");
    world.runFor(15);
    assertThat(phasesIn(world)).containsExactly(StepPhase.FAILED, StepPhase.PENDING);
    world.attempts.clear();
    return world;
  }

  private static List<StepPhase> phasesIn(PolicyWorld world) {
    return world.healings.getFirst().getStatus().steps().stream().map(StepStatus::phase).toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"cordon", "job"})
  void itIsTriedAgainUntilItSucceeds(String step) {
    var world = afterTimeoutOf(step, REFUSED);
    world.runFor(10);
    assertThat(world.attempts).hasSizeBetween(1, 3).allMatch(it -> it.startsWith("RETRY"));

    world.outcomes.clear();
    world.attempts.clear();
    world.runFor(120);
    assertThat(world.attempts).hasSize(2);
    assertThat(world.healings.getFirst().getStatus().condition("Ready").orElseThrow().reason())
        .isEqualTo("Healed");
  }

  @ParameterizedTest
  @ValueSource(strings = {"back", "answering", "storm"})
  void itIsNotTriedAgainWhileItCouldNotStart(String change) {
    var world = afterTimeoutOf("cordon", REFUSED);
    switch (change) {
      case "back" -> world.restore("n1");
      case "answering" -> world.silentPorts.clear();
      default -> world.lose("n2");
    }
    world.runFor(2);
    world.attempts.clear();
    world.runFor(50);

    assertThat(world.attempts).isEmpty();
  }

  @Test
  void aHarmfulHookIsNotRepeatedBehindAFence() {
    var world = new PolicyWorld("steps: [{after: 0s, job: {}, timeout: 2s}, {fence: {}}]");
    world.outcomes.addAll(Collections.nCopies(100, REFUSED));
    world.lose("n1");
    world.runFor(120);

    assertThat(phasesIn(world)).containsExactly(StepPhase.FAILED, StepPhase.DONE);
  }

  @Test
  void aRefusalOfALaterReplacementFailsTheStep() {
    var world = new PolicyWorld("steps: [{replacePods: {}}]");
    world.lose("n1");
    world.runFor(10);
    assertThat(phasesIn(world)).containsExactly(StepPhase.DONE);

    world.outcomes.add(REFUSED);
    world.runFor(1);
    assertThat(phasesIn(world)).containsExactly(StepPhase.FAILED);
  }

  @Test
  void aJobThatHasRunIsNotRepeated() {
    var world = afterTimeoutOf("job", new StepOutcome.Running("not finished"));
    world.outcomes.clear();
    world.runFor(120);

    assertThat(phasesIn(world)).containsExactly(StepPhase.FAILED, StepPhase.DONE);
  }

  @Test
  void aJobThatARetryMayHaveCreatedIsCancelledWhenTheNodeIsDeleted() {
    var world = afterTimeoutOf("job", REFUSED);
    world.outcomes.clear();
    world.nodes = world.nodes.with("n1", null);
    world.runFor(2);

    assertThat(world.attempts).containsExactly("CANCEL job n1");
  }
}
