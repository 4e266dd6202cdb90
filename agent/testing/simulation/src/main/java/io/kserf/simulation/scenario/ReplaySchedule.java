package io.kserf.simulation.scenario;

import io.kserf.simulation.schedule.FaultSchedule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** Runs a schedule from a file, such as one that a failed run has printed. */
final class ReplaySchedule implements Scenario {
  private static final String FILE = "file";

  @Override
  public String name() {
    return "schedule";
  }

  @Override
  public String summary() {
    return "runs a schedule from a file, as a run that broke a rule prints it";
  }

  @Override
  public Options defaults() {
    return Options.of(2, 1, Duration.ofMinutes(1)).with(FILE, "");
  }

  @Override
  public void run(Options options, ReportOutput reportOutput) {
    String file = options.settings().getOrDefault(FILE, "");
    if (file.isEmpty()) {
      throw new IllegalArgumentException("--set file=FILE says which schedule");
    }
    FaultSchedule schedule;
    try {
      schedule = FaultSchedule.parse(Files.readString(Path.of(file)));
    } catch (IOException e) {
      throw new IllegalArgumentException("cannot read " + file + ": " + e.getMessage(), e);
    }
    var report = reportOutput.report("nodes", "seed", "steps", "one view after");
    long millis = Matrix.run(schedule).toMillis();
    report.addRow(
        schedule.nodes(),
        schedule.seed(),
        schedule.steps().size(),
        Figure.seconds(millis / 1_000.0));
  }
}
