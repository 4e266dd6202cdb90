package io.kserf.daemon.flags;

import java.util.List;

/**
 * The output of {@code kserf COMMAND -h}. The first line matches Serf's, because scripts may parse
 * it.
 *
 * @param usage the text after {@code Usage: kserf}
 * @param about what the command does
 * @param options one line per option, with the description starting at column {@value #COLUMN}; may
 *     be empty
 * @param examples complete command lines that work
 * @param exitCodes the meaning of the exit codes
 */
public record Help(
    String usage, String about, String options, List<String> examples, String exitCodes) {
  /** The column of an option's description, counted from the option's dash. */
  public static final int COLUMN = 26;

  private static final String INDENT = "  ";

  public Help {
    examples = List.copyOf(examples);
  }

  /** Returns the help text without a final newline. */
  public String text() {
    var text = new StringBuilder("Usage: kserf " + usage + "\n\n");
    text.append(indented(about));
    if (!options.isEmpty()) {
      text.append("\n\nOptions:\n\n").append(indented(options));
    }
    text.append("\n\nExamples:\n\n").append(indented(String.join("\n", examples)));
    return text.append("\n\nExit codes: ").append(exitCodes).append('.').toString();
  }

  private static String indented(String lines) {
    return lines.strip().replaceAll("(?m)^(?=.)", INDENT);
  }
}
