package io.kserf.interop;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Arguments for either command line.
 *
 * @param words the arguments after the program's name; {@code OTHER} is replaced with the other
 *     member's address
 * @param differences the ways in which Kserf may differ; at least one must occur
 */
record CommandCase(List<String> words, Set<Difference> differences) {
  /**
   * @param line arguments separated by single spaces; {@code ''} is an empty argument
   */
  static CommandCase of(String line, Difference... differences) {
    List<String> words =
        line.isEmpty()
            ? List.of()
            : Arrays.stream(line.split(" ", -1)).map(CommandCase::unquoted).toList();
    return new CommandCase(words, Set.of(differences));
  }

  private static String unquoted(String word) {
    return word.equals("''") ? "" : word;
  }

  /**
   * Runs a program, and returns its output without values that vary between runs.
   *
   * @param environment the only Serf variables that are set
   * @param names member names by IP address
   */
  CommandRun.Result run(
      Binary program, Map<String, String> environment, Map<String, String> names) {
    return Printed.normal(program.run(environment, words), names);
  }

  /** Returns this case with a different timeout, if it sets one. */
  CommandCase within(Duration time) {
    return new CommandCase(
        words.stream()
            .map(word -> word.startsWith("-timeout=") ? AgentPeer.timeout(time) : word)
            .toList(),
        differences);
  }

  /**
   * Compares all results with the first one. If differences are allowed, one must occur.
   *
   * @param results by program and agent
   */
  void assertAlike(Map<String, CommandRun.Result> results) {
    CommandRun.Result standard = results.values().iterator().next();
    if (!differences.isEmpty()) {
      assertThat(results.values()).as("allowed differences").anyMatch(r -> !r.equals(standard));
    }
    results.forEach(
        (source, result) ->
            assertThat(forgiving(result)).as(source).isEqualTo(forgiving(standard)));
  }

  private CommandRun.Result forgiving(CommandRun.Result result) {
    CommandRun.Result forgiven = result;
    for (Difference difference : differences) {
      forgiven = difference.forgive(forgiven);
    }
    return forgiven;
  }

  @Override
  public String toString() {
    String line = "serf " + String.join(" ", words);
    return line.length() < 80 ? line : line.substring(0, 79) + "…";
  }
}
