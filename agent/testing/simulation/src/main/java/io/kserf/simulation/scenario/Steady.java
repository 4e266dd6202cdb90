package io.kserf.simulation.scenario;

import io.kserf.simulation.cluster.VirtualCluster;
import io.kserf.simulation.measurement.Measurement;
import io.kserf.simulation.measurement.Report;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * Measures the bytes per second, including headers, that each member of an idle cluster sends and
 * receives.
 */
final class Steady {
  /** The results are updated only at this interval, because sorting the readings is slow. */
  private static final int UPDATE_SECONDS = 10;

  static final Scenario SCENARIO =
      new Scenario(
          "steady",
          "an idle cluster: bytes per second that a member sends and receives",
          Options.of(1_000, 1, Duration.ofMinutes(5)).with("settle-minutes", 2),
          Steady::run);

  private Steady() {}

  private static void run(Options options, Report report) {
    report.setColumns("nodes", "direction", "time", "mean", "99 % of seconds", "peak");
    for (int run = 0; run < options.runs(); run++) {
      report.progress("forming a cluster");
      var cluster =
          ClusterSetup.formed(
              options,
              options.seed() + run,
              config -> config.withWireOptions(config.wireOptions().withCompression(true)));
      cluster.run(Duration.ofSeconds((long) (60 * options.number("settle-minutes"))));
      var sent = new Meter(cluster, i -> cluster.host(i).traffic().bytesSent());
      var received = new Meter(cluster, i -> cluster.host(i).traffic().bytesReceived());
      var sentRow = report.newRow();
      var receivedRow = report.newRow();
      long seconds = options.duration().toSeconds();
      for (long second = 1; second <= seconds; second++) {
        report.progress("%d of %d s".formatted(second, seconds));
        cluster.run(Duration.ofSeconds(1));
        sent.read();
        received.read();
        if (second % UPDATE_SECONDS == 0 || second == seconds) {
          sent.write(sentRow, "sent", second);
          received.write(receivedRow, "received", second);
        }
      }
    }
  }

  /** The traffic of each member in each second. */
  private static final class Meter {
    private final ToLongFunction<Integer> total;
    private final long[] lastTotals;
    private final List<Long> readings = new ArrayList<>();

    Meter(VirtualCluster cluster, ToLongFunction<Integer> total) {
      this.total = total;
      this.lastTotals = new long[cluster.hosts().size()];
      for (int i = 0; i < lastTotals.length; i++) {
        lastTotals[i] = total.applyAsLong(i);
      }
    }

    void read() {
      for (int i = 0; i < lastTotals.length; i++) {
        long now = total.applyAsLong(i);
        readings.add(now - lastTotals[i]);
        lastTotals[i] = now;
      }
    }

    void write(Report.Row row, String direction, long seconds) {
      double mean = readings.stream().mapToLong(Long::longValue).average().orElse(0);
      row.write(
          lastTotals.length,
          direction,
          Measurement.minutes(Duration.ofSeconds(seconds)),
          kilobytes(mean),
          kilobytes(Measurement.percentileValue(99, readings.stream().mapToLong(Long::longValue))),
          kilobytes(
              Measurement.percentileValue(100, readings.stream().mapToLong(Long::longValue))));
    }

    private static Measurement kilobytes(double bytes) {
      return new Measurement(bytes / 1000, "kB", 2);
    }
  }
}
