package io.kserf.cli.command;

import io.kserf.daemon.flags.CompletionCandidates;
import io.kserf.daemon.flags.GoFlags;
import io.kserf.daemon.flags.Help;
import java.util.List;

/** A command of {@code kserf}; an object runs once. */
public interface Command {
  /** One line for the list of commands. */
  String synopsis();

  /** What {@code kserf COMMAND -h} prints. */
  Help help();

  /**
   * The flags that {@link #run} reads; shell completion offers them, too.
   *
   * @param agent parses the flags that select the agent; unused by commands that connect to none
   */
  GoFlags flags(AgentFlags agent);

  /** What shells can complete after the flags. */
  default CompletionCandidates arguments() {
    return CompletionCandidates.NOTHING;
  }

  /**
   * @param words after the command's name
   * @return the process's exit code
   * @throws GoFlags.BadFlagException if a word is no flag of this command
   * @throws CommandException if the command failed
   */
  int run(List<String> words, CommandConsole console);
}
