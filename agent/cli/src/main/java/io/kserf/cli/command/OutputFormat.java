package io.kserf.cli.command;

import io.kserf.cli.json.GoJson;
import io.kserf.daemon.flags.CompletionCandidates;
import java.util.function.Supplier;

/** {@code -format}: text for people, or JSON. */
public final class OutputFormat {
  private static final String TEXT = "text";
  private static final String JSON = "json";

  private OutputFormat() {}

  public static final String DEFAULT = TEXT;
  public static final CompletionCandidates CANDIDATES = CompletionCandidates.words(TEXT, JSON);

  public static boolean isKnown(String format) {
    return CANDIDATES.words().contains(format);
  }

  public static boolean isJson(String format) {
    return format.equals(JSON);
  }

  /** Prints the text without surrounding blanks, and with one line end. */
  public static void print(
      String format, CommandConsole console, Supplier<String> text, Supplier<Object> json) {
    if (!isKnown(format)) {
      throw new CommandException("Encoding error: Invalid output format \"" + format + "\"");
    }
    console.out().println((isJson(format) ? GoJson.of(json.get()) : text.get()).strip());
  }
}
