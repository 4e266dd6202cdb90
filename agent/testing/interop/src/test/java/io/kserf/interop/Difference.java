package io.kserf.interop;

import io.kserf.binaries.Repository;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.UnaryOperator;

/**
 * A way in which Kserf's commands may differ from HashiCorp's. Each is a row in
 * agent/DEVIATIONS.md.
 */
enum Difference {
  /** Kserf's help texts differ entirely. */
  HELP("help texts, and what `reachability` and `monitor` advise", "(?s)Usage: k?serf.*", "HELP"),
  /** A line in parentheses on standard error. */
  ADVICE("a connection that fails", "(?m)^\\(.*\\)\n", ""),
  VERSION("`serf version`", "(?m)^(0\\.10\\.2-dev|Kserf v.*)$", "VERSION"),
  /** The agent adds the reason, and what to check. */
  REASON("a join or a bind that fails", "(failed to (?:join|resolve) \\S*): .*", "$1: REASON"),
  /** HashiCorp's command line has no such command. */
  HELP_COMMAND("`help [COMMAND]`", result -> new CommandRun.Result(0, result.out(), result.err()));

  private final String row;
  private final UnaryOperator<CommandRun.Result> forgiving;

  Difference(String row, UnaryOperator<CommandRun.Result> forgiving) {
    this.row = row;
    this.forgiving = forgiving;
  }

  Difference(String row, String regex, String replacement) {
    this(
        row,
        result ->
            new CommandRun.Result(
                result.exitCode(),
                result.out().replaceAll(regex, replacement),
                result.err().replaceAll(regex, replacement)));
  }

  /** Returns the result without the text that may differ. */
  CommandRun.Result forgive(CommandRun.Result result) {
    return forgiving.apply(result);
  }

  /** Whether agent/DEVIATIONS.md lists this difference. */
  boolean isListed() {
    Path list = Repository.path("agent/DEVIATIONS.md");
    try {
      return Files.readString(list).contains("\n| " + row + " | ");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
