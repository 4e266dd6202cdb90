package io.kserf.cli.command;

import io.kserf.daemon.flags.CompletionCandidates;
import io.kserf.daemon.flags.GoFlags;
import io.kserf.daemon.flags.Help;
import java.util.List;

/** A command of {@code kserf}. Each instance runs once. */
public interface Command {
  /** Returns what {@code kserf COMMAND -h} prints. */
  Help help();

  /**
   * Returns the command's flags, which are parsed before {@link #run} and offered by shell
   * completion.
   *
   * @param agent the flags that select an agent, for commands that connect to one
   */
  default GoFlags flags(AgentFlags agent) {
    return new GoFlags();
  }

  /** Returns what shell completion offers after the flags. */
  default CompletionCandidates arguments() {
    return CompletionCandidates.NOTHING;
  }

  /**
   * Runs the command and returns its exit code.
   *
   * @param args the arguments after the flags
   * @throws CommandException if the command fails
   */
  int run(List<String> args, AgentFlags agent, CommandConsole console);
}
