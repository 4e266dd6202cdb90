package io.kserf.api.v1alpha1.common;

import java.util.List;
import java.util.Optional;

/** A status with conditions. */
public interface HasConditions {
  /** Describes the conditions that every kind has in addition to Ready. */
  String PROGRESS =
      " Reconciling: the operator is still working or waiting. Stalled: the operator"
          + " cannot finish until you change something.";

  List<Condition> conditions();

  /** The condition of this type; empty if it was not set yet. */
  default Optional<Condition> condition(String type) {
    return conditions().stream().filter(condition -> condition.type().equals(type)).findFirst();
  }
}
