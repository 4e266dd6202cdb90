package io.kserf.api.v1alpha1.healing;

import com.fasterxml.jackson.annotation.JsonProperty;

/** How far one step of a healing is. */
public enum StepState {
  /** Its turn has not come. */
  @JsonProperty("Pending")
  PENDING,

  /** It was begun. This state does not show its progress. */
  @JsonProperty("Running")
  RUNNING,

  /** It was done, and not undone yet. */
  @JsonProperty("Done")
  DONE,

  /** Its effect was there before, so the operator does not undo it. */
  @JsonProperty("AlreadyPresent")
  ALREADY_PRESENT,

  /** It could not be done in time, or was left out. Some of it may have been done. */
  @JsonProperty("Failed")
  FAILED,

  /** It is being undone. */
  @JsonProperty("Reverting")
  REVERTING,

  /** It was done, and undone. */
  @JsonProperty("Reverted")
  REVERTED,

  /** It would have been done: the policy only observes. */
  @JsonProperty("DryRun")
  DRY_RUN
}
