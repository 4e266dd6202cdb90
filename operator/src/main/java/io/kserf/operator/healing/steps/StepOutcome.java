package io.kserf.operator.healing.steps;

import io.kserf.api.v1alpha1.healing.StepState;

/** The outcome of one attempt to execute a step, or to undo it. */
public sealed interface StepOutcome {

  /**
   * The step is finished.
   *
   * @param detail the text for the status; may be empty
   */
  record Completed(StepState state, String detail) implements StepOutcome {}

  /**
   * The attempt has failed, and is repeated until the step's timeout.
   *
   * @param why the reason for the failure
   */
  record Retry(String why) implements StepOutcome {}

  /**
   * The step has started, and is checked again until its timeout.
   *
   * @param what what the step is waiting for
   */
  record Running(String what) implements StepOutcome {}

  /**
   * The step is tried again, and its timeout does not apply.
   *
   * @param what what the step is waiting for
   */
  record Postponed(String what) implements StepOutcome {}

  static StepOutcome completed(StepState state) {
    return new Completed(state, "");
  }
}
