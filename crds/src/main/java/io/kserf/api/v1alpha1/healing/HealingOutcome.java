package io.kserf.api.v1alpha1.healing;

import com.fasterxml.jackson.annotation.JsonProperty;

/** How a healing ended. */
public enum HealingOutcome {
  /** The node came back, and the steps are undone. */
  @JsonProperty("Recovered")
  RECOVERED,

  /** The Node was deleted, or replaced by another Node of the same name. */
  @JsonProperty("NodeGone")
  NODE_GONE,

  /** The policy no longer covers the node, and the steps are undone. */
  @JsonProperty("Released")
  RELEASED
}
