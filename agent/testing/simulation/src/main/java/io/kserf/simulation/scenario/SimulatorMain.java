package io.kserf.simulation.scenario;

import io.kserf.simulation.cluster.OracleViolatedException;
import io.kserf.simulation.measurement.Report;
import java.io.OutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;

/** {@code kserf-sim SCENARIO [FLAGS]} runs a scenario and prints its results. */
public final class SimulatorMain {
  private static final List<Scenario> SCENARIOS =
      List.of(
          Crash.SCENARIO,
          PowerCut.SCENARIO,
          LinkFault.SLOW_LINK,
          LinkFault.OUTAGE,
          FlipFlop.SCENARIO,
          Steady.SCENARIO,
          Zones.SCENARIO,
          LargeClusterWorkload.SCENARIO,
          Matrix.SCENARIO,
          Matrix.CHAOS,
          Matrix.REPLAY,
          FalseFailures.SCENARIO);

  private SimulatorMain() {}

  public static void main(String[] args) {
    // In a terminal the last line shows the progress.
    boolean isTerminal = System.console() != null && System.console().isTerminal();
    System.exit(run(List.of(args), System.out, System.err, isTerminal));
  }

  /** Returns the exit code: 0 on success, or 1 after printing the error to {@code err}. */
  static int run(List<String> args, PrintStream out, PrintStream err, boolean isTerminal) {
    if (args.isEmpty() || List.of("list", "-h", "-help", "--help").contains(args.getFirst())) {
      out.print(usage());
      return 0;
    }
    if (args.equals(List.of("figures"))) {
      String commit = System.getProperty("kserf.commit", "unknown");
      return PerformanceFigures.print(out, commit, words -> run(words, out, err, isTerminal));
    }
    try {
      Scenario scenario = find(args.getFirst());
      Options options = scenario.defaults().withFlags(args.subList(1, args.size()));
      HeapCheck.requireRoomFor(options.nodes(), Runtime.getRuntime().maxMemory());
      String seed = args.contains("--seed") ? "" : " --seed " + options.seed();
      String replay = "agent/bin/kserf-sim " + String.join(" ", args) + seed;
      var progress =
          new ProgressLine(isTerminal ? err : new PrintStream(OutputStream.nullOutputStream()));
      long started = System.nanoTime();
      out.println(measure(scenario, options, replay, out, progress) + "\n\n" + replay);
      long seconds = Duration.ofNanos(System.nanoTime() - started).toSeconds();
      if (seconds > 2) {
        // This goes to stderr, so that stdout is identical for the same seed.
        err.println("kserf-sim: finished in " + seconds + " s");
      }
      return 0;
    } catch (IllegalArgumentException | IllegalStateException e) {
      err.println("kserf-sim: " + e.getMessage());
      return 1;
    } catch (OutOfMemoryError e) {
      err.println("kserf-sim: " + HeapCheck.EXHAUSTED);
      return 1;
    }
  }

  /** Runs the scenario. If the user interrupts it, prints the results so far to {@code out}. */
  private static Report measure(
      Scenario scenario, Options options, String replay, PrintStream out, ProgressLine progress) {

    var report = new Report(progress::show);
    var onInterrupt = new Thread(() -> out.println(report.resultsSoFar()));
    Runtime.getRuntime().addShutdownHook(onInterrupt);
    try {
      scenario.body().accept(options, report);
      return report;
    } catch (OracleViolatedException e) {
      throw new IllegalStateException(
          "%s%nTo reproduce this, run: %s".formatted(e.getMessage(), replay), e);
    } finally {
      progress.clear();
      Runtime.getRuntime().removeShutdownHook(onInterrupt);
    }
  }

  private static Scenario find(String name) {
    return SCENARIOS.stream()
        .filter(scenario -> scenario.name().equals(name))
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "unknown scenario '%s' (choose from %s)"
                        .formatted(name, SCENARIOS.stream().map(Scenario::name).toList())));
  }

  private static String usage() {
    var text = new StringBuilder();
    text.append(
        """
        Usage: kserf-sim SCENARIO [flags]
               kserf-sim figures       runs the simulations for docs/reference/performance.md (about 20 min)

        Runs a cluster in virtual time and prints the measurements.

        Scenarios, with their settings for --set:
        """);
    for (Scenario scenario : SCENARIOS) {
      text.append("  %-16s %s%n".formatted(scenario.name(), scenario.summary()));
      scenario
          .defaults()
          .settings()
          .forEach((key, value) -> text.append("  %-18s%s=%s%n".formatted("", key, value)));
    }
    text.append(
        """

        Flags:
          --nodes N          number of members
          --seed S           random seed; the same seed gives the same results
          --runs R           number of runs, each with the next seed
          --duration D       virtual time per run, such as 90s, 10m or 2h
          --profile P        lan, wan, local or fast
          --serf-pacing      use Serf's gossip pacing instead of Kserf's faster one
          --set KEY=VALUE    overrides a setting of the scenario
        """);
    return text.toString();
  }
}
