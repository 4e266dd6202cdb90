package io.kserf.api.v1alpha1.cluster;

import com.fasterxml.jackson.annotation.JsonProperty;

/** Timing presets: Serf's own, and Fast. */
public enum Profile {
  LAN,
  WAN,
  @JsonProperty("Local")
  LOCAL,
  @JsonProperty("Fast")
  FAST
}
