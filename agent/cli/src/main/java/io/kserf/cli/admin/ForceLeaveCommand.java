package io.kserf.cli.admin;

import io.kserf.cli.command.AgentFlags;
import io.kserf.cli.command.Command;
import io.kserf.cli.command.CommandConsole;
import io.kserf.cli.command.CommandException;
import io.kserf.daemon.flags.CompletionCandidates;
import io.kserf.daemon.flags.GoFlags;
import io.kserf.daemon.flags.Help;
import io.kserf.rpc.RpcClient;
import io.kserf.rpc.RpcException;
import java.util.List;

public final class ForceLeaveCommand implements Command {
  private boolean prune;

  @Override
  public Help help() {
    return new Help(
        "force-leave [options] NAME",
        """
        Marks a failed member as left, so that other members stop trying to reconnect to it. If the
        member is in fact alive, it rejoins automatically.
        """,
        """
        -prune                    Also removes the member from the member list.
        """
            + AgentFlags.HELP,
        List.of("kserf force-leave web3", "kserf force-leave -prune web3"),
        "0 if the leave was broadcast, even for an unknown name, otherwise 1");
  }

  @Override
  public GoFlags flags(AgentFlags agent) {
    return agent.flags().toggle("prune", on -> prune = on);
  }

  @Override
  public CompletionCandidates arguments() {
    return CompletionCandidates.MEMBERS;
  }

  @Override
  public int run(List<String> args, AgentFlags agent, CommandConsole console) {
    if (args.size() != 1) {
      throw CommandException.misuse("A node name must be specified to force leave.");
    }
    try (RpcClient client = agent.connect()) {
      client.forceLeave(args.getFirst(), prune);
    } catch (RpcException e) {
      throw CommandException.of("Error force leaving", e);
    }
    return 0;
  }
}
