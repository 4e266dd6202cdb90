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
  public Help help() {
    return new Help(
        "leave [options]",
        """
        Tells the agent to leave the cluster gracefully and stop. Other members list it as left rather
        than failed.
        """,
        AgentFlags.HELP,
        List.of("kserf leave", "kserf leave -rpc-addr 10.0.0.2:7373"),
        "0 if the agent left, otherwise 1");
  }

  @Override
  public GoFlags flags(AgentFlags agent) {
    return agent.flags();
  }

  @Override
  public int run(List<String> args, AgentFlags agent, CommandConsole console) {
    try (RpcClient client = agent.connect()) {
      client.leave();
    } catch (RpcException e) {
      throw CommandException.of("Error leaving", e);
    }
    console.out().println("Graceful leave complete");
    return 0;
  }
}
