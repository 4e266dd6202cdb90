package io.kserf.operator.healing.steps;

/** What a fence method is asked to do. */
enum PowerAction {
  OFF,
  ON,
  /** Changes nothing, and succeeds only if the machine is on. */
  STATUS
}
