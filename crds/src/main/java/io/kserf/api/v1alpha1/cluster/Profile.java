package io.kserf.api.v1alpha1.cluster;

import com.fasterxml.jackson.annotation.JsonProperty;

/** Timing presets. All except Fast are the same as in Serf. */
public enum Profile {
  LAN,
  WAN,
  @JsonProperty("Local")
  LOCAL,
  @JsonProperty("Fast")
  FAST
}
