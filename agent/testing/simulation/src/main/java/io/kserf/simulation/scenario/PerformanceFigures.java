package io.kserf.simulation.scenario;

import java.io.PrintStream;
import java.util.List;

/** Runs the simulations whose results are published in docs/reference/performance.md. */
final class PerformanceFigures {
  /** Large clusters come last, since they take longest. */
  private static final List<String> COMMANDS =
      List.of(
          "crash --nodes 5",
          "crash --nodes 5 --serf-pacing",
          "crash --nodes 50",
          "crash --nodes 50 --serf-pacing",
          "power-cut --nodes 5",
          "power-cut --nodes 50",
          "power-cut --nodes 50 --serf-pacing",
          "slow-link",
          "outage",
          "false-failures --duration 10m",
          "false-failures --duration 10m --serf-pacing",
          "false-failures --profile fast --duration 10m",
          "false-failures --profile fast --duration 10m --serf-pacing",
          "zones",
          "zones --set zones=3",
          "zones --nodes 300",
          "zones --nodes 300 --set zones=3",
          "crash --nodes 1000 --runs 1 --set crashes-in-each-cluster=15",
          "crash --nodes 1000 --runs 1 --set crashes-in-each-cluster=15 --serf-pacing",
          "power-cut --nodes 1000 --runs 15",
          "fleet --nodes 5000 --set every-seconds=60");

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
