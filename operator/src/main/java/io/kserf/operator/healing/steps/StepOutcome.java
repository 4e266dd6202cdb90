package io.kserf.operator.healing.steps;

import io.kserf.api.v1alpha1.healing.StepState;

/** The outcome of one attempt to execute a step, or to undo it. */
public sealed interface StepOutcome {

  /**
   * There is nothing left to do.
   *
   * @param detail as the status shows it; may be empty
   */
  record Completed(StepState state, String detail) implements StepOutcome {}

  /**
   * The attempt failed. It is repeated until the step's timeout.
   *
   * @param why it failed
   */
  record Retry(String why) implements StepOutcome {}

  /**
   * It has begun and is checked again until the step's timeout.
   *
   * @param what it waits for
   */
  record Running(String what) implements StepOutcome {}

  /**
   * It is tried again without a timeout.
   *
   * @param what it waits for
   */
  record Postponed(String what) implements StepOutcome {}

  static StepOutcome completed(StepState state) {
    return new Completed(state, "");
  }
}
