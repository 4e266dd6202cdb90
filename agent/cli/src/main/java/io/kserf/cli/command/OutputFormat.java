package io.kserf.cli.command;

import io.kserf.cli.json.GoJson;
import io.kserf.daemon.flags.CompletionCandidates;
import java.util.function.Supplier;

/** The values of {@code -format}: text or JSON. */
public final class OutputFormat {
  public static final String DEFAULT = "text";
  public static final CompletionCandidates CANDIDATES = CompletionCandidates.words(DEFAULT, "json");

  private OutputFormat() {}

  public static boolean isJson(String format) {
    return format.equals("json");
  }

  /** Fails with the message of {@code serf query} if the format is unknown. */
  public static void check(String format) {
    if (!CANDIDATES.words().contains(format)) {
      throw new CommandException("Invalid format: " + format);
    }
  }

  /** Prints the result without surrounding whitespace, followed by one newline. */
  public static void print(
      String format, CommandConsole console, Supplier<String> text, Supplier<Object> json) {
    if (!CANDIDATES.words().contains(format)) {
      throw new CommandException("Encoding error: Invalid output format \"" + format + "\"");
    }
    console.out().println((isJson(format) ? GoJson.of(json.get()) : text.get()).strip());
  }
}
