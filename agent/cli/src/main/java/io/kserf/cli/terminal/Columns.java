package io.kserf.cli.terminal;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A table whose columns are aligned and two spaces apart. The last cell of a row is not padded. As
 * in Serf, a {@code |} within a cell starts a new cell, and spaces around cells are trimmed.
 */
public final class Columns {
  private static final int GAP = 2;

  private final List<String[]> rows = new ArrayList<>();
  private final Map<Integer, Integer> widths = new HashMap<>();

  public void row(String... cells) {
    String[] row = String.join("|", cells).split("\\|", -1);
    for (int i = 0; i < row.length; i++) {
      row[i] = row[i].strip();
      widths.put(i, Math.max(widths.getOrDefault(i, 0), width(row[i])));
    }
    rows.add(row);
  }

  /** Returns one line for each row, without a trailing newline. */
  @Override
  public String toString() {
    var text = new StringBuilder();
    for (String[] row : rows) {
      text.append(text.isEmpty() ? "" : "\n");
      for (int i = 0; i < row.length - 1; i++) {
        text.append(row[i]).repeat(' ', widths.getOrDefault(i, 0) - width(row[i]) + GAP);
      }
      text.append(row[row.length - 1]);
    }
    return text.toString();
  }

  private static int width(String cell) {
    return cell.codePointCount(0, cell.length());
  }
}
