package io.kserf.healing.actions.steps;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.api.v1alpha1.healing.SerfHealingStatus;
import io.kserf.api.v1alpha1.healing.SerfHealingStatus.StepStatus;
import io.kserf.api.v1alpha1.healing.SerfHealingStatusBuilder;
import io.kserf.api.v1alpha1.healing.StepPhase;
import io.kserf.healing.Healings;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Marks that several healings share. */
class NodeMarksTest {
  private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");
  private static final NodeMarks NONE = new NodeMarks(Map.of(), List.of(), false);

  private final StepRequest first = request("first", "a");
  private final StepRequest second = request("second", "a");

  private static StepRequest request(String name, String value) {
    var policy = Healings.policy("steps: [{taint: {value: %s}}]".formatted(value));
    var healing = Healings.of(policy, name, NOW);
    return new StepRequest(
        healing, 0, false, Optional.empty(), Set.of(), NOW, () -> true, () -> NOW);
  }

  private static NodeMarks undo(NodeMarks marks, StepRequest request) {
    return marks.undo(request, Optional::empty).marks();
  }

  private static NodeMarks withoutTaints(NodeMarks marks) {
    return new NodeMarks(marks.annotations(), List.of(), false);
  }

  @Test
  void theLastHolderRemovesATaint() {
    var shared = NONE.execute(first).marks().execute(second).marks();

    assertThat(undo(shared, first).taints()).hasSize(1);
    assertThat(undo(undo(shared, first), second)).isEqualTo(NONE);
  }

  @Test
  void aTaintWithAnotherValueIsNotShared() {
    var tainted = NONE.execute(first).marks();

    assertThat(tainted.execute(request("second", "b")).marks()).isEqualTo(tainted);
  }

  @Test
  void aHealingWhoseTaintAUserHasRemovedDoesNotKeepALaterOne() {
    var untainted = withoutTaints(NONE.execute(first).marks());

    assertThat(undo(untainted.execute(second).marks(), second)).isEqualTo(NONE);
  }

  @Test
  void anUndoneStepDoesNotBringBackASharedTaintThatAUserHasRemoved() {
    var marks = undo(withoutTaints(NONE.execute(first).marks().execute(second).marks()), first);
    var undone =
        new StepStatus(first.step().title(), StepPhase.REVERTED, null, NOW, NOW, null, true);
    first
        .healing()
        .setStatus(
            SerfHealingStatusBuilder.builder(SerfHealingStatus.empty())
                .steps(List.of(undone))
                .build());

    assertThat(marks.correctedFor(first.healing(), NOW, NOW)).isEqualTo(marks);
  }
}
