package io.kserf.operator.healing;

import io.kserf.api.v1alpha1.healing.Diagnosis;
import io.kserf.api.v1alpha1.healing.SerfHealing;

/**
 * A policy has at most one active healing with each key. A degraded node that goes down gets a
 * second healing.
 */
record HealingKey(String nodeUid, Diagnosis diagnosis) {
  static HealingKey of(SerfHealing healing) {
    return new HealingKey(healing.getSpec().node().uid(), healing.getSpec().diagnosis());
  }

  static HealingKey down(String nodeUid) {
    return new HealingKey(nodeUid, Diagnosis.NODE_DOWN);
  }
}
