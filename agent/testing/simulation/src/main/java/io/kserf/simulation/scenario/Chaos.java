package io.kserf.simulation.scenario;

import io.kserf.simulation.schedule.RandomScheduleGenerator;
import java.time.Duration;

/** Random schedules of faults. */
final class Chaos implements Scenario {
  @Override
  public String name() {
    return "chaos";
  }

  @Override
  public String summary() {
    return "random faults at any time, then none: does anything break a rule?";
  }

  @Override
  public Options defaults() {
    return Options.of(12, 20, Duration.ofMinutes(5)).with("steps", 60);
  }

  @Override
  public void run(Options options, ReportOutput reportOutput) {
    var times = new Percentiles();
    var report =
        reportOutput.report("nodes", "schedules", "steps", "one view after, median", "longest");
    var row = report.newRow();
    for (int run = 0; run < options.runs(); run++) {
      reportOutput.progress("schedule %d of %d".formatted(run + 1, options.runs()));
      var schedule =
          RandomScheduleGenerator.of(
              options.nodes(),
              options.seed() + run,
              (int) options.number("steps"),
              options.duration());
      times.add(Matrix.run(schedule).toMillis());
      row.write(
          options.nodes(),
          times.size(),
          (int) options.number("steps"),
          times.at(50),
          times.at(100));
    }
  }
}
