package io.kserf.cli.admin;

import io.kserf.cli.command.AgentFlags;
import io.kserf.cli.command.Command;
import io.kserf.cli.command.CommandConsole;
import io.kserf.cli.command.CommandException;
import io.kserf.cli.command.OutputFormat;
import io.kserf.daemon.flags.GoFlags;
import io.kserf.daemon.flags.Help;
import io.kserf.rpc.RpcClient;
import io.kserf.rpc.RpcException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

public final class InfoCommand implements Command {
  private String format = OutputFormat.DEFAULT;

  @Override
  public Help help() {
    return new Help(
        "info [options]",
        """
        Shows the agent's state: its name, tags, event handlers, Lamport clocks and queues.
        """,
        """
        -format=text              Output format: text or json.
        """
            + AgentFlags.HELP,
        List.of("kserf info", "kserf info -format=json"),
        "0 on success, 1 if the agent did not respond");
  }

  @Override
  public GoFlags flags(AgentFlags agent) {
    return agent.flags().value("format", OutputFormat.CANDIDATES, value -> format = value);
  }

  @Override
  public int run(List<String> args, AgentFlags agent, CommandConsole console) {
    Map<String, Map<String, String>> sections = new TreeMap<>();
    try (RpcClient client = agent.connect()) {
      client.stats().forEach((name, entries) -> sections.put(name, new TreeMap<>(entries)));
    } catch (RpcException e) {
      throw CommandException.of("Error querying agent", e);
    }
    OutputFormat.print(format, console, () -> text(sections), () -> sections);
    return 0;
  }

  private static String text(Map<String, Map<String, String>> sections) {
    var text = new StringBuilder();
    for (var section : sections.entrySet()) {
      text.append(section.getKey()).append(":\n");
      section.getValue().forEach((key, value) -> text.append("\t" + key + " = " + value + "\n"));
    }
    return text.toString();
  }
}
