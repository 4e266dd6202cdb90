package io.kserf.simulation.scenario;

import io.kserf.simulation.NetworkConditions;
import io.kserf.simulation.measurement.IncidentCounter;
import io.kserf.simulation.measurement.Measurement;
import io.kserf.simulation.measurement.Report;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Counts how often a healthy member is declared failed while the network loses packets or members
 * pause briefly.
 */
final class FalseFailures {
  /** The time between two pauses. */
  private static final long PAUSE_EVERY_MILLIS = 5_000;

  private record Fault(String name, double loss, Duration pause) {}

  private static final List<Fault> FAULTS =
      List.of(
          new Fault("none", 0, Duration.ZERO),
          new Fault("1 % loss", 0.01, Duration.ZERO),
          new Fault("5 % loss", 0.05, Duration.ZERO),
          new Fault("10 % loss", 0.1, Duration.ZERO),
          new Fault("20 % loss", 0.2, Duration.ZERO),
          new Fault("30 % loss", 0.3, Duration.ZERO),
          new Fault("pauses of 0.2 s", 0, Duration.ofMillis(200)),
          new Fault("pauses of 0.5 s", 0, Duration.ofMillis(500)),
          new Fault("pauses of 1 s", 0, Duration.ofSeconds(1)),
          new Fault("pauses of 2 s", 0, Duration.ofSeconds(2)),
          new Fault("pauses of 5 s", 0, Duration.ofSeconds(5)));

  static final Scenario SCENARIO =
      new Scenario(
          "false-failures",
          "packet loss and pauses: how often a healthy member is declared failed",
          Options.of(50, 1, Duration.ofMinutes(20)),
          FalseFailures::run);

  private FalseFailures() {}

  private static void run(Options options, Report report) {
    report.setColumns("profile", "nodes", "fault", "time", "false failures", "of paused members");
    for (Fault fault : FAULTS) {
      var row = report.newRow();
      int healthy = 0;
      int paused = 0;
      for (int run = 0; run < options.runs(); run++) {
        report.progress(fault.name() + ", run %d of %d".formatted(run + 1, options.runs()));
        var cluster = ClusterSetup.formed(options, options.seed() + run);
        var time = cluster.time();
        Map<String, Long> lastPauseAt = new HashMap<>();
        long effect = fault.pause().toNanos() + IncidentCounter.INCIDENT_NANOS;
        Predicate<String> hasPaused =
            name ->
                lastPauseAt.containsKey(name) && time.nowNanos() - lastPauseAt.get(name) < effect;
        var ofHealthy = new IncidentCounter(cluster, (observer, failed) -> !hasPaused.test(failed));
        var ofPaused = new IncidentCounter(cluster, (observer, failed) -> hasPaused.test(failed));
        cluster.network().setConditions(NetworkConditions.lan().withLoss(fault.loss()));
        long end = options.duration().toMillis();
        for (long millis = 0; millis < end; millis += PAUSE_EVERY_MILLIS) {
          if (!fault.pause().isZero()) {
            var host = cluster.host(cluster.random().nextInt(options.nodes()));
            host.pause(fault.pause());
            lastPauseAt.put(host.name(), time.nowNanos());
          }
          cluster.run(Duration.ofMillis(Math.min(PAUSE_EVERY_MILLIS, end - millis)));
        }
        healthy += ofHealthy.incidents();
        paused += ofPaused.incidents();
        row.write(
            options.profile(),
            options.nodes(),
            fault.name(),
            Measurement.minutes(options.duration().multipliedBy(run + 1)),
            healthy,
            fault.pause().isZero() ? "" : paused);
      }
    }
  }
}
