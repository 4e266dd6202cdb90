package io.kserf.api.v1alpha1.healing;

/** The CEL rules for the order of a field {@code steps}. */
final class StepRules {
  /** {@link HealingStep#isIrreversible} as a CEL expression. */
  private static final String IRREVERSIBLE =
      "has(step.evict) || has(step.fence) || has(step.deleteMachine) || (has(step.taint) && has(step.taint.effect) && step.taint.effect == 'NoExecute')";

  /** A CEL expression for a step that keeps new pods off the node. */
  private static final String KEEPS_PODS_AWAY =
      "has(step.cordon) || (has(step.taint) && !(has(step.taint.effect) && step.taint.effect == 'PreferNoSchedule'))";

  static final String HAS_DELAY =
      "!self.steps.exists(step, "
          + IRREVERSIBLE
          + ") || (self.steps.exists(step, "
          + "has(step.after)"
          + ") && self.steps.map(step, "
          + "has(step.after)"
          + ").indexOf(true) <= self.steps.map(step, "
          + IRREVERSIBLE
          + ").indexOf(true))";
  static final String HAS_DELAY_MESSAGE =
      "a step that cannot be undone (a NoExecute taint, evict, fence, deleteMachine) needs after, unless an earlier step has it: set it to longer than your nodes can pause or disconnect, such as after: 30s";

  static final String KEEPS_PODS_AWAY_FIRST =
      "!self.steps.exists(step, has(step.evict) || has(step.replacePods)) || (self.steps.exists(step, "
          + KEEPS_PODS_AWAY
          + ") && self.steps.map(step, "
          + KEEPS_PODS_AWAY
          + ").indexOf(true) < self.steps.map(step, has(step.evict) || has(step.replacePods)).indexOf(true))";
  static final String KEEPS_PODS_AWAY_FIRST_MESSAGE =
      "a step evict or replacePods needs a step cordon before it, or a taint NoSchedule or NoExecute: otherwise the pods may be scheduled to the node again";

  private StepRules() {}
}
