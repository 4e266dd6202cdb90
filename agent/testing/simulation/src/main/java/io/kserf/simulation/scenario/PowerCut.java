package io.kserf.simulation.scenario;

import io.kserf.serf.ClusterEvent.Members.Kind;
import io.kserf.simulation.cluster.VirtualCluster;
import io.kserf.simulation.measurement.MemberEventTimes;
import io.kserf.simulation.measurement.Percentiles;
import io.kserf.simulation.measurement.Report;
import io.kserf.simulation.measurement.VirtualStopwatch;
import java.time.Duration;
import java.util.List;

/**
 * Machines lose power, one after the other. How long does it take until all other members report
 * the member as unreachable, and as failed?
 */
final class PowerCut {
  private static final Duration STEP = Duration.ofMillis(100);

  static final Scenario SCENARIO =
      new Scenario(
          "power-cut",
          "a machine loses power: time until all report it unreachable and failed",
          Options.of(50, 100, Duration.ofMinutes(10)),
          PowerCut::run);

  private PowerCut() {}

  private static void run(Options options, Report report) {
    options.requireNodes(2);
    report.setColumns(
        "profile", "nodes", "cuts", "reported as", "by all in", "shortest", "median", "longest");
    var signals =
        List.of(
            new Signal(Kind.UNREACHABLE, "unreachable", new Percentiles(), report.newRow()),
            new Signal(Kind.FAILED, "failed", new Percentiles(), report.newRow()));
    var cluster = ClusterSetup.formed(options, options.seed());
    for (int run = 1; run <= options.runs(); run++) {
      report.progress("cut %d of %d".formatted(run, options.runs()));
      int victim = cluster.random().nextInt(options.nodes());
      var events = cutPower(cluster, victim, options.duration());
      for (var signal : signals) {
        if (events.observers(signal.kind) == options.nodes() - 1) {
          signal.times.add(events.lastMillis(signal.kind));
        }
        signal.write(options, run);
      }
      Crash.restart(cluster, victim);
    }
  }

  private record Signal(Kind kind, String text, Percentiles times, Report.Row row) {
    void write(Options options, int cuts) {
      row.write(
          options.profile(),
          options.nodes(),
          cuts,
          text,
          times.size(),
          times.at(0),
          times.at(50),
          times.at(100));
    }
  }

  private static MemberEventTimes cutPower(VirtualCluster cluster, int victim, Duration limit) {
    // Wait for a random time, so that the power cut does not always follow directly after a probe.
    cluster.run(Duration.ofMillis(cluster.random().nextInt(5_000)));
    var events = new MemberEventTimes(cluster, cluster.host(victim).name());
    cluster.host(victim).losePower();
    var clock = VirtualStopwatch.start(cluster);
    while (events.observers(Kind.FAILED) < cluster.hosts().size() - 1
        && clock.millis() < limit.toMillis()) {
      cluster.run(STEP);
    }
    return events;
  }
}
