package io.kserf.operator.healing.kubernetes;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Node;
import io.kserf.api.v1alpha1.HealingEvidence;
import io.kserf.api.v1alpha1.HealingJob;
import io.kserf.api.v1alpha1.HealingStep;
import io.kserf.api.v1alpha1.HealingWebhook;
import io.kserf.api.v1alpha1.SerfHealingPolicy;
import io.kserf.api.v1alpha1.SerfHealingPolicySpec;
import io.kserf.operator.Durations;
import io.kserf.operator.healing.PolicySettings;
import io.kserf.operator.healing.StepProgress.StepRisk;
import java.util.Objects;
import java.util.Optional;

/**
 * Maps the spec of a SerfHealingPolicy to {@link io.kserf.operator.healing.PolicySettings}. Pure.
 */
final class PolicySettingsMapper {
  /** Users set it to {@code true}, on a node or on a policy. */
  static final String PAUSED_ANNOTATION = "kserf.io/paused";

  /** Users set it to {@code true}, on a node that is about to be drained. */
  private static final String DRAIN_ANNOTATION = "kserf.io/drain";

  private PolicySettingsMapper() {}

  /**
   * @param selected how many nodes it selects
   */
  static PolicySettings of(SerfHealingPolicy policy, int selected) {
    var spec = policy.getSpec();
    return new PolicySettings(
        Durations.parse(spec.trigger().duration()),
        spec.evidence().minObservers(),
        spec.evidence().nodeLease() == HealingEvidence.Lease.STALE,
        !spec.evidence().addressTags().isEmpty(),
        spec.evidence().nodeReady() == HealingEvidence.Ready.NOT_TRUE,
        limit(spec.limits().maxUnhealthy(), selected),
        Objects.requireNonNullElse(spec.limits().maxUnhealthyPerZone(), Integer.MAX_VALUE),
        spec.limits().maxStartsPerMinute(),
        Durations.parse(spec.limits().cooldown()),
        Durations.parse(spec.recovery().stableFor()),
        spec.steps().stream().map(PolicySettingsMapper::riskOf).toList(),
        Optional.ofNullable(spec.agentRestartDelay()).map(Durations::parse),
        spec.mode() == SerfHealingPolicySpec.Mode.OBSERVE,
        // A policy that is being deleted undoes its steps even if it is paused.
        isPaused(policy) && policy.getMetadata().getDeletionTimestamp() == null);
  }

  static StepRisk riskOf(HealingStep step) {
    return switch (step.action()) {
      case HealingStep.NodeTaint _,
          HealingStep.Cordon _,
          HealingStep.UserEventStep _,
          HealingStep.Eviction _ ->
          StepRisk.REVERSIBLE;
      case HealingJob _, HealingWebhook _ -> StepRisk.FENCING;
      case HealingStep.OutOfService _, HealingStep.Machine _ -> StepRisk.NEEDS_FENCING;
    };
  }

  static boolean isPaused(HasMetadata object) {
    return isTrue(PAUSED_ANNOTATION, object);
  }

  /** Whether it accepts no new pods, or is about to be drained. */
  static boolean isDrained(Node node) {
    return NodeMarkExecutor.isCordoned(node) || isTrue(DRAIN_ANNOTATION, node);
  }

  private static boolean isTrue(String annotation, HasMetadata object) {
    return Optional.ofNullable(object.getMetadata().getAnnotations())
        .map(annotations -> "true".equals(annotations.get(annotation)))
        .orElse(false);
  }

  /** A percentage is rounded up, so that one node of a small cluster may be healed. */
  private static int limit(IntOrString limit, int selected) {
    var text = limit.getStrVal();
    if (text == null) {
      return limit.getIntVal();
    }
    int percent = Integer.parseInt(text.substring(0, text.length() - 1));
    return Math.max(1, Math.ceilDiv(selected * percent, 100));
  }
}
