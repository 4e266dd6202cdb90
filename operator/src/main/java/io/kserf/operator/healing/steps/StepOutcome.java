package io.kserf.operator.healing.steps;

import io.kserf.api.v1alpha1.healing.StepPhase;
import java.time.Duration;

/** The outcome of one attempt to execute a step, or to undo it. */
public sealed interface StepOutcome {

  /**
   * The step is finished.
   *
   * @param detail the text for the status; may be empty
   */
  record Completed(StepPhase state, String detail) implements StepOutcome {}

  /**
   * The attempt has failed, and is repeated until the step's timeout.
   *
   * @param detail the reason for the failure
   */
  record Retry(String detail) implements StepOutcome {}

  /**
   * The step has started, and is checked again until its timeout.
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
