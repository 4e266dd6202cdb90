package io.kserf.operator.healing.steps;

/**
 * Executes steps of one kind. It waits for its requests, but not for their effect: a step that
 * takes time is checked again later. Executing a step twice has the same effect as executing it
 * once, also after a restart of the operator.
 */
interface StepExecutor {
  StepOutcome execute(StepRequest request);

  /** Undoes what {@link #execute} did, as far as possible, and nothing else. */
  StepOutcome undo(StepRequest request);
}
