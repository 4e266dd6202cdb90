package io.kserf.api.v1alpha1.members;

import com.fasterxml.jackson.annotation.JsonProperty;

/** A member's status, ordered from best to worst. */
public enum ObservedMemberStatus {
  @JsonProperty("Alive")
  ALIVE,
  @JsonProperty("Leaving")
  LEAVING,
  @JsonProperty("Left")
  LEFT,
  @JsonProperty("Failed")
  FAILED
}
