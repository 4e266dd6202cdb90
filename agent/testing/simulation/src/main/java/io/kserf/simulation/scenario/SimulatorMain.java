package io.kserf.simulation.scenario;

import io.kserf.simulation.oracle.OracleViolatedException;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;

/** {@code kserf-sim SCENARIO [FLAGS]}: runs a scenario and prints its figures. */
public final class SimulatorMain {
  private static final List<Scenario> SCENARIOS =
      List.of(
          new Events(),
          new Convergence(),
          new Crash(),
          new PowerCut(),
          LinkFault.slowLink(),
          LinkFault.outage(),
          new Paused(),
          new Bootstrap(),
          new FlipFlop(),
          new Partition(),
          new MassRestart(),
          new Steady(),
          new Zones(),
          new LargeClusterWorkload(),
          new Matrix(),
          new Chaos(),
          new ReplaySchedule(),
          new FalseFailures(),
          new Burst());

  private SimulatorMain() {}

  public static void main(String[] args) {
    // In a terminal the last line shows the progress.
    boolean isTerminal = System.console() != null && System.console().isTerminal();
    System.exit(run(List.of(args), System.out, System.err, isTerminal));
  }

  /** Returns the exit code: 0, or 1 with a line on {@code err} that says why. */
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
      var arguments =
          ScenarioArguments.parse(
              scenario.name(), args.subList(1, args.size()), scenario.defaults());
      HeapCheck.requireRoomFor(arguments.options().nodes(), Runtime.getRuntime().maxMemory());
      runScenario(scenario, arguments, out, err, isTerminal);
      return 0;
    } catch (IllegalArgumentException | IllegalStateException e) {
      err.println("kserf-sim: " + e.getMessage());
      return 1;
    } catch (OutOfMemoryError e) {
      err.println("kserf-sim: " + HeapCheck.EXHAUSTED);
      return 1;
    }
  }

  private static void runScenario(
      Scenario scenario,
      ScenarioArguments arguments,
      PrintStream out,
      PrintStream err,
      boolean isTerminal) {
    var progress = new ProgressLine(err);
    var reportOutput = new ReportOutput(isTerminal ? progress : what -> {});
    var onInterrupt = new Thread(() -> printInterrupted(reportOutput, out));
    Runtime.getRuntime().addShutdownHook(onInterrupt);
    long started = System.nanoTime();
    try {
      scenario.run(arguments.options(), reportOutput);
    } catch (OracleViolatedException e) {
      throw new IllegalStateException(
          "%s%nIt shows again with: %s".formatted(e.getMessage(), arguments.replay()), e);
    } finally {
      progress.clear();
      Runtime.getRuntime().removeShutdownHook(onInterrupt);
    }
    out.println(
        arguments.json()
            ? json(scenario, arguments, reportOutput)
            : text(reportOutput.reports()) + "\n\n" + arguments.replay());
    long seconds = Duration.ofNanos(System.nanoTime() - started).toSeconds();
    if (seconds > 2) {
      // Not part of the result, which is the same each time.
      err.println("kserf-sim: that took " + seconds + " s");
    }
    arguments.page().ifPresent(file -> writePage(file, scenario, arguments, reportOutput));
  }

  /** After an interrupt: prints the figures so far. */
  private static void printInterrupted(ReportOutput reportOutput, PrintStream out) {
    out.println(resultsSoFar(reportOutput));
    out.flush();
  }

  static String resultsSoFar(ReportOutput reportOutput) {
    List<Report> begun =
        reportOutput.reports().stream().filter(report -> !report.rows().isEmpty()).toList();
    String where =
        reportOutput.lastProgress().isEmpty() ? "" : " (%s)".formatted(reportOutput.lastProgress());
    return begun.isEmpty()
        ? "\nNothing is measured yet%s.".formatted(where)
        : "\nSo far%s:\n%s".formatted(where, text(begun));
  }

  private static String text(List<Report> reports) {
    return reports.stream().map(Report::toString).collect(Collectors.joining("\n\n"));
  }

  private static String json(
      Scenario scenario, ScenarioArguments arguments, ReportOutput reportOutput) {
    var result = new LinkedHashMap<String, Object>();
    result.put("scenario", scenario.name());
    result.put("nodes", arguments.options().nodes());
    result.put("seed", arguments.options().seed());
    result.put("settings", arguments.options().settings());
    result.put("tables", ReportJson.of(reportOutput.reports()));
    result.put("replay", arguments.replay());
    return ReportJson.write(result);
  }

  private static void writePage(
      Path file, Scenario scenario, ScenarioArguments arguments, ReportOutput reportOutput) {
    try {
      Files.writeString(
          file,
          ReportPage.of(
              scenario.name() + ": " + scenario.summary(), arguments.replay(), reportOutput));
    } catch (IOException e) {
      throw new IllegalStateException("cannot write " + file + ": " + e.getMessage(), e);
    }
  }

  private static Scenario find(String name) {
    return SCENARIOS.stream()
        .filter(scenario -> scenario.name().equals(name))
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "no scenario '%s' (there are %s)"
                        .formatted(name, SCENARIOS.stream().map(Scenario::name).toList())));
  }

  private static String usage() {
    var text = new StringBuilder();
    text.append(
        """
        Usage: kserf-sim SCENARIO [flags]
               kserf-sim figures       all tables of docs/performance.md; takes long

        Runs a cluster in virtual time and prints what was measured of it.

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
          --nodes N          members of the cluster
          --seed S           of everything that is random: the same seed prints the same figures
          --runs R           how often, each time with the next seed
          --duration D       of each run in virtual time, such as 90s, 10m or 2h
          --profile P        lan, wan, local or fast
          --serf-pacing      gossip at Serf's pace instead of ahead of it
          --set KEY=VALUE    a setting of this scenario
          --json             for programs
          --html FILE        writes a page with tables and curves, too
        """);
    return text.toString();
  }
}
