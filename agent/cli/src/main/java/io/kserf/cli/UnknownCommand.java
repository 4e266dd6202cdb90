package io.kserf.cli;

import java.util.Collection;
import java.util.Comparator;
import java.util.stream.IntStream;

/** The error message for a mistyped command. */
final class UnknownCommand {
  private static final int MAX_TYPOS = 2;

  private UnknownCommand() {}

  /** Returns a message that suggests the nearest known command, if one is similar enough. */
  static String message(String typed, Collection<String> known) {
    return "Unknown command '"
        + typed
        + "'."
        + known.stream()
            .filter(name -> editDistance(typed, name) <= MAX_TYPOS || name.startsWith(typed))
            .min(Comparator.comparingInt(name -> editDistance(typed, name)))
            .map(name -> " Did you mean '" + name + "'?")
            .orElse("");
  }

  /** Computes the Levenshtein distance, one row of its matrix at a time. */
  private static int editDistance(String a, String b) {
    int[] row = IntStream.rangeClosed(0, b.length()).toArray();
    for (int i = 0; i < a.length(); i++) {
      int[] above = row.clone();
      row[0] = i + 1;
      for (int j = 0; j < b.length(); j++) {
        int replaced = above[j] + (a.charAt(i) == b.charAt(j) ? 0 : 1);
        row[j + 1] = Math.min(replaced, 1 + Math.min(row[j], above[j + 1]));
      }
    }
    return row[b.length()];
  }
}
