package io.kserf.e2e;

import static io.kserf.e2e.Workload.DATABASE;
import static io.kserf.e2e.Workload.LOCAL_WRITER;
import static io.kserf.e2e.Workload.POOL;
import static io.kserf.e2e.Workload.SINGLE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.kserf.e2e.Recovery.Downtime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures how long a database and a single replica are down in each {@link Outage}, with
 * Kubernetes alone and with the sample policies. It fails if two primaries acknowledge writes
 * despite a fence. Run it with {@code kserf-bench faults}.
 */
final class OutagesBenchmark {
  private static final Path RUNS_FILE = FaultsBenchmark.RESULTS.resolve("outages.csv");
  private static final int RUNS = Integer.getInteger("faults.outage-runs", 5);
  private static final int BASELINE_RUNS = Integer.getInteger("faults.outage-baseline", RUNS);
  private static final String FAILOVER = "failover.yaml";
  private static final String NO_POLICY = "none";

  /** The database's two nodes fail in turn. They run no control plane and no Kserf operator. */
  private static final Drill.Nodes NODES = new Drill.Nodes("node-5", "node-5", "node-1", "node-4");

  private static final List<Scenario> SCENARIOS =
      List.of(
          new Scenario(Outage.OFF, FAILOVER, List.of(DATABASE, POOL)),
          new Scenario(Outage.OFF_WITH_OPERATOR, FAILOVER, List.of(DATABASE, POOL)),
          new Scenario(Outage.CUT_OFF, FAILOVER, List.of(DATABASE, POOL)),
          // This scenario shares its baseline, which takes six minutes, with the second one.
          new Scenario(Outage.OFF_WITH_OPERATOR, "serfhealingpolicy.yaml", List.of(SINGLE)));

  /** A run of a scenario ends when its workloads are served again. */
  private record Scenario(Outage outage, String policy, List<Workload> workloads) {
    /** The baseline does not wait for the pool without timeouts, which hangs until TCP gives up. */
    Scenario baseline() {
      return new Scenario(
          outage,
          NO_POLICY,
          outage == Outage.OFF_WITH_OPERATOR ? List.of(DATABASE, SINGLE) : List.of(DATABASE));
    }

    /** Adds runs to the file until it has the wanted number. */
    void measure(Drill drill, int wanted) throws IOException {
      var sample = Optional.of(policy).filter(name -> !name.equals(NO_POLICY));
      while (runs(DATABASE).size() < wanted) {
        var lines = new StringBuilder();
        drill
            .measure(sample, outage, workloads)
            .forEach((workload, run) -> lines.append(toCsv(workload, run)));
        System.out.print(lines);
        Files.writeString(RUNS_FILE, lines, StandardOpenOption.APPEND);
      }
    }

    private String toCsv(Workload workload, Recovery run) {
      return String.format(
          Locale.ROOT,
          "%s,%s,%s,%.1f,%b,%d,%d,%.1f\n",
          outage,
          policy,
          workload,
          run.downtime().seconds(),
          run.downtime().ended(),
          run.lostWrites(),
          run.staleWrites(),
          run.load());
    }

    List<Recovery> runs(Workload workload) throws IOException {
      return Files.readAllLines(RUNS_FILE).stream()
          .filter(line -> line.startsWith("%s,%s,%s,".formatted(outage, policy, workload)))
          .map(line -> line.split(",", -1))
          .map(
              values ->
                  new Recovery(
                      new Downtime(Double.parseDouble(values[3]), Boolean.parseBoolean(values[4])),
                      Integer.parseInt(values[5]),
                      Integer.parseInt(values[6]),
                      Double.parseDouble(values[7])))
          .toList();
    }

    void printRow(Workload workload) throws IOException {
      var runsAlone = baseline().runs(workload).stream().map(Recovery::downtime).toList();
      var runsWith = runs(workload).stream().map(Recovery::downtime).toList();
      if (runsAlone.isEmpty() || runsWith.isEmpty()) {
        return;
      }
      var alone = Downtime.median(runsAlone);
      var with = Downtime.median(runsWith);
      var ratio =
          String.format(
              Locale.ROOT,
              "%s%.3f",
              alone.ended() ? "" : "less than ",
              with.seconds() / alone.seconds());
      System.out.printf(
          "| %s | %s | %s | %s (%d) | %s (%d) | %s |%n",
          outage.description,
          workload.description,
          policy,
          alone,
          runsAlone.size(),
          with,
          runsWith.size(),
          with.ended() ? ratio : "unknown");
    }
  }

  @Test
  void workloadsReturnAndAFenceAllowsOnlyOnePrimary(@TempDir Path directory) throws IOException {
    var outages = FaultsBenchmark.selected(Outage.values(), "faults.outages");
    assumeFalse(outages.isEmpty());
    if (!Boolean.getBoolean("faults.append") || !Files.exists(RUNS_FILE)) {
      Files.createDirectories(FaultsBenchmark.RESULTS);
      Files.writeString(
          RUNS_FILE, "outage,policy,workload,seconds,ended,lost writes,stale writes,load\n");
    }
    var workloads = List.of(SINGLE, DATABASE, POOL, LOCAL_WRITER);
    var selected = SCENARIOS.stream().filter(one -> outages.contains(one.outage)).toList();
    try (var fleet = Fleet.withoutKserf(5)) {
      FaultsBenchmark.installKserf(fleet);
      try (var _ = new Bmcs(fleet, directory);
          var drill = new Drill(fleet, NODES, workloads)) {
        for (var scenario : selected) {
          scenario.measure(drill, RUNS);
        }
        for (var scenario : selected) {
          scenario.baseline().measure(drill, BASELINE_RUNS);
        }
      }
    }

    System.out.printf("%nThe median time without a success. All runs are in %s.%n%n", RUNS_FILE);
    System.out.println(
        "| outage | workload | policy | Kubernetes alone (runs) | with Kserf (runs) | ratio |");
    System.out.println("|---|---|---|---|---|---|");
    for (var scenario : SCENARIOS) {
      for (var workload : scenario.workloads) {
        scenario.printRow(workload);
      }
    }
    for (var scenario : SCENARIOS.stream().filter(one -> one.policy.equals(FAILOVER)).toList()) {
      for (var workload : workloads) {
        assertThat(scenario.runs(workload))
            .as("%s, %s", scenario.outage, workload)
            .allMatch(run -> run.staleWrites() == 0, "only one primary acknowledged writes");
      }
    }
  }
}
