package io.kserf.cli.admin;

import io.kserf.cli.command.AgentFlags;
import io.kserf.cli.command.Command;
import io.kserf.cli.command.CommandConsole;
import io.kserf.cli.command.CommandException;
import io.kserf.daemon.flags.GoFlags;
import io.kserf.daemon.flags.Help;
import io.kserf.rpc.RpcClient;
import io.kserf.rpc.RpcException;
import java.util.List;

public final class LeaveCommand implements Command {
  @Override
  public String synopsis() {
    return "Lets the agent leave the cluster and stop";
  }

  @Override
  public Help help() {
    return new Help(
        "leave [options]",
        """
        Lets the agent leave the cluster and stop. Members list it as left, not as failed.
        """,
        AgentFlags.HELP,
        List.of("kserf leave", "kserf leave -rpc-addr 10.0.0.2:7373"),
        "0 when it has left, 1 if it could not");
  }

  @Override
  public GoFlags flags(AgentFlags agent) {
    return agent.flags();
  }

  @Override
  public int run(List<String> words, CommandConsole console) {
    var agent = new AgentFlags(console.environment());
    flags(agent).parse(words);
    try (RpcClient client = agent.connect()) {
      client.leave();
    } catch (RpcException e) {
      throw CommandException.of("Error leaving", e);
    }
    console.out().println("Graceful leave complete");
    return 0;
  }
}
