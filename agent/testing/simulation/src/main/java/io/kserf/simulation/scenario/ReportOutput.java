package io.kserf.simulation.scenario;

import java.util.ArrayList;
import java.util.List;

/**
 * Creates the tables and charts of a scenario, and keeps them, so that the results so far can be
 * printed at any time.
 */
final class ReportOutput {
  private final Watcher watcher;
  private volatile String lastProgress = "";
  private final List<Report> reports = new ArrayList<>();
  private final List<Chart> charts = new ArrayList<>();

  /** Receives the progress of a run. */
  interface Watcher {
    void onProgress(String what);
  }

  ReportOutput(Watcher watcher) {
    this.watcher = watcher;
  }

  /** Reports the progress of the run. */
  void progress(String what) {
    lastProgress = what;
    watcher.onProgress(what);
  }

  /** The last reported progress; empty if there was none. */
  String lastProgress() {
    return lastProgress;
  }

  /** A new table below the existing ones. */
  synchronized Report report(String... columns) {
    var report = new Report(columns);
    reports.add(report);
    return report;
  }

  synchronized Chart chart(String title, String y) {
    var chart = new Chart(title, y);
    charts.add(chart);
    return chart;
  }

  synchronized List<Report> reports() {
    return List.copyOf(reports);
  }

  synchronized List<Chart> charts() {
    return List.copyOf(charts);
  }
}
