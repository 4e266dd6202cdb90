package io.kserf.simulation.schedule;

import io.kserf.simulation.cluster.OracleViolatedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Shrinks a failing schedule by delta debugging. It removes large and then smaller groups of steps,
 * as long as the remaining steps violate the same invariant.
 */
public final class Shrinker {
  private final Function<FaultSchedule, Optional<OracleViolatedException>> execution;
  private int triesLeft;

  /**
   * @param tries the maximum number of shorter schedules to run
   */
  public Shrinker(int tries) {
    this(tries, Shrinker::run);
  }

  Shrinker(int tries, Function<FaultSchedule, Optional<OracleViolatedException>> execution) {
    this.triesLeft = tries;
    this.execution = execution;
  }

  /** Runs a schedule, and returns the rule that it breaks, if any. */
  public static Optional<OracleViolatedException> run(FaultSchedule schedule) {
    try {
      ScheduleRunner.run(schedule);
      return Optional.empty();
    } catch (OracleViolatedException broken) {
      return Optional.of(broken);
    }
  }

  /** The shortest schedule found that breaks the same rule. */
  public FaultSchedule shrink(FaultSchedule schedule, OracleViolatedException broken) {
    FaultSchedule shortest = schedule;
    for (int part = (schedule.steps().size() + 1) / 2; part > 0; ) {
      FaultSchedule shorter = withoutSomePart(shortest, part, broken.rule());
      if (shorter.steps().size() < shortest.steps().size()) {
        shortest = shorter;
      } else {
        part /= 2;
      }
    }
    return shortest;
  }

  private FaultSchedule withoutSomePart(FaultSchedule schedule, int part, String rule) {
    List<Step> steps = schedule.steps();
    for (int from = 0; from < steps.size() && triesLeft > 0; from += part) {
      var rest = new ArrayList<>(steps.subList(0, from));
      rest.addAll(steps.subList(Math.min(steps.size(), from + part), steps.size()));
      FaultSchedule shorter = schedule.with(rest);
      triesLeft--;
      if (execution.apply(shorter).filter(broken -> broken.rule().equals(rule)).isPresent()) {
        return shorter;
      }
    }
    return schedule;
  }
}
