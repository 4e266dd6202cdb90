package io.kserf.api.v1alpha1.members;

import com.fasterxml.jackson.annotation.JsonProperty;

/** Why a member has failed, as other members saw it. */
public enum ObservedFailureCause {
  @JsonProperty("Hung")
  HUNG,
  @JsonProperty("Crashed")
  CRASHED,
  @JsonProperty("Unreachable")
  UNREACHABLE
}
