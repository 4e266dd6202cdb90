package io.kserf.simulation.scenario;

import io.kserf.simulation.NetworkConditions;
import io.kserf.simulation.VirtualCluster;
import java.time.Duration;

/**
 * One member sends a user event. When do 99 % and when do all others have it, while the network
 * loses none, some or half of the datagrams?
 */
final class Events implements Scenario {
  private static final double[] LOSSES = {0, 0.05, 0.1, 0.25, 0.5};
  private static final Duration TIMEOUT = Duration.ofMinutes(30);

  @Override
  public String name() {
    return "event";
  }

  @Override
  public String summary() {
    return "a user event, with 0 to 50 % loss: time until 99 % and all have it";
  }

  @Override
  public Options defaults() {
    return Options.of(1_000, 1, TIMEOUT).with("events", 20).with("most-loss", 0.5);
  }

  @Override
  public void run(Options options, ReportOutput reportOutput) {
    var report =
        reportOutput.report(
            "nodes",
            "pacing",
            "loss",
            "events",
            "half",
            "99 %",
            "all by gossip",
            "Serf's formula for 99 %",
            "missed a member");
    var chart = reportOutput.chart("The first event of each loss", "members that have it");
    for (int run = 0; run < options.runs(); run++) {
      reportOutput.progress("forming a cluster");
      var cluster = ClusterSetup.formed(options, options.seed() + run);
      for (double loss : LOSSES) {
        if (loss <= options.number("most-loss")) {
          new Series(options, cluster, loss, reportOutput, chart).run(report);
        }
      }
    }
  }

  /** All events at one share of loss. */
  private static final class Series {
    private final Options options;
    private final VirtualCluster cluster;
    private final double loss;
    private final ReportOutput reportOutput;
    private final Chart chart;
    private final PropagationMeter propagationMeter;
    private final Percentiles half = new Percentiles();
    private final Percentiles most = new Percentiles();
    private final Percentiles all = new Percentiles();

    Series(
        Options options,
        VirtualCluster cluster,
        double loss,
        ReportOutput reportOutput,
        Chart chart) {
      this.options = options;
      this.cluster = cluster;
      this.loss = loss;
      this.reportOutput = reportOutput;
      this.chart = chart;
      this.propagationMeter = new PropagationMeter(cluster);
    }

    void run(Report report) {
      int events = (int) options.number("events");
      var row = report.newRow();
      for (int i = 0; i < events; i++) {
        reportOutput.progress("%.0f %% loss, event %d of %d".formatted(100 * loss, i + 1, events));
        // The loss ends after this event, before it causes false failures.
        cluster.network().setConditions(NetworkConditions.lan().withLoss(loss));
        propagationMeter.send("event-%.0f-%d".formatted(100 * loss, i));
        cluster.network().setConditions(NetworkConditions.lan());
        propagationMeter.addTime(0.5, half);
        propagationMeter.addTime(0.99, most);
        propagationMeter.addTime(1, all);
        if (i == 0) {
          propagationMeter.draw(chart.curve("%.0f %% loss".formatted(100 * loss)), 1);
        }
        cluster.run(Duration.ofSeconds(10));
        write(row, i + 1);
      }
    }

    private void write(Report.Row row, int events) {
      row.write(
          options.nodes(),
          options.serfPacing() ? "Serf's" : "ahead",
          "%.0f %%".formatted(100 * loss),
          events,
          half.at(50),
          most.at(50),
          all.at(50),
          PropagationMeter.formula(options.nodes(), loss, 0.99),
          "%d of %d".formatted(events - all.size(), events));
    }
  }
}
