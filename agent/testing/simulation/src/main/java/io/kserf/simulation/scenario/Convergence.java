package io.kserf.simulation.scenario;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;

/**
 * A user event in clusters of increasing size: when does each share of the members have it, and
 * when should it by the formula that HashiCorp has published for Serf?
 */
final class Convergence implements Scenario {
  private static final int[] SIZES = {30, 100, 300, 1_000, 3_000, 10_000};
  private static final double[] SHARES = {0.1, 0.5, 0.9, 0.99, 0.999};
  private static final Duration PAUSE_BETWEEN_EVENTS = Duration.ofSeconds(5);

  @Override
  public String name() {
    return "convergence";
  }

  @Override
  public String summary() {
    return "a user event in clusters of 30 to --nodes members: the whole curve, beside Serf's formula";
  }

  @Override
  public Options defaults() {
    return Options.of(10_000, 1, Duration.ofSeconds(15)).with("events", 5).with("loss", 0);
  }

  @Override
  public void run(Options options, ReportOutput reportOutput) {
    var report = reportOutput.report("nodes", "what", "10 %", "50 %", "90 %", "99 %", "99.9 %");
    var chart =
        reportOutput.chart("The first event in each cluster", "share of the members that have it");
    for (int size : SIZES) {
      if (size <= options.nodes()) {
        reportOutput.progress("a cluster of " + size);
        measure(options.withNodes(size), report, chart.curve(size + " members"));
      }
    }
  }

  private static void measure(Options options, Report report, Chart.Curve curve) {
    int events = (int) options.number("events");
    double loss = options.number("loss");
    var times = Arrays.stream(SHARES).mapToObj(share -> new Percentiles()).toList();
    var cluster = ClusterSetup.settled(options, options.seed(), config -> config);
    var network = cluster.network();
    var propagationMeter = new PropagationMeter(cluster);
    for (int event = 0; event < events; event++) {
      network.setConditions(network.conditions().withLoss(loss));
      propagationMeter.send("event-" + event);
      network.setConditions(network.conditions().withLoss(0));
      for (int i = 0; i < SHARES.length; i++) {
        propagationMeter.addTime(SHARES[i], times.get(i));
      }
      if (event == 0) {
        propagationMeter.draw(curve, options.nodes());
      }
      cluster.run(PAUSE_BETWEEN_EVENTS);
    }
    report.addRow(
        row(
            options,
            options.serfPacing() ? "Kserf, Serf's pacing" : "Kserf",
            i -> times.get(i).at(50)));
    report.addRow(
        row(
            options,
            "Serf's formula",
            i -> PropagationMeter.formula(options.nodes(), loss, SHARES[i])));
  }

  private static Object[] row(Options options, String what, IntFunction<Figure> times) {
    var row = new ArrayList<Object>(List.of(options.nodes(), what));
    for (int i = 0; i < SHARES.length; i++) {
      row.add(times.apply(i));
    }
    return row.toArray();
  }
}
