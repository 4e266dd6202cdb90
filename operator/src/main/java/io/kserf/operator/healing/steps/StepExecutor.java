package io.kserf.operator.healing.steps;

import io.kserf.healing.actions.steps.StepOutcome;
import io.kserf.healing.actions.steps.StepRequest;

/**
 * Executes steps of one kind. An executor waits for its requests but not for their effect, so a
 * step that takes time is checked again later. Executing a step twice has the same effect as
 * executing it once, even after the operator has restarted.
 */
interface StepExecutor {
  StepOutcome execute(StepRequest request);

  /** Undoes what {@link #execute} did, as far as possible, and nothing else. */
  StepOutcome undo(StepRequest request);
}
