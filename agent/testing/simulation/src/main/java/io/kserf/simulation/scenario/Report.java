package io.kserf.simulation.scenario;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A table of figures, printed as Markdown so that it can go into a page as it is. */
final class Report {
  private final List<String> columns;
  // After an interrupt another thread reads them.
  private final List<Row> rows = new CopyOnWriteArrayList<>();

  /** Figures that may be replaced by later ones. */
  final class Row {
    private volatile List<Object> cells = List.of();

    /** Replaces the earlier figures. */
    void write(Object... figures) {
      if (figures.length != columns.size()) {
        throw new IllegalArgumentException(
            figures.length + " cells do not make a row of " + columns);
      }
      boolean isNew = cells.isEmpty();
      cells = List.of(figures);
      if (isNew) {
        rows.add(this);
      }
    }
  }

  Report(String... columns) {
    this.columns = List.of(columns);
  }

  /** Appears in the report from its first figures on. */
  Row newRow() {
    return new Row();
  }

  void addRow(Object... cells) {
    newRow().write(cells);
  }

  List<String> columns() {
    return columns;
  }

  List<List<Object>> rows() {
    return rows.stream().map(row -> row.cells).toList();
  }

  @Override
  public String toString() {
    var lines = new ArrayList<List<?>>(List.of(columns));
    lines.addAll(rows());
    List<Integer> widths =
        IntStream.range(0, columns.size()).mapToObj(column -> width(lines, column)).toList();
    lines.add(1, widths.stream().map("-"::repeat).toList());
    return lines.stream().map(line -> padded(line, widths)).collect(Collectors.joining("\n"));
  }

  private static int width(List<List<?>> lines, int column) {
    return lines.stream()
        .mapToInt(line -> String.valueOf(line.get(column)).length())
        .max()
        .orElseThrow();
  }

  private static String padded(List<?> line, List<Integer> widths) {
    return IntStream.range(0, widths.size())
        .mapToObj(column -> ("%-" + widths.get(column) + "s").formatted(line.get(column)))
        .collect(Collectors.joining(" | ", "| ", " |"));
  }
}
