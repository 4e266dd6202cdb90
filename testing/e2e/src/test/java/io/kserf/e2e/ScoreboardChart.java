package io.kserf.e2e;

import io.kserf.e2e.RequestLog.Losses;
import io.kserf.e2e.Scoreboard.Cell;
import java.util.List;

/**
 * Draws the failed requests of a {@link Scoreboard} as SVG: two bars for each cell, to one scale.
 */
final class ScoreboardChart {
  private static final int LEFT = 200;
  private static final int TOP = 64;
  private static final int COLUMN = 122;
  private static final int ROW = 32;
  private static final int LONGEST_BAR = 84;
  private static final String ALONE = "#9a6700";
  private static final String WITH_KSERF = "#0969da";

  private final StringBuilder svg = new StringBuilder();

  private ScoreboardChart() {}

  static String of(List<Cell> cells) {
    var faults = cells.stream().map(Cell::fault).distinct().toList();
    var workloads = cells.stream().map(Cell::workload).distinct().sorted().toList();
    double most =
        cells.stream()
            .mapToDouble(cell -> Math.max(failed(cell.alone()), failed(cell.withKserf())))
            .reduce(1, Math::max);
    int width = LEFT + COLUMN * Math.max(3, workloads.size());
    var chart = new ScoreboardChart();
    chart.text(8, 20, "Failed requests");
    chart.bar(LEFT, 11, 24, ALONE, "Kubernetes alone");
    chart.bar(LEFT + 160, 11, 24, WITH_KSERF, "with Kserf");
    workloads.forEach(
        workload ->
            chart.text(
                LEFT + COLUMN * workloads.indexOf(workload), TOP - 10, workload.description));
    for (var fault : faults) {
      int y = TOP + ROW * faults.indexOf(fault);
      chart.rectangle(0, y - 3, width, 1, "#d0d7de");
      chart.text(8, y + 17, fault.description);
    }
    for (var cell : cells) {
      int x = LEFT + COLUMN * workloads.indexOf(cell.workload());
      int y = TOP + ROW * faults.indexOf(cell.fault());
      long alone = failed(cell.alone());
      long with = failed(cell.withKserf());
      chart.bar(x, y + 1, (int) Math.ceil(LONGEST_BAR * alone / most), ALONE, "" + alone);
      chart.bar(x, y + 14, (int) Math.ceil(LONGEST_BAR * with / most), WITH_KSERF, "" + with);
    }
    return """
        <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 %d %d" font-family="sans-serif" font-size="12" fill="#1f2328">
        <title>Failed requests under each fault, with Kubernetes alone and with Kserf</title>
        <rect width="100%%" height="100%%" fill="#fff"/>
        %s</svg>
        """
        .formatted(width, TOP + ROW * faults.size(), chart.svg);
  }

  private static long failed(List<Losses> runs) {
    return Math.round(Times.median(runs, Losses::failed));
  }

  private void bar(int x, int y, int length, String color, String label) {
    rectangle(x, y, length, 11, color);
    svg.append(
        "<text x=\"%d\" y=\"%d\" fill=\"%s\">%s</text>\n"
            .formatted(x + length + 4, y + 10, color, label));
  }

  private void rectangle(int x, int y, int width, int height, String color) {
    svg.append(
        "<rect x=\"%d\" y=\"%d\" width=\"%d\" height=\"%d\" fill=\"%s\"/>"
            .formatted(x, y, width, height, color));
  }

  private void text(int x, int y, String text) {
    svg.append("<text x=\"%d\" y=\"%d\">%s</text>\n".formatted(x, y, text));
  }
}
