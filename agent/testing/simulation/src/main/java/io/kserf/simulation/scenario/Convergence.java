package io.kserf.simulation.scenario;

import io.kserf.simulation.measurement.Percentiles;
import io.kserf.simulation.measurement.PropagationMeter;
import io.kserf.simulation.measurement.Report;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Sends a user event in clusters of increasing size, and compares how fast it spreads with the
 * formula that HashiCorp has published for Serf.
 */
final class Convergence {
  private static final int[] SIZES = {30, 100, 300, 1_000, 3_000, 10_000};
  private static final double[] SHARES = {0.1, 0.5, 0.9, 0.99, 0.999};
  private static final Duration PAUSE_BETWEEN_EVENTS = Duration.ofSeconds(5);

  static final Scenario SCENARIO =
      new Scenario(
          "convergence",
          "a user event in clusters of 30 to --nodes members, compared with Serf's formula",
          Options.of(10_000, 1, Duration.ofSeconds(15)).with("events", 5).with("loss", 0),
          Convergence::run);

  private Convergence() {}

  private static void run(Options options, Report report) {
    report.setColumns("nodes", "what", "10 %", "50 %", "90 %", "99 %", "99.9 %");
    for (int size : SIZES) {
      if (size <= options.nodes()) {
        report.progress("a cluster of " + size);
        measure(options.withNodes(size), report);
      }
    }
  }

  private static void measure(Options options, Report report) {
    int events = (int) options.number("events");
    double loss = options.number("loss");
    var times = Arrays.stream(SHARES).mapToObj(share -> new Percentiles()).toList();
    var cluster = ClusterSetup.settled(options, options.seed(), config -> config);
    var propagationMeter = new PropagationMeter(cluster);
    for (int event = 0; event < events; event++) {
      propagationMeter.send("event-" + event, loss);
      for (int i = 0; i < SHARES.length; i++) {
        propagationMeter.addTime(SHARES[i], times.get(i));
      }
      cluster.run(PAUSE_BETWEEN_EVENTS);
    }
    var measured =
        new ArrayList<Object>(
            List.of(options.nodes(), options.serfPacing() ? "Kserf, Serf's pacing" : "Kserf"));
    var predicted = new ArrayList<Object>(List.of(options.nodes(), "Serf's formula"));
    for (int i = 0; i < SHARES.length; i++) {
      measured.add(times.get(i).at(50));
      predicted.add(PropagationMeter.formula(options.nodes(), loss, SHARES[i]));
    }
    report.addRow(measured.toArray());
    report.addRow(predicted.toArray());
  }
}
