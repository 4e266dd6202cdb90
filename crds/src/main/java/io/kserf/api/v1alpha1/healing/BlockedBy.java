package io.kserf.api.v1alpha1.healing;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The rule that prevents the healing of a node that is down. */
public enum BlockedBy {
  /** The annotation {@code kserf.io/paused} of the node, or {@code spec.suspend} of the policy. */
  @JsonProperty("Paused")
  PAUSED,

  /** Another tool has marked the node. */
  @JsonProperty("Exempt")
  EXEMPT,

  /** {@code limits.maxUnhealthy}. */
  @JsonProperty("Storm")
  STORM,

  /** {@code limits.maxUnhealthyPerZone}. */
  @JsonProperty("ZoneLimit")
  ZONE_LIMIT,

  /** Another control plane node is being healed. */
  @JsonProperty("ControlPlane")
  CONTROL_PLANE,

  /** {@code limits.maxStartsPerMinute}. */
  @JsonProperty("StartRate")
  START_RATE,

  /** Another degraded node is being healed, or three were healed within the last hour. */
  @JsonProperty("DegradedLimit")
  DEGRADED_LIMIT,

  /** {@code limits.cooldown}. */
  @JsonProperty("Cooldown")
  COOLDOWN,

  /** The policy was changed to mode Observe after the healing had started. */
  @JsonProperty("Observing")
  OBSERVING
}
