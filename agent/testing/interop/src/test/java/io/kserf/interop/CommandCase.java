package io.kserf.interop;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Arguments for a command line of either kind.
 *
 * @param words arguments after the program's name; {@code OTHER} stands for the other member's
 *     address
 * @param differences what ours may do in another way; at least one of them must occur
 */
record CommandCase(List<String> words, Set<Difference> differences) {
  /**
   * @param line arguments with single blanks between them; {@code ''} is an empty one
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
   * Runs a program, and returns its output without values that vary from run to run.
   *
   * @param environment the only variables of Serf's that are set
   * @param names of members by their IP addresses
   */
  CommandRun.Result run(
      Binary program, Map<String, String> environment, Map<String, String> names) {
    return Printed.normal(program.run(environment, words), names);
  }

  /** The same with another time for answers, if it sets one. */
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
