package io.kserf.operator.healing.steps;

import io.kserf.api.v1alpha1.healing.HealingStep;
import io.kserf.operator.kubernetes.conditions.Durations;
import java.time.Duration;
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
  public static Optional<Duration> ofFirst(Predicate<HealingStep> kind, List<HealingStep> steps) {
    return IntStream.range(0, steps.size())
        .filter(i -> kind.test(steps.get(i)))
        .mapToObj(i -> of(steps, i))
        .findFirst();
  }
}
