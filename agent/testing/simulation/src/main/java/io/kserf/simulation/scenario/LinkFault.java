package io.kserf.simulation.scenario;

import io.kserf.serf.ClusterEvent.Members.Kind;
import io.kserf.simulation.cluster.VirtualCluster;
import io.kserf.simulation.measurement.IncidentCounter;
import io.kserf.simulation.measurement.Measurement;
import io.kserf.simulation.measurement.MemberEventTimes;
import io.kserf.simulation.measurement.Percentiles;
import io.kserf.simulation.measurement.Report;
import java.time.Duration;

/**
 * The link of one healthy member is slow, or briefly down. Counts the runs in which any member is
 * declared failed or the member is reported unreachable, and measures when it is reachable again.
 */
final class LinkFault {
  /** The number of evenly spaced fault lengths to try, up to the longest. */
  private static final int LENGTHS = 4;

  private final boolean isOutage;

  private LinkFault(boolean isOutage) {
    this.isOutage = isOutage;
  }

  /** The delay applies to each direction, starts at once, and lasts for the whole run. */
  static final Scenario SLOW_LINK =
      new Scenario(
          "slow-link",
          "one link delays all packets: runs with a failed or unreachable member",
          Options.of(50, 20, Duration.ofSeconds(30)).with("most-seconds", 3.0),
          new LinkFault(false)::run);

  static final Scenario OUTAGE =
      new Scenario(
          "outage",
          "one link is down briefly: runs with a failed or unreachable member",
          Options.of(50, 20, Duration.ofSeconds(30)).with("most-seconds", 3.5),
          new LinkFault(true)::run);

  private void run(Options options, Report report) {
    options.requireNodes(2);
    report.setColumns(
        "profile",
        "nodes",
        isOutage ? "outage" : "delay",
        "runs",
        "with a failure",
        "unreachable",
        "reachable again, at the latest");
    for (int length = 1; length <= LENGTHS; length++) {
      double seconds = options.number("most-seconds") * length / LENGTHS;
      var row = report.newRow();
      var reachable = new Percentiles();
      int failed = 0;
      int unreachable = 0;
      for (int run = 1; run <= options.runs(); run++) {
        report.progress("%.2f s, run %d of %d".formatted(seconds, run, options.runs()));
        var cluster = ClusterSetup.formed(options, options.seed() + run);
        var failures = new IncidentCounter(cluster, (_, _) -> true);
        var events = disturb(cluster, Duration.ofMillis((long) (1_000 * seconds)), options);
        failed += Math.min(1, failures.incidents());
        unreachable += Math.min(1, events.observers(Kind.UNREACHABLE));
        if (events.observers(Kind.REACHABLE) > 0) {
          reachable.add(events.lastMillis(Kind.REACHABLE));
        }
        row.write(
            options.profile(),
            options.nodes(),
            Measurement.seconds(seconds),
            run,
            failed,
            unreachable,
            reachable.at(100));
      }
    }
  }

  private MemberEventTimes disturb(VirtualCluster cluster, Duration length, Options options) {
    var network = cluster.network();
    var host = cluster.host(network.random().nextInt(options.nodes()));
    cluster.run(Duration.ofMillis(network.random().nextInt(5_000)));
    var events = new MemberEventTimes(cluster, host.name());
    if (isOutage) {
      network.interrupt(host, length);
    } else {
      network.setDelay(host, length);
    }
    cluster.run(options.duration());
    return events;
  }
}
