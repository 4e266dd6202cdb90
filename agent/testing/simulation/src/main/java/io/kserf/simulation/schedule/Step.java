package io.kserf.simulation.schedule;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * One line of a schedule, such as {@code 12.5s freeze 3-4 16000}.
 *
 * @param atMillis the time since the cluster formed
 */
record Step(long atMillis, FaultAction action, List<String> arguments) {
  Step(double atSeconds, FaultAction action, Object... arguments) {
    this(
        Math.round(1_000 * atSeconds),
        action,
        Arrays.stream(arguments).map(String::valueOf).toList());
  }

  /**
   * @throws IllegalArgumentException if the line is malformed
   */
  static Step parse(String line) {
    List<String> words = List.of(line.strip().split("\\s+"));
    String when = words.getFirst();
    if (words.size() < 2 || !when.endsWith("s")) {
      throw new IllegalArgumentException("'" + line + "' is not a step such as '12.5s crash 3'");
    }
    FaultAction action =
        Arrays.stream(FaultAction.values())
            .filter(candidate -> candidate.text().equals(words.get(1)))
            .findFirst()
            .orElseThrow(
                () -> new IllegalArgumentException("unknown action '" + words.get(1) + "'"));
    if (words.size() - 2 != action.argumentCount()) {
      throw new IllegalArgumentException(
          "'%s' has %d words after '%s'".formatted(line, words.size() - 2, action.text()));
    }
    double seconds = Double.parseDouble(when.substring(0, when.length() - 1));
    return new Step(Math.round(1_000 * seconds), action, words.subList(2, words.size()));
  }

  @Override
  public String toString() {
    return String.format(Locale.ROOT, "%.3fs %s", atMillis / 1_000.0, action.text())
        + arguments.stream().map(word -> " " + word).collect(Collectors.joining());
  }
}
