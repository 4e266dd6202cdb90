package io.kserf.simulation.scenario;

import io.kserf.simulation.oracle.OracleViolatedException;
import io.kserf.simulation.schedule.FaultSchedule;
import io.kserf.simulation.schedule.MatrixCell;
import io.kserf.simulation.schedule.ScheduleRunner;
import io.kserf.simulation.schedule.Shrinker;
import java.time.Duration;

/**
 * Each fault in clusters of each size, and then all faults in a large cluster, one after the other.
 * Soon after the last one all members must have one view.
 */
final class Matrix implements Scenario {
  /** In larger clusters it takes too long to find the shortest schedule. */
  private static final int MAX_SHRINKABLE_NODES = 100;

  private static final int SHRINK_TRIES = 60;

  @Override
  public String name() {
    return "matrix";
  }

  @Override
  public String summary() {
    return "every fault in clusters of 10, 100 and 1,000: does anything break a rule?";
  }

  @Override
  public Options defaults() {
    return Options.of(1_000, 1, Duration.ofMinutes(1));
  }

  @Override
  public void run(Options options, ReportOutput reportOutput) {
    var report = reportOutput.report("fault", "nodes", "seeds", "one view after, longest");
    MatrixCell.ofOneFaultEach(options.nodes())
        .forEach(cell -> addRow(options, reportOutput, report, cell));
    addRow(options, reportOutput, report, MatrixCell.ofAllFaults(options.nodes()));
  }

  private static void addRow(
      Options options, ReportOutput reportOutput, Report report, MatrixCell cell) {
    var times = new Percentiles();
    var row = report.newRow();
    for (int run = 0; run < options.runs(); run++) {
      reportOutput.progress("%s, run %d of %d".formatted(cell, run + 1, options.runs()));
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
          To run it again: kserf-sim schedule --set file=FILE, with this in the file:
          %s"""
              .formatted(broken.getMessage(), shortest),
          broken);
    }
  }
}
