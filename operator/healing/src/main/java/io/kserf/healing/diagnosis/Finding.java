package io.kserf.healing.diagnosis;

import io.kserf.api.v1alpha1.healing.Diagnosis;

/**
 * A diagnosis with its evidence.
 *
 * @param evidence one line for the log, the status and Events
 * @param isSilent whether the evidence is enough to steer traffic away from the node, which can be
 *     undone immediately
 * @param isLeaseOverdue whether the kubelet has stopped renewing its Lease
 */
public record Finding(
    Diagnosis diagnosis, String evidence, boolean isSilent, boolean isLeaseOverdue) {
  static final Finding MEMBER_ALIVE = of(Diagnosis.HEALTHY, "its member is alive");

  /** Returns a finding for a node that is not silent, and whose Lease is not overdue. */
  public static Finding of(Diagnosis diagnosis, String evidence) {
    return new Finding(diagnosis, evidence, false, false);
  }
}
