package io.kserf.api.v1alpha1.healing;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The progress of one step of a healing. */
public enum StepPhase {
  /** The step has not started. */
  @JsonProperty("Pending")
  PENDING,

  /** The step has started and has not finished. */
  @JsonProperty("Running")
  RUNNING,

  /** The step has succeeded and has not been undone. */
  @JsonProperty("Done")
  DONE,

  /** The step's effect existed before, so the operator does not undo it. */
  @JsonProperty("AlreadyPresent")
  ALREADY_PRESENT,

  /** The step has failed or timed out. It may have had a partial effect. */
  @JsonProperty("Failed")
  FAILED,

  /** The step is being undone. */
  @JsonProperty("Reverting")
  REVERTING,

  /** The step has been undone. */
  @JsonProperty("Reverted")
  REVERTED,

  /** The step was only recorded, because the policy is in Observe mode. */
  @JsonProperty("DryRun")
  DRY_RUN
}
