package io.kserf.cli.admin;

import io.kserf.cli.command.AgentFlags;
import io.kserf.cli.command.Command;
import io.kserf.cli.command.CommandConsole;
import io.kserf.cli.command.CommandException;
import io.kserf.daemon.flags.CompletionCandidates;
import io.kserf.daemon.flags.GoFlags;
import io.kserf.daemon.flags.Help;
import io.kserf.rpc.RpcClient;
import io.kserf.rpc.protocol.RpcCoordinate;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.List;
import java.util.Map;

public final class RttCommand implements Command {
  private static final int NANOS_PER_MILLI_DIGITS = 6;
  private static final int SHOWN_DIGITS = 3;

  @Override
  public Help help() {
    return new Help(
        "rtt [options] NODE1 [NODE2]",
        """
        Estimates the round-trip time between two members from their network coordinates, without
        sending them any packets. NODE2 defaults to the agent itself.
        """,
        AgentFlags.HELP,
        List.of("kserf rtt web2", "kserf rtt web2 web3"),
        "0 on success, 1 if a coordinate is unknown");
  }

  @Override
  public GoFlags flags(AgentFlags agent) {
    return agent.flags();
  }

  @Override
  public CompletionCandidates arguments() {
    return CompletionCandidates.MEMBERS;
  }

  @Override
  public int run(List<String> args, AgentFlags agent, CommandConsole console) {
    try (RpcClient client = agent.connect()) {
      if (args.isEmpty() || args.size() > 2) {
        throw CommandException.misuse("One or two node names must be specified");
      }
      String from = args.getFirst();
      String to = args.size() == 2 ? args.get(1) : ownName(client);
      Duration rtt = coordinate(client, from).distanceTo(coordinate(client, to));
      console.out().println("Estimated " + from + " <-> " + to + " rtt: " + millis(rtt) + " ms");
    }
    return 0;
  }

  private static String ownName(RpcClient client) {
    var stats = CommandException.onFailure("Error querying agent", client::stats);
    return stats.getOrDefault("agent", Map.of()).getOrDefault("name", "");
  }

  private static RpcCoordinate coordinate(RpcClient client, String node) {
    return CommandException.onFailure("Error getting coordinates", () -> client.coordinate(node))
        .orElseThrow(
            () -> new CommandException("Could not find a coordinate for node \"" + node + "\""));
  }

  private static String millis(Duration rtt) {
    return BigDecimal.valueOf(rtt.toNanos(), NANOS_PER_MILLI_DIGITS)
        .setScale(SHOWN_DIGITS, RoundingMode.HALF_EVEN)
        .toPlainString();
  }
}
