package io.kserf.simulation.scenario;

import java.io.PrintStream;
import java.util.List;

/** Runs the simulations whose results are published in docs/reference/performance.md. */
final class PerformanceFigures {
  /** Large clusters come last, since they take longest. */
  private static final List<String> COMMANDS =
      List.of(
          "crash --nodes 5",
          "crash --nodes 50 --profile fast",
          "crash --nodes 100 --runs 2 --set crashes-in-each-cluster=15",
          "crash --nodes 5 --set machine-off=true",
          "crash --nodes 50 --profile fast --set machine-off=true",
          "crash --nodes 100 --runs 2 --set crashes-in-each-cluster=15 --set machine-off=true",
          "power-cut",
          "slow-link",
          "slow-link --serf-pacing",
          "outage",
          "outage --serf-pacing",
          "burst",
          "burst --serf-pacing",
          "false-failures --profile fast --duration 10m",
          "false-failures --profile fast --duration 10m --serf-pacing",
          "false-failures --duration 10m",
          "false-failures --duration 10m --serf-pacing",
          "partition --runs 1",
          "paused --runs 1 --duration 4m",
          "restart",
          "event --set events=3",
          "event --set events=3 --set most-loss=0 --serf-pacing",
          "crash --nodes 1000 --runs 1 --set crashes-in-each-cluster=15",
          "crash --nodes 1000 --runs 3 --set crashes-in-each-cluster=20 --set machine-off=true",
          "power-cut --nodes 1000 --runs 15",
          "flipflop --duration 2m",
          "steady --duration 2m --set settle-minutes=1",
          "zones",
          "zones --set zones=3",
          "zones --nodes 300",
          "zones --nodes 300 --set zones=3",
          "bootstrap --nodes 500",
          "bootstrap --nodes 1000",
          "bootstrap --nodes 2000",
          "convergence",
          "fleet --nodes 10000 --set every-seconds=60",
          "restart --nodes 4500 --set disk=false");

  private PerformanceFigures() {}

  /** Runs one command line, and returns its exit code. */
  interface Runner {
    int run(List<String> words);
  }

  /**
   * Runs all commands, even if one fails.
   *
   * @param commit the Git commit of the sources
   * @return 0, or the exit code of a failed command
   */
  static int print(PrintStream out, String commit, Runner runner) {
    out.printf(
        "Commit %s, %s %s.%n",
        commit, System.getProperty("java.vm.name"), System.getProperty("java.vm.version"));
    int worst = 0;
    for (String command : COMMANDS) {
      out.printf("%n## %s%n%n", command);
      out.flush();
      worst = Math.max(worst, runner.run(List.of(command.split(" "))));
    }
    return worst;
  }
}
