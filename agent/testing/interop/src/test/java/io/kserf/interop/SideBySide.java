package io.kserf.interop;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Markdown tables that compare clusters of HashiCorp's agents, of Kserf's, and of both. */
final class SideBySide {
  private final Map<Integer, Map<BenchmarkKinds, Map<ClusterFigure, List<Double>>>> clusters =
      new TreeMap<>();

  /** Adds a result of one run. In a mixed cluster, only HashiCorp's members are measured. */
  void add(int size, BenchmarkKinds kinds, ClusterFigure figure, double value) {
    clusters
        .computeIfAbsent(size, any -> new EnumMap<>(BenchmarkKinds.class))
        .computeIfAbsent(kinds, any -> new EnumMap<>(ClusterFigure.class))
        .computeIfAbsent(figure, any -> new ArrayList<>())
        .add(value);
  }

  @Override
  public String toString() {
    var lines = new ArrayList<String>();
    clusters.forEach(
        (size, runs) -> {
          lines.add("");
          lines.add(
              line(
                  size + " agents",
                  "serf",
                  "Kserf",
                  "Kserf / serf",
                  "goal",
                  "serf among both",
                  "among both / alone"));
          lines.add("|---|---|---|---|---|---|---|");
          for (ClusterFigure figure : ClusterFigure.values()) {
            lines.add(row(figure, runs));
          }
        });
    return String.join("\n", lines);
  }

  private static String row(
      ClusterFigure figure, Map<BenchmarkKinds, Map<ClusterFigure, List<Double>>> runs) {
    List<Double> serf = values(runs, BenchmarkKinds.SERF, figure);
    List<Double> kserf = values(runs, BenchmarkKinds.KSERF, figure);
    List<Double> both = values(runs, BenchmarkKinds.BOTH, figure);
    return line(
        figure.text(),
        spread(serf),
        spread(kserf),
        ratio(kserf, serf),
        figure.goal(),
        spread(both),
        ratio(both, serf));
  }

  private static List<Double> values(
      Map<BenchmarkKinds, Map<ClusterFigure, List<Double>>> runs,
      BenchmarkKinds kinds,
      ClusterFigure figure) {
    return runs.getOrDefault(kinds, Map.of()).getOrDefault(figure, List.of());
  }

  private static String line(String... cells) {
    return Stream.of(cells).collect(joining(" | ", "| ", " |"));
  }

  private static String spread(List<Double> values) {
    if (values.isEmpty()) {
      return "-";
    }
    MeasuredValues figures = figures(values);
    return String.format(
        Locale.ROOT, "%,.2f (%,.2f to %,.2f)", figures.at(0.5), figures.at(0), figures.at(1));
  }

  private static String ratio(List<Double> these, List<Double> those) {
    boolean isKnown = !these.isEmpty() && !those.isEmpty() && median(those) > 0;
    return isKnown ? String.format(Locale.ROOT, "%.2f", median(these) / median(those)) : "-";
  }

  static double median(List<Double> values) {
    return figures(values).at(0.5);
  }

  private static MeasuredValues figures(List<Double> values) {
    return MeasuredValues.of(values.stream().mapToDouble(value -> value));
  }
}
