package io.kserf.simulation.scenario;

import io.kserf.simulation.cluster.OracleViolatedException;
import io.kserf.simulation.measurement.Measurement;
import io.kserf.simulation.measurement.Percentiles;
import io.kserf.simulation.measurement.Report;
import io.kserf.simulation.schedule.FaultSchedule;
import io.kserf.simulation.schedule.MatrixCell;
import io.kserf.simulation.schedule.RandomScheduleGenerator;
import io.kserf.simulation.schedule.ScheduleRunner;
import io.kserf.simulation.schedule.Shrinker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Runs fault schedules: the fault matrix, random schedules, or a schedule from a file. The matrix
 * applies each fault to clusters of each size, and then all faults in sequence to a large cluster.
 * The members' views must converge soon after the last fault.
 */
final class Matrix {
  /** Shrinking a schedule takes too long in larger clusters. */
  private static final int MAX_SHRINKABLE_NODES = 100;

  private static final int SHRINK_TRIES = 60;

  static final Scenario SCENARIO =
      new Scenario(
          "matrix",
          "every fault in clusters of 10, 100 and 1,000: checks the invariants",
          Options.of(1_000, 1, Duration.ofMinutes(1)),
          Matrix::runMatrix);

  static final Scenario CHAOS =
      new Scenario(
          "chaos",
          "random faults at random times: checks the invariants",
          Options.of(12, 20, Duration.ofMinutes(5)).with("steps", 60),
          Matrix::runRandomSchedules);

  static final Scenario REPLAY =
      new Scenario(
          "schedule",
          "replays a schedule from a file, such as one that a failed run printed",
          Options.of(2, 1, Duration.ofMinutes(1)).with("file", ""),
          Matrix::replay);

  private Matrix() {}

  private static void runRandomSchedules(Options options, Report report) {
    report.setColumns("nodes", "schedules", "steps", "converged after, median", "longest");
    int steps = (int) options.number("steps");
    var times = new Percentiles();
    var row = report.newRow();
    for (int run = 0; run < options.runs(); run++) {
      report.progress("schedule %d of %d".formatted(run + 1, options.runs()));
      var schedule =
          RandomScheduleGenerator.of(
              options.nodes(), options.seed() + run, steps, options.duration());
      times.add(run(schedule).toMillis());
      row.write(options.nodes(), times.size(), steps, times.at(50), times.at(100));
    }
  }

  private static void replay(Options options, Report report) {
    String file = options.settings().getOrDefault("file", "");
    if (file.isEmpty()) {
      throw new IllegalArgumentException("specify the schedule with --set file=FILE");
    }
    FaultSchedule schedule;
    try {
      schedule = FaultSchedule.parse(Files.readString(Path.of(file)));
    } catch (IOException e) {
      throw new IllegalArgumentException("cannot read " + file + ": " + e.getMessage(), e);
    }
    report.setColumns("nodes", "seed", "steps", "converged after");
    var time = Measurement.seconds(run(schedule).toMillis() / 1_000.0);
    report.addRow(schedule.nodes(), schedule.seed(), schedule.steps().size(), time);
  }

  private static void runMatrix(Options options, Report report) {
    report.setColumns("fault", "nodes", "seeds", "converged after, longest");
    MatrixCell.ofOneFaultEach(options.nodes()).forEach(cell -> addRow(options, report, cell));
    addRow(options, report, MatrixCell.ofAllFaults(options.nodes()));
  }

  private static void addRow(Options options, Report report, MatrixCell cell) {
    var times = new Percentiles();
    var row = report.newRow();
    for (int run = 0; run < options.runs(); run++) {
      report.progress("%s, run %d of %d".formatted(cell, run + 1, options.runs()));
      times.add(run(cell.schedule(options.seed() + run)).toMillis());
      row.write(cell.text(), cell.nodes(), times.size(), times.at(100));
    }
  }

  /**
   * @throws IllegalStateException with the shortest schedule that breaks the same rule
   */
  static Duration run(FaultSchedule schedule) {
    try {
      return ScheduleRunner.run(schedule);
    } catch (OracleViolatedException broken) {
      FaultSchedule shortest =
          schedule.nodes() > MAX_SHRINKABLE_NODES
              ? schedule
              : new Shrinker(SHRINK_TRIES).shrink(schedule, broken);
      throw new IllegalStateException(
          """
          %s
          To reproduce this, save the following lines in FILE and run: kserf-sim schedule --set file=FILE
          %s"""
              .formatted(broken.getMessage(), shortest),
          broken);
    }
  }
}
