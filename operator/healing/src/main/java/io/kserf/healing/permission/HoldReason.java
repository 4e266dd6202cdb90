package io.kserf.healing.permission;

import io.kserf.api.v1alpha1.healing.BlockedBy;
import org.jspecify.annotations.Nullable;

/** Everything that can hold an action. {@link Permissions} says which reason holds which action. */
public enum HoldReason {
  // The blocks, which BlockedBy describes.
  PAUSED(BlockedBy.PAUSED),
  EXEMPT(BlockedBy.EXEMPT),
  STORM(BlockedBy.STORM),
  ZONE_LIMIT(BlockedBy.ZONE_LIMIT),
  CONTROL_PLANE(BlockedBy.CONTROL_PLANE),
  START_RATE(BlockedBy.START_RATE),
  DEGRADED_LIMIT(BlockedBy.DEGRADED_LIMIT),
  COOLDOWN(BlockedBy.COOLDOWN),
  OBSERVING(BlockedBy.OBSERVING),

  /** Another operator leads. */
  STANDBY(null),

  /** This operator has not renewed its Lease in time, so another may have taken over. */
  LEADERSHIP_UNCERTAIN(null),

  /** The node lacks the diagnosis that the action needs. */
  NOT_DOWN(null),

  /** The step would remove pods that still serve. */
  PODS_SERVE(null),

  /** The action's delay has not passed. */
  DELAY(null),

  /** The node's kubelet may still be renewing its Lease. */
  LEASE_NOT_OVERDUE(null),

  /** The node may have come back since the evidence was collected. */
  OUTDATED_EVIDENCE(null),

  /** The machine cannot be probed, or its BMC has just come back. */
  MAY_BE_BACK(null),

  /** A user or another tool has taken the node out of service. */
  CORDONED(null),

  /** etcd may need the machine. */
  QUORUM(null),

  /** {@code limits.maxFenced}. */
  FENCE_LIMIT(null),

  /** Only a user may turn this machine off. */
  NEEDS_USER(null);

  private final @Nullable BlockedBy blockedBy;

  HoldReason(@Nullable BlockedBy blockedBy) {
    this.blockedBy = blockedBy;
  }

  /** Returns the value for a status; null unless this reason is a block. */
  public @Nullable BlockedBy blockedBy() {
    return blockedBy;
  }

  /** Whether the delays of harmful steps start again when this reason ends. */
  public boolean isBlock() {
    return blockedBy != null;
  }
}
