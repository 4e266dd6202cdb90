package io.kserf.simulation.scenario;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Writes the results of a run as JSON: maps, lists, strings and numbers. */
final class ReportJson {
  private ReportJson() {}

  /**
   * All tables, each row with the names of its columns; figures are numbers without their units.
   */
  static List<?> of(List<Report> reports) {
    return reports.stream().map(ReportJson::rows).toList();
  }

  private static List<?> rows(Report report) {
    return report.rows().stream()
        .map(
            row ->
                IntStream.range(0, row.size())
                    .boxed()
                    .collect(
                        Collectors.toMap(
                            report.columns()::get, row::get, (a, b) -> a, LinkedHashMap::new)))
        .toList();
  }

  static String write(Object value) {
    return switch (value) {
      case Map<?, ?> map ->
          map.entrySet().stream()
              .map(entry -> write(String.valueOf(entry.getKey())) + ":" + write(entry.getValue()))
              .collect(Collectors.joining(",", "{", "}"));
      case List<?> list ->
          list.stream().map(ReportJson::write).collect(Collectors.joining(",", "[", "]"));
      case Figure figure -> number(figure.value());
      case Integer number -> number.toString();
      case Long number -> number.toString();
      case Double number -> number(number);
      case Boolean flag -> flag.toString();
      default -> quoted(value.toString());
    };
  }

  private static String number(double value) {
    if (Double.isNaN(value)) {
      return "null";
    }
    return value == Math.rint(value) && Math.abs(value) < 1e15
        ? String.valueOf((long) value)
        : String.format(Locale.ROOT, "%.6g", value);
  }

  private static String quoted(String text) {
    return text.chars()
        .mapToObj(
            c ->
                c == '"' || c == '\\'
                    ? "\\" + (char) c
                    : c < ' ' ? String.format("\\u%04x", c) : String.valueOf((char) c))
        .collect(Collectors.joining("", "\"", "\""));
  }
}
