package io.kserf.operator.healing.steps;

import io.kserf.api.v1alpha1.healing.BlockedBy;
import io.kserf.api.v1alpha1.healing.HealingOutcome;
import io.kserf.api.v1alpha1.healing.HealingStep;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicySpec;
import io.kserf.api.v1alpha1.healing.SerfHealingStatus;
import io.kserf.api.v1alpha1.healing.StepPhase;
import io.kserf.healing.actions.steps.StepSequence;
import io.kserf.operator.common.util.Enums;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Metrics;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The healing metrics, which docs/reference/metrics.md describes. Every counter is registered
 * before its first increment, because Prometheus sees no increase if the first sample is 1.
 */
final class HealingMetrics {

  private static final Set<StepPhase> COUNTED =
      EnumSet.complementOf(EnumSet.of(StepPhase.PENDING, StepPhase.RUNNING, StepPhase.REVERTING));

  private static final Duration[] BUCKETS =
      IntStream.of(1, 2, 3, 5, 8, 12, 20, 30, 60, 120, 300, 600)
          .mapToObj(Duration::ofSeconds)
          .toArray(Duration[]::new);

  private final Timer confirmation =
      timer(
          "serf.operator.confirmation",
          "Time from a member's failure until its node's healing was decided");
  private final Timer duration =
      timer(
          "serf.operator.healing.duration",
          "Time from a member's failure until the last step was done");

  HealingMetrics() {
    counter("began", "node_down");
    counter("began", "degraded");
    counter("reported", "pods_not_ready");
    for (var rule : BlockedBy.values()) {
      counter("held", Enums.nameOf(rule));
    }
    for (var outcome : HealingOutcome.values()) {
      counter("ended", Enums.nameOf(outcome));
    }
  }

  /** Registers the counters of a policy's steps. */
  void register(List<HealingStep> steps) {
    for (var step : steps) {
      counter("refused", step.title());
      COUNTED.forEach(state -> counter(Enums.nameOf(state), step.title()));
    }
  }

  /** Unlike the other counters, this one exists only for nodes that have failed. */
  void countResets(String node, SerfHealingPolicySpec.Mode mode, int connections) {
    Counter.builder("serf.operator.connections.reset")
        .description(
            "TCP connections to the pods of a dead node that were reset, or only counted in Observe mode")
        .tags("node", node, "mode", Enums.nameOf(mode))
        .register(Metrics.globalRegistry)
        .increment(connections);
  }

  void count(String result, String reason) {
    counter(result, reason).increment();
  }

  /** Records a duration if the new status starts the healing or finishes its last step. */
  void recordTimes(SerfHealing healing, SerfHealingStatus after, Instant now) {
    var spec = healing.getSpec();
    var before = healing.statusOrEmpty().steps();
    if (before.isEmpty()) {
      confirmation.record(Duration.between(spec.failureTime(), spec.startTime()));
    }
    if (after.steps().stream().noneMatch(StepSequence::isToBeDone)
        && (before.isEmpty() || before.stream().anyMatch(StepSequence::isToBeDone))) {
      duration.record(Duration.between(spec.failureTime(), now));
    }
  }

  private static Counter counter(String result, String reason) {
    return Counter.builder("serf.operator.healing")
        .description("Healings by result and reason, and their steps by result")
        .tags("result", result, "reason", reason)
        .register(Metrics.globalRegistry);
  }

  private static Timer timer(String name, String description) {
    return Timer.builder(name)
        .description(description)
        .serviceLevelObjectives(BUCKETS)
        .register(Metrics.globalRegistry);
  }
}
