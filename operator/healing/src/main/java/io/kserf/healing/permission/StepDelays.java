package io.kserf.healing.permission;

import io.kserf.api.v1alpha1.healing.HealingStep;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicySpec;
import io.kserf.healing.evidence.Timings;
import io.kserf.healing.permission.Verdict.Diagnosed;
import io.kserf.operator.common.util.Durations;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** How long a node must have been away before a step runs. Pure. */
public final class StepDelays {
  private StepDelays() {}

  /** A step waits for its own {@code after}, and for that of every earlier step. */
  public static Duration of(List<HealingStep> steps, int index) {
    return steps.stream()
        .limit(index + 1L)
        .flatMap(step -> Stream.ofNullable(step.after()))
        .map(Durations::parse)
        .max(Comparator.naturalOrder())
        .orElse(Duration.ZERO);
  }

  /** The delay of the first step of this kind; empty if there is no such step. */
  private static Optional<Duration> ofFirst(Predicate<HealingStep> kind, List<HealingStep> steps) {
    return IntStream.range(0, steps.size())
        .filter(i -> kind.test(steps.get(i)))
        .mapToObj(i -> of(steps, i))
        .findFirst();
  }

  /**
   * Returns when a step's delay has started. Time under a block does not count for a harmful step.
   */
  public static Optional<Instant> startOf(HealingStep step, Diagnosed verdict) {
    return isHarmful(step) ? verdict.waitingSince() : verdict.node().awaySince();
  }

  /**
   * The cooldown applies, and delays start again after a block, for steps that cannot be undone and
   * for hooks that the user has declared harmful by giving them a delay.
   */
  public static boolean isHarmful(HealingStep step) {
    return step.isIrreversible() || isHarmfulHook(step);
  }

  /** Such a hook may restart or replace the machine. */
  public static boolean isHarmfulHook(HealingStep step) {
    return step.after() != null && (step.job() != null || step.webhook() != null);
  }

  /** A fence has its own limits. */
  static boolean hasCooldown(HealingStep step) {
    return isHarmful(step) && step.fence() == null;
  }

  /**
   * Returns how long the user is willing to wait for a node: {@code otherPodsAfter}, or else the
   * delay of the first step that cannot be undone. Empty if the policy has neither.
   *
   * <p>A fence and the steps after it do not count, because a fence can be late or blocked. A mark
   * would then make a database fail over while its old primary still acknowledges writes.
   */
  static Optional<Duration> ofOtherPods(SerfHealingPolicySpec spec) {
    var beforeFence = spec.steps().stream().takeWhile(step -> step.fence() == null).toList();
    return Optional.ofNullable(spec.traffic().markPodsNotReady().otherPodsAfter())
        .map(Durations::parse)
        .or(() -> ofFirst(HealingStep::isIrreversible, beforeFence));
  }

  /** Describes for the log a delay that has started again after a block; empty if it has not. */
  public static String describeRestart(Diagnosed verdict, Duration delay, Instant now) {
    var left = Duration.between(now, verdict.waitingSince().orElse(now).plus(delay));
    if (verdict.waitingSince().equals(verdict.node().awaySince()) || !left.isPositive()) {
      return "";
    }
    return "; the delay starts again when a block ends, and %d s after a storm, so %d s are left"
        .formatted(Timings.STORM_COOLDOWN.toSeconds(), Math.ceilDiv(left.toMillis(), 1000));
  }
}
