package io.kserf.healing.permission;

import io.kserf.api.v1alpha1.healing.Diagnosis;
import io.kserf.api.v1alpha1.healing.SerfHealing;

/**
 * A policy has at most one active healing with each key. A degraded node that goes down gets a
 * second healing.
 */
public record HealingKey(String nodeUid, Diagnosis diagnosis) {
  public static HealingKey of(SerfHealing healing) {
    return new HealingKey(healing.getSpec().node().uid(), healing.getSpec().diagnosis());
  }

  public static HealingKey down(String nodeUid) {
    return new HealingKey(nodeUid, Diagnosis.NODE_DOWN);
  }
}
