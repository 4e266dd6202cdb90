package io.kserf.simulation.measurement;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The table of a scenario's results. It is printed as Markdown, so that it can be pasted into the
 * docs.
 */
public final class Report {
  private final Consumer<String> onProgress;
  private volatile List<String> columns = List.of();
  private volatile String lastProgress = "starting";
  // When the run is interrupted, the shutdown hook reads these fields from another thread.
  private final List<Row> rows = new CopyOnWriteArrayList<>();

  /** A row whose values are updated as the run progresses. */
  public final class Row {
    private volatile List<Object> cells = List.of();

    /** Replaces the row's values. */
    public void write(Object... values) {
      if (values.length != columns.size()) {
        throw new IllegalArgumentException(
            values.length + " cells do not match the columns " + columns);
      }
      boolean isNew = cells.isEmpty();
      cells = List.of(values);
      if (isNew) {
        rows.add(this);
      }
    }
  }

  public Report(Consumer<String> onProgress) {
    this.onProgress = onProgress;
  }

  public void setColumns(String... names) {
    columns = List.of(names);
  }

  /** Reports what the run is doing now. */
  public void progress(String what) {
    lastProgress = what;
    onProgress.accept(what);
  }

  /** The text to print when the run is interrupted. */
  public String resultsSoFar() {
    return rows.isEmpty()
        ? "\nNo results yet (%s).".formatted(lastProgress)
        : "\nResults so far (%s):\n%s".formatted(lastProgress, this);
  }

  /** Creates a row, which appears in the table when it is first written. */
  public Row newRow() {
    return new Row();
  }

  public void addRow(Object... cells) {
    newRow().write(cells);
  }

  public List<List<Object>> rows() {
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
