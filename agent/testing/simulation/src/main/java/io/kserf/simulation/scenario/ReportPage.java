package io.kserf.simulation.scenario;

import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** An HTML page with the tables and curves of a run. It loads no other files. */
final class ReportPage {
  private static final int WIDTH = 860;
  private static final int HEIGHT = 320;
  private static final int LEFT = 60;
  private static final int BOTTOM = 40;
  private static final int TOP = 30;
  private static final int TICKS = 5;
  private static final List<String> COLOURS =
      List.of("#1f77b4", "#d62728", "#2ca02c", "#9467bd", "#ff7f0e", "#17becf", "#8c564b");

  private ReportPage() {}

  static String of(String title, String command, ReportOutput reportOutput) {
    return """
        <!doctype html>
        <html lang="en"><meta charset="utf-8"><title>%s</title>
        <style>body{font:15px sans-serif;margin:2em;max-width:60em}
        table{border-collapse:collapse;margin:1em 0}td,th{border:1px solid #bbb;padding:.2em .6em}
        text{font:12px sans-serif}</style>
        <h1>%s</h1><p><code>%s</code></p>
        %s
        %s
        </html>
        """
        .formatted(
            escaped(title),
            escaped(title),
            escaped(command),
            reportOutput.reports().stream()
                .map(ReportPage::table)
                .collect(Collectors.joining("\n")),
            reportOutput.charts().stream()
                .map(ReportPage::drawing)
                .collect(Collectors.joining("\n")));
  }

  private static String table(Report report) {
    String rows =
        report.rows().stream().map(row -> cells("td", row)).collect(Collectors.joining("\n"));
    return "<table>" + cells("th", report.columns()) + "\n" + rows + "</table>";
  }

  private static String cells(String kind, List<?> row) {
    return row.stream()
        .map(cell -> "<%s>%s</%s>".formatted(kind, escaped(String.valueOf(cell)), kind))
        .collect(Collectors.joining("", "<tr>", "</tr>"));
  }

  private static String drawing(Chart chart) {
    double right = max(chart, Chart.Point::seconds);
    double top = max(chart, Chart.Point::value);
    var svg = new StringBuilder();
    svg.append("<h2>%s</h2>%n".formatted(escaped(chart.title())));
    svg.append(
        "<svg viewBox=\"0 0 %d %d\" width=\"%d\" role=\"img\">%n".formatted(WIDTH, HEIGHT, WIDTH));
    svg.append("<text x=\"4\" y=\"14\">%s</text>%n".formatted(escaped(chart.yLabel())));
    for (int tick = 0; tick <= TICKS; tick++) {
      double share = (double) tick / TICKS;
      svg.append(
          text("<text x=\"%.0f\" y=\"%d\">%.4g s</text>%n", x(share), HEIGHT - 18, right * share));
      svg.append(
          text(
              "<text x=\"4\" y=\"%.0f\">%.4g</text><path d=\"M%d %.0fH%d\" stroke=\"#ddd\"/>%n",
              y(share), top * share, LEFT, y(share), WIDTH));
    }
    for (int i = 0; i < chart.curves().size(); i++) {
      svg.append(curve(chart.curves().get(i), i, right, top));
    }
    return svg.append("</svg>").toString();
  }

  private static String curve(Chart.Curve curve, int number, double right, double top) {
    String colour = COLOURS.get(number % COLOURS.size());
    var path = new StringBuilder();
    for (Chart.Point point : curve.points()) {
      double x = x(point.seconds() / right);
      double y = y(point.value() / top);
      path.append(text(path.isEmpty() ? "M%.1f %.1f" : "H%.1fV%.1f", x, y));
    }
    return text(
        "<path d=\"%s\" fill=\"none\" stroke=\"%s\" stroke-width=\"1.5\"/>"
            + "<text x=\"%d\" y=\"%d\" fill=\"%s\">%s</text>%n",
        path, colour, WIDTH - 200, TOP + 16 * number, colour, escaped(curve.name()));
  }

  private static double max(Chart chart, ToDoubleFunction<Chart.Point> coordinate) {
    return chart.curves().stream()
        .flatMap(curve -> curve.points().stream())
        .mapToDouble(coordinate)
        .filter(value -> value > 0)
        .max()
        .orElse(1);
  }

  private static double x(double share) {
    return LEFT + share * (WIDTH - LEFT - 10);
  }

  private static double y(double share) {
    return HEIGHT - BOTTOM - share * (HEIGHT - BOTTOM - TOP);
  }

  private static String text(String format, Object... values) {
    return String.format(Locale.ROOT, format, values);
  }

  private static String escaped(String text) {
    return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
  }
}
