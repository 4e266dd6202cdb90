package io.kserf.daemon.flags;

import java.util.List;

/**
 * What {@code kserf COMMAND -h} prints, in the same layout for all commands. The first line is the
 * same as Serf's, because scripts may read it.
 *
 * @param usage behind {@code Usage: kserf}
 * @param about what the command does, and what is special about it
 * @param options a line each, {@code -name=default} and from column {@value #COLUMN} on what it is
 *     for; empty if there are none
 * @param examples whole command lines that work
 * @param exitCodes what the shell gets
 */
public record Help(
    String usage, String about, String options, List<String> examples, String exitCodes) {
  /** Where the text of an option begins, counted from the option's dash. */
  public static final int COLUMN = 26;

  private static final String INDENT = "  ";

  public Help {
    examples = List.copyOf(examples);
  }

  /** Without a line end behind it. */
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
