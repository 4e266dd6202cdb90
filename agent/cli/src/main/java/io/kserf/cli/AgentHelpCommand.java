package io.kserf.cli;

import io.kserf.cli.command.AgentFlags;
import io.kserf.cli.command.Command;
import io.kserf.cli.command.CommandConsole;
import io.kserf.cli.command.CommandException;
import io.kserf.daemon.config.AgentArguments;
import io.kserf.daemon.config.AgentHelp;
import io.kserf.daemon.flags.GoFlags;
import io.kserf.daemon.flags.Help;
import java.util.List;

/**
 * Provides only the agent's help and flags. The launcher starts the agent from another main class.
 */
final class AgentHelpCommand implements Command {
  @Override
  public Help help() {
    return AgentHelp.HELP;
  }

  @Override
  public GoFlags flags(AgentFlags agent) {
    return AgentArguments.flags();
  }

  @Override
  public int run(List<String> args, AgentFlags agent, CommandConsole console) {
    throw new CommandException("This class cannot start an agent. Run bin/kserf agent instead.");
  }
}
