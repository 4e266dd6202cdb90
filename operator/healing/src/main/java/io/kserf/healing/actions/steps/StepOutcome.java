package io.kserf.healing.actions.steps;

import io.kserf.api.v1alpha1.healing.SerfHealingStatus.PendingReplacement;
import io.kserf.api.v1alpha1.healing.SerfHealingStatus.SkippedPods;
import io.kserf.api.v1alpha1.healing.StepPhase;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The outcome of one attempt to execute a step, or to undo it. */
public sealed interface StepOutcome {

  /**
   * The step is finished.
   *
   * @param detail the text for the status; may be empty
   * @param pods empty unless the step has decided about each pod of the node
   */
  record Completed(StepPhase state, String detail, Optional<PodReport> pods)
      implements StepOutcome {
    public Completed(StepPhase state, String detail) {
      this(state, detail, Optional.empty());
    }
  }

  /**
   * What a step has done with the pods of a node.
   *
   * @param detached the number of pods that may still have to be deleted or reattached
   * @param pending the replacements that do not work yet
   */
  record PodReport(List<SkippedPods> skipped, int detached, List<PendingReplacement> pending) {}

  /**
   * The attempt has failed, and is repeated.
   *
   * @param detail the reason for the failure
   */
  record Retry(String detail) implements StepOutcome {}

  /**
   * The step has started, and is checked again.
   *
   * @param detail what the step is waiting for
   */
  record Running(String detail) implements StepOutcome {}

  /**
   * The step is tried again, and its timeout does not apply.
   *
   * @param detail what the step is waiting for
   */
  record Postponed(String detail) implements StepOutcome {}

  /**
   * Returns the pause before the next attempt. It grows with the duration of the step, and is
   * longer after a refusal.
   */
  default Duration pauseAfter(Duration elapsed) {
    return Duration.ofMillis(
        this instanceof Retry
            ? Math.clamp(elapsed.toMillis() / 2, 1000, 30_000)
            : Math.clamp(elapsed.toMillis() / 10, 100, 5000));
  }

  /** Returns the text for the status. */
  String detail();

  static StepOutcome completed(StepPhase state) {
    return new Completed(state, "");
  }
}
