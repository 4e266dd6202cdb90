package io.kserf.operator.healing.steps;

/**
 * An attempt at a step has failed, and is repeated until the step's timeout. The message is one
 * line for the status, and contains no credentials.
 */
public class StepException extends RuntimeException {
  public StepException(String message) {
    super(message);
  }
}
