package io.kserf.cli;

import io.kserf.cli.command.AgentFlags;
import io.kserf.cli.command.Command;
import io.kserf.cli.command.CommandConsole;
import io.kserf.daemon.flags.GoFlags;
import io.kserf.daemon.flags.Help;
import java.util.List;
import java.util.Objects;

final class VersionCommand implements Command {
  @Override
  public String synopsis() {
    return "Prints the version";
  }

  @Override
  public Help help() {
    return new Help(
        "version",
        """
        Prints Kserf's version, and the versions of Serf's protocol that it speaks. It asks no agent.
        """,
        "",
        List.of("kserf version"),
        "0");
  }

  @Override
  public GoFlags flags(AgentFlags agent) {
    return new GoFlags();
  }

  @Override
  public int run(List<String> words, CommandConsole console) {
    String version =
        Objects.requireNonNullElse(getClass().getPackage().getImplementationVersion(), "dev");
    console.out().println("Kserf v" + version.replace("-SNAPSHOT", ""));
    console.out().println("Agent Protocol: 5 (Understands back to: 2)");
    return 0;
  }
}
