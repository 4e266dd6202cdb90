package io.kserf.interop;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Normalizes command output by removing what varies between runs: addresses, times and the order of
 * members.
 */
final class Printed {
  private static final Map<Pattern, String> BY_CHANCE =
      Map.of(
          Pattern.compile("rtt: [0-9.]+ ms"), "rtt: TIME ms",
          Pattern.compile("[0-9.]+ sec"), "TIME sec",
          Pattern.compile("(?m)^[A-Za-z0-9+/]{43}=$"), "NEW KEY",
          // These match runtime values, counters that depend on the time of the request, and ping
          // delays.
          Pattern.compile(
                  "((?:\\w+_time|\\w+_queue|health_score|goroutines|version|max_procs)(?:\": \"| = ))[^\"\n]*"),
              "$1BY CHANCE");

  /** Consecutive lines of these kinds may appear in any order. */
  private static final List<Pattern> UNORDERED =
      List.of(
          Pattern.compile("\t?(Ack|Response) from .*"),
          Pattern.compile("failed:  .*"),
          Pattern.compile("web\\d +\\S+:\\d+ .*"),
          Pattern.compile("\\S+ +\\[\\d+/\\d+]"));

  private Printed() {}

  /**
   * @param names member names by IP address
   */
  static CommandRun.Result normal(CommandRun.Result result, Map<String, String> names) {
    return new CommandRun.Result(
        result.exitCode(), normal(result.out(), names), normal(result.err(), names));
  }

  private static String normal(String text, Map<String, String> names) {
    String normal = text;
    for (var name : names.entrySet()) {
      normal = normal.replace(name.getKey() + ":", name.getValue() + ":");
    }
    for (var chance : BY_CHANCE.entrySet()) {
      normal = chance.getKey().matcher(normal).replaceAll(chance.getValue());
    }
    return inOrder(normal);
  }

  private static String inOrder(String text) {
    var lines = new ArrayList<>(List.of(text.split("\n", -1)));
    int from = 0;
    while (from < lines.size()) {
      int kind = kind(lines.get(from));
      int end = from + 1;
      while (kind >= 0 && end < lines.size() && kind(lines.get(end)) == kind) {
        end++;
      }
      lines.subList(from, end).sort(null);
      from = end;
    }
    return String.join("\n", lines);
  }

  private static int kind(String line) {
    for (int i = 0; i < UNORDERED.size(); i++) {
      if (UNORDERED.get(i).matcher(line).matches()) {
        return i;
      }
    }
    return -1;
  }
}
