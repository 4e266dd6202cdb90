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
   * Kserf's agents answer soon. HashiCorp's try each address for up to 10 s, one after the other,
   * and a name may have many. An agent that hangs is detected earlier, because it does not accept
   * the connection.
   */
  private static final Duration CALL_TIMEOUT = Duration.ofMinutes(10);

  private boolean replay;

  @Override
  public String synopsis() {
    return "Lets the agent join a cluster";
  }

  @Override
  public Help help() {
    return new Help(
        "join [options] ADDRESS...",
        """
        Lets the agent join the cluster of the members at these addresses (host or host:port). One
        answer is enough: the command ends at most two seconds later, and prints how many have answered.
        """,
        """
        -replay                   Also delivers user events that the cluster remembers from before.
        """
            + AgentFlags.HELP,
        List.of(
            "kserf join 10.0.0.2",
            "kserf join -replay web2.example.org:7946 web3.example.org:7946"),
        "0 if at least one member was reached, else 1");
  }

  @Override
  public GoFlags flags(AgentFlags agent) {
    return agent.flags().toggle("replay", on -> replay = on);
  }

  @Override
  public int run(List<String> words, CommandConsole console) {
    var agent = new AgentFlags(console.environment());
    List<String> args = flags(agent).parse(words);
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
