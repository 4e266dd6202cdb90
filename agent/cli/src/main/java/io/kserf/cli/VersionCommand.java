package io.kserf.cli;

import io.kserf.cli.command.AgentFlags;
import io.kserf.cli.command.Command;
import io.kserf.cli.command.CommandConsole;
import io.kserf.daemon.flags.Help;
import java.util.List;
import java.util.Objects;

final class VersionCommand implements Command {
  @Override
  public Help help() {
    return new Help(
        "version",
        """
        Prints the Kserf version and the Serf protocol versions that it supports. This command does
        not need an agent.
        """,
        "",
        List.of("kserf version"),
        "0");
  }

  @Override
  public int run(List<String> args, AgentFlags agent, CommandConsole console) {
    String version =
        Objects.requireNonNullElse(getClass().getPackage().getImplementationVersion(), "dev");
    console.out().println("Kserf v" + version.replace("-SNAPSHOT", ""));
    console.out().println("Agent Protocol: 5 (Understands back to: 2)");
    return 0;
  }
}
