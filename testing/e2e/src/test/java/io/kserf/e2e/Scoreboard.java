package io.kserf.e2e;

import io.kserf.e2e.RequestLog.Losses;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The results of {@link FaultsBenchmark}, and the rule by which Kserf has done harm. Pure. */
final class Scoreboard {
  /** A difference counts as harm only after this many runs with and without Kserf. */
  private static final int RUNS_TO_DECIDE = 3;

  static final String HEADER =
      """
      | fault | workload | runs | requests | failed | slower than 1 s | longest time without a success | lost writes |
      |---|---|---|---|---|---|---|---|
      """;

  /** The counts that Kserf must not raise. */
  private static final List<ToDoubleFunction<Losses>> JUDGED =
      List.of(Losses::failed, Losses::lostWrites);

  private final List<Run> runs = new ArrayList<>();

  private record Run(NodeFault fault, Workload workload, boolean withKserf, Losses losses) {}

  /** All runs of one workload under one fault. */
  record Cell(NodeFault fault, Workload workload, List<Losses> alone, List<Losses> withKserf) {
    /**
     * Whether a median with Kserf is higher than chance explains. Requests reach the failing node
     * at random, so the difference of two counts has a standard deviation of up to the root of
     * their sum.
     */
    boolean looksWorse() {
      return JUDGED.stream().anyMatch(this::exceedsChance);
    }

    private boolean exceedsChance(ToDoubleFunction<Losses> count) {
      double without = Times.median(alone, count);
      double with = Times.median(withKserf, count);
      return with - without > 2 * Math.sqrt(with + without);
    }

    boolean needsAnotherRun() {
      return looksWorse() && withKserf.size() < RUNS_TO_DECIDE;
    }

    /**
     * Whether, after enough runs, the best run with Kserf is worse than the worst run without it.
     */
    boolean isWorse() {
      return !needsAnotherRun()
          && JUDGED.stream()
              .filter(this::exceedsChance)
              .anyMatch(
                  count ->
                      withKserf.stream().mapToDouble(count).min().orElseThrow()
                          > alone.stream().mapToDouble(count).max().orElseThrow());
    }

    boolean hasLosses() {
      return Stream.concat(alone.stream(), withKserf.stream())
          .anyMatch(run -> run.failed() + run.slow() + run.lostWrites() > 0);
    }

    /** A row of a Markdown table. Each result reads "Kubernetes alone → with Kserf (ratio)". */
    String row() {
      return Stream.of(
              fault.description,
              workload.description,
              String.valueOf(withKserf.size()),
              format("%.0f", Times.median(alone, Losses::requests)),
              compare("%.0f", Losses::failed)
                  + (isWorse() ? " **worse**" : needsAnotherRun() ? " *undecided*" : ""),
              compare("%.0f", Losses::slow),
              compare("%.1f s", Losses::longestGap),
              workload.writes() ? compare("%.0f", Losses::lostWrites) : "")
          .collect(Collectors.joining(" | ", "| ", " |\n"));
    }

    private String compare(String format, ToDoubleFunction<Losses> result) {
      double without = Times.median(alone, result);
      double with = Times.median(withKserf, result);
      var ratio = without == 0 ? "" : format(" (%.2f)", with / without);
      return format(format, without) + " → " + format(format, with) + ratio;
    }

    private static String format(String format, double value) {
      return String.format(Locale.ROOT, format, value);
    }
  }

  void add(NodeFault fault, boolean withKserf, Map<Workload, Losses> losses) {
    losses.forEach((workload, run) -> runs.add(new Run(fault, workload, withKserf, run)));
  }

  /** The cells of a fault that have been measured both with and without Kserf. */
  List<Cell> cells(NodeFault fault) {
    return Stream.of(Workload.values())
        .map(
            workload ->
                new Cell(fault, workload, of(fault, workload, false), of(fault, workload, true)))
        .filter(cell -> !cell.alone.isEmpty() && !cell.withKserf.isEmpty())
        .toList();
  }

  List<Cell> cells() {
    return Stream.of(NodeFault.values()).flatMap(fault -> cells(fault).stream()).toList();
  }

  private List<Losses> of(NodeFault fault, Workload workload, boolean withKserf) {
    return runs.stream()
        .filter(run -> run.fault == fault && run.workload == workload && run.withKserf == withKserf)
        .map(Run::losses)
        .toList();
  }

  /** Leaves out the cells in which no request failed or was slow. */
  static String rows(List<Cell> cells) {
    return cells.stream().filter(Cell::hasLosses).map(Cell::row).collect(Collectors.joining());
  }

  /** Every single run, as comma-separated values. */
  String toCsv() {
    var text =
        new StringBuilder("fault,workload,kserf,requests,failed,slow,longest gap,lost writes\n");
    for (var run : runs) {
      var losses = run.losses;
      text.append(
          Stream.of(
                  run.fault,
                  run.workload,
                  run.withKserf,
                  losses.requests(),
                  losses.failed(),
                  losses.slow(),
                  losses.longestGap(),
                  losses.lostWrites())
              .map(String::valueOf)
              .collect(Collectors.joining(",", "", "\n")));
    }
    return text.toString();
  }

  static Scoreboard fromCsv(String text) {
    var board = new Scoreboard();
    text.lines()
        .skip(1)
        .map(line -> line.split(",", -1))
        .map(
            values ->
                new Run(
                    named(NodeFault.values(), values[0]),
                    named(Workload.values(), values[1]),
                    Boolean.parseBoolean(values[2]),
                    new Losses(
                        Integer.parseInt(values[3]),
                        Integer.parseInt(values[4]),
                        Integer.parseInt(values[5]),
                        Double.parseDouble(values[6]),
                        Integer.parseInt(values[7]))))
        .forEach(board.runs::add);
    return board;
  }

  static <T> T named(T[] all, String name) {
    return Stream.of(all)
        .filter(one -> one.toString().equals(name))
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "'%s' is not one of %s".formatted(name, List.of(all))));
  }
}
