package io.kserf.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.kserf.binaries.Repository;
import io.kserf.e2e.Scoreboard.Cell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures what applications lose under each {@link NodeFault}, with Kubernetes alone and with a
 * sample policy, and fails if Kserf does harm. Run it with {@code kserf-bench faults}.
 */
final class FaultsBenchmark {
  static final Path RESULTS = Repository.path("testing/e2e").resolve("target/faults");
  private static final Path RUNS_FILE = RESULTS.resolve("faults.csv");
  private static final String SAMPLE =
      System.getProperty("faults.sample", "serfhealingpolicy.yaml");
  private static final int RUNS = Integer.getInteger("faults.runs", 1);

  /** The nodes that fail run no control plane and no operator. The other benchmarks cover those. */
  static final Drill.Nodes NODES = new Drill.Nodes("node-5", "node-4", "node-1", "node-3");

  private static final Set<Workload> WORKLOADS = EnumSet.range(Workload.REPLICAS, Workload.STORE);

  @Test
  void noWorkloadLosesMoreWithKserf(@TempDir Path directory)
      throws IOException, InterruptedException {
    var faults = selected(NodeFault.values(), "faults.only");
    var workloads =
        new ArrayList<>(selected(WORKLOADS.toArray(Workload[]::new), "faults.workloads"));
    boolean hasStore = workloads.remove(Workload.STORE) && faults.contains(Store.FAULT);
    assumeFalse(faults.isEmpty());
    assertThat(Repository.path("deploy/samples").resolve(SAMPLE)).as("-Dfaults.sample").exists();
    var board =
        Boolean.getBoolean("faults.append") && Files.exists(RUNS_FILE)
            ? Scoreboard.fromCsv(Files.readString(RUNS_FILE))
            : new Scoreboard();
    try (var fleet = Fleet.withoutKserf(5)) {
      installKserf(fleet);
      if (!workloads.isEmpty()) {
        measureAll(fleet, faults, workloads, board, directory);
      }
      if (hasStore) {
        measureStore(fleet, board);
      }
    }
    System.out.printf(
        "%nKubernetes alone → with %s (ratio), as medians. The files are in %s.%n%n",
        SAMPLE, RESULTS);
    System.out.print(Scoreboard.HEADER + Scoreboard.rows(board.cells()));
    assertThat(board.cells().stream().filter(Cell::isWorse).map(Cell::row))
        .as("cells that are worse with Kserf")
        .isEmpty();
  }

  /**
   * The operators run on nodes that do not fail, and do not compete with the clients for CPU time.
   */
  static void installKserf(Fleet fleet) {
    fleet.kubectl("label", "nodes", "node-2", "node-3", "runs=operator");
    fleet.installKserf("--set=operator.nodeSelector.runs=operator");
  }

  private static void measureAll(
      Fleet fleet,
      List<NodeFault> faults,
      List<Workload> workloads,
      Scoreboard board,
      Path directory)
      throws IOException, InterruptedException {
    try (var bmcs = new Bmcs(fleet, directory);
        var drill = new Drill(fleet, NODES, workloads)) {
      if (workloads.contains(Workload.DATABASE)) {
        // By default, an isolated primary rejoins as a standby only after three minutes.
        drill.database.setSmartShutdownTimeout(0);
      }
      for (var fault : faults) {
        var before = bmcs.log();
        for (int run = 0; run < RUNS; run++) {
          measure(drill, fault, board);
        }
        assertThat(bmcs.log())
            .as("no machine is switched after: " + fault.description)
            .isEqualTo(before);
      }

      for (var fault : faults) {
        while (needsAnotherRun(board, fault, workloads)) {
          measure(drill, fault, board);
        }
      }
    }
  }

  private static void measureStore(Fleet fleet, Scoreboard board)
      throws IOException, InterruptedException {
    try (var store = new Store(fleet)) {
      for (int run = 0;
          run < RUNS || needsAnotherRun(board, Store.FAULT, List.of(Workload.STORE));
          run++) {
        for (var sample : List.of(Optional.<String>empty(), Optional.of(Store.SAMPLE))) {
          board.add(Store.FAULT, sample.isPresent(), Map.of(Workload.STORE, store.measure(sample)));
        }
        save(board);
      }
    }
  }

  private static boolean needsAnotherRun(
      Scoreboard board, NodeFault fault, List<Workload> workloads) {
    return board.cells(fault).stream()
        .anyMatch(cell -> cell.needsAnotherRun() && workloads.contains(cell.workload()));
  }

  private static void measure(Drill drill, NodeFault fault, Scoreboard board)
      throws IOException, InterruptedException {
    for (var sample : List.of(Optional.<String>empty(), Optional.of(SAMPLE))) {
      System.out.printf(
          "%tT %s: %s%n", LocalTime.now(), fault.description, sample.orElse("Kubernetes alone"));
      board.add(fault, sample.isPresent(), drill.measure(sample, fault));
    }
    System.out.print(Scoreboard.rows(board.cells(fault)));
    save(board);
  }

  private static void save(Scoreboard board) throws IOException {
    Files.createDirectories(RESULTS);
    Files.writeString(RUNS_FILE, board.toCsv());
    Files.writeString(
        RESULTS.resolve("faults.md"), Scoreboard.HEADER + Scoreboard.rows(board.cells()));
    Files.writeString(RESULTS.resolve("faults.svg"), ScoreboardChart.of(board.cells()));
  }

  /**
   * The values that a system property names, separated by commas; all if it is not set, and none if
   * it is "none".
   */
  static <T> List<T> selected(T[] all, String property) {
    var names = System.getProperty(property);
    return names == null
        ? List.of(all)
        : Stream.of(names.split(",", -1))
            .filter(name -> !name.equals("none"))
            .map(name -> Scoreboard.named(all, name))
            .toList();
  }
}
