package io.kserf.api.v1alpha1.common;

import java.util.List;
import java.util.Optional;

/** A status with conditions. */
public interface HasConditions {
  /** Explains the conditions that all kinds have beside Ready. */
  String PROGRESS =
      " Reconciling: the operator is not finished, or waits for something. Stalled: it cannot"
          + " finish until you change something.";

  List<Condition> conditions();

  /** The condition of this type; empty if it was not set yet. */
  default Optional<Condition> condition(String type) {
    return conditions().stream().filter(condition -> condition.type().equals(type)).findFirst();
  }
}
