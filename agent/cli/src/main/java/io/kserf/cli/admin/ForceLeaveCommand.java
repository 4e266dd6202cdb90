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
  public String synopsis() {
    return "Declares that a failed member has left";
  }

  @Override
  public Help help() {
    return new Help(
        "force-leave [options] NAME",
        """
        Declares that a failed member has left, so that others stop trying to reach it. A member
        that is alive after all joins again by itself.
        """,
        """
        -prune                    Also removes the member from the list of members.
        """
            + AgentFlags.HELP,
        List.of("kserf force-leave web3", "kserf force-leave -prune web3"),
        "0 if the leave was broadcast, even for an unknown name; else 1");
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
  public int run(List<String> words, CommandConsole console) {
    var agent = new AgentFlags(console.environment());
    List<String> args = flags(agent).parse(words);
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
