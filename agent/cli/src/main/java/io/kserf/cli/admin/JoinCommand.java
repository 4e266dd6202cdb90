package io.kserf.cli.admin;

import io.kserf.cli.command.AgentFlags;
import io.kserf.cli.command.Command;
import io.kserf.cli.command.CommandConsole;
import io.kserf.cli.command.CommandException;
import io.kserf.daemon.flags.GoFlags;
import io.kserf.daemon.flags.Help;
import io.kserf.rpc.RpcClient;
import io.kserf.rpc.RpcException;
import java.time.Duration;
import java.util.List;

public final class JoinCommand implements Command {
  /**
   * Kserf's agent responds quickly, but HashiCorp's tries each address in turn for up to 10 s, and
   * a name may have many addresses. A hung agent is detected earlier, by the connect timeout.
   */
  private static final Duration CALL_TIMEOUT = Duration.ofMinutes(10);

  private boolean replay;

  @Override
  public Help help() {
    return new Help(
        "join [options] ADDRESS...",
        """
        Tells the agent to join the cluster of the members at these addresses (host or host:port). One
        response is enough: the command exits at most two seconds after it, and prints how many
        members responded.
        """,
        """
        -replay                   Also delivers the past user events that the cluster still remembers.
        """
            + AgentFlags.HELP,
        List.of(
            "kserf join 10.0.0.2",
            "kserf join -replay web2.example.org:7946 web3.example.org:7946"),
        "0 if at least one member was reached, otherwise 1");
  }

  @Override
  public GoFlags flags(AgentFlags agent) {
    return agent.flags().toggle("replay", on -> replay = on);
  }

  @Override
  public int run(List<String> args, AgentFlags agent, CommandConsole console) {
    if (args.isEmpty()) {
      throw CommandException.misuse("At least one address to join must be specified.");
    }
    try (RpcClient client = agent.connect(CALL_TIMEOUT)) {
      int contacted = client.join(args, replay);
      console.out().println("Successfully joined cluster by contacting " + contacted + " nodes.");
    } catch (RpcException e) {
      throw CommandException.of("Error joining the cluster", e);
    }
    return 0;
  }
}
