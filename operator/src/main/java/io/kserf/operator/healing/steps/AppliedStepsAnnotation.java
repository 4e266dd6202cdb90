package io.kserf.operator.healing.steps;

import io.fabric8.kubernetes.api.model.Node;
import io.kserf.api.v1alpha1.healing.HealingStep;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.operator.healing.diagnosis.NodeExemption;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An annotation on a node that lists the steps that a healing has applied to it. The annotation is
 * written in the same request as the change. So if the operator crashes between a step and the
 * status update, it does not mistake its own change for a user's.
 *
 * @param key the key of the annotation
 * @param titles the titles of the applied steps
 */
record AppliedStepsAnnotation(String key, List<String> titles) {
  static AppliedStepsAnnotation of(SerfHealing healing, Node node) {
    var key = NodeExemption.APPLIED_STEPS_PREFIX + healing.getMetadata().getUid();
    var text = node.getMetadata().getAnnotations().get(key);
    return new AppliedStepsAnnotation(key, text == null ? List.of() : List.of(text.split(",", -1)));
  }

  boolean has(HealingStep step) {
    return titles.contains(step.title());
  }

  AppliedStepsAnnotation with(HealingStep step) {
    return new AppliedStepsAnnotation(
        key, Stream.concat(titles.stream(), Stream.of(step.title())).toList());
  }

  AppliedStepsAnnotation without(HealingStep step) {
    return new AppliedStepsAnnotation(
        key, titles.stream().filter(title -> !title.equals(step.title())).toList());
  }

  /** The annotation's value; null to remove the annotation. */
  @Nullable String text() {
    return titles.isEmpty() ? null : String.join(",", titles);
  }
}
