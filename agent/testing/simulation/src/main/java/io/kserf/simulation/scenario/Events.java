package io.kserf.simulation.scenario;

import io.kserf.simulation.cluster.VirtualCluster;
import io.kserf.simulation.measurement.Percentiles;
import io.kserf.simulation.measurement.PropagationMeter;
import io.kserf.simulation.measurement.Report;
import java.time.Duration;

/**
 * Measures when 99 % and when all of the members have a user event, with up to 50 % packet loss.
 */
final class Events {
  private static final double[] LOSSES = {0, 0.05, 0.1, 0.25, 0.5};
  private static final Duration TIMEOUT = Duration.ofMinutes(30);

  static final Scenario SCENARIO =
      new Scenario(
          "event",
          "a user event with 0 to 50 % packet loss: time until 99 % and all have it",
          Options.of(1_000, 1, TIMEOUT).with("events", 20).with("most-loss", 0.5),
          Events::run);

  private Events() {}

  private static void run(Options options, Report report) {
    report.setColumns(
        "nodes",
        "pacing",
        "loss",
        "events",
        "half",
        "99 %",
        "all by gossip",
        "Serf's formula for 99 %",
        "missed a member");
    for (int run = 0; run < options.runs(); run++) {
      report.progress("forming a cluster");
      var cluster = ClusterSetup.formed(options, options.seed() + run);
      for (double loss : LOSSES) {
        if (loss <= options.number("most-loss")) {
          measure(options, cluster, loss, report);
        }
      }
    }
  }

  private static void measure(Options options, VirtualCluster cluster, double loss, Report report) {
    var meter = new PropagationMeter(cluster);
    var half = new Percentiles();
    var most = new Percentiles();
    var all = new Percentiles();
    int events = (int) options.number("events");
    var row = report.newRow();
    for (int sent = 1; sent <= events; sent++) {
      report.progress("%.0f %% loss, event %d of %d".formatted(100 * loss, sent, events));
      meter.send("event-%.0f-%d".formatted(100 * loss, sent - 1), loss);
      meter.addTime(0.5, half);
      meter.addTime(0.99, most);
      meter.addTime(1, all);
      cluster.run(Duration.ofSeconds(10));
      row.write(
          options.nodes(),
          options.pacingName(),
          "%.0f %%".formatted(100 * loss),
          sent,
          half.at(50),
          most.at(50),
          all.at(50),
          PropagationMeter.formula(options.nodes(), loss, 0.99),
          "%d of %d".formatted(sent - all.size(), sent));
    }
  }
}
