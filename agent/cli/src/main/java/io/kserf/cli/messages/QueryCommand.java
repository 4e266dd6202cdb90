package io.kserf.cli.messages;

import io.kserf.cli.command.AgentFlags;
import io.kserf.cli.command.Command;
import io.kserf.cli.command.CommandConsole;
import io.kserf.cli.command.CommandException;
import io.kserf.cli.command.OutputFormat;
import io.kserf.cli.command.Tag;
import io.kserf.daemon.flags.CompletionCandidates;
import io.kserf.daemon.flags.GoFlags;
import io.kserf.daemon.flags.Help;
import io.kserf.rpc.RpcClient;
import io.kserf.rpc.RpcException;
import io.kserf.rpc.RpcQuery;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

public final class QueryCommand implements Command {
  private static final int MAX_RELAY_FACTOR = 255;

  private final List<String> nodes = new ArrayList<>();
  private final List<String> tags = new ArrayList<>();
  private String format = OutputFormat.DEFAULT;
  private Duration timeout = Duration.ZERO;
  private boolean noAck;
  private int relayFactor;

  @Override
  public Help help() {
    return new Help(
        "query [options] NAME [PAYLOAD]",
        """
        Sends a query to the cluster, and prints acks and responses until the query times out. An
        agent responds with the output of its query:NAME handler.
        """,
        """
        -format=text              Output format: text or json.
        -no-ack                   Does not ask members to acknowledge the query.
        -node=NAME                Sends the query only to this member; may be repeated.
        -relay-factor=0           Number of other members that relay a copy of each response, for
                                  networks that lose packets. At most 255.
        -tag KEY=EXPR             Sends the query only to members with a matching tag; may be
                                  repeated. EXPR is a regular expression that may match any part of
                                  the value, so env=prod matches preprod but env=^prod$ does not.
        -timeout=15s              How long to wait for responses. The default depends on the cluster
                                  size.
        """
            + AgentFlags.HELP,
        List.of(
            "kserf query load",
            "kserf query -timeout=5s -tag 'env=^prod$' config log_level=debug",
            "kserf query -format=json -node web1 load"),
        "0 when the query times out, even without responses, or 1 if it could not be sent");
  }

  @Override
  public GoFlags flags(AgentFlags agent) {
    return agent
        .flags()
        .value("format", OutputFormat.CANDIDATES, value -> format = value)
        .toggle("no-ack", on -> noAck = on)
        .value("node", CompletionCandidates.MEMBERS, nodes::add)
        .value("relay-factor", value -> relayFactor = GoFlags.number(value))
        .value("tag", tags::add)
        .duration("timeout", value -> timeout = value);
  }

  @Override
  public int run(List<String> args, AgentFlags agent, CommandConsole console) {
    RpcQuery query = query(args);
    try (RpcClient client = agent.connect()) {
      if (!OutputFormat.isKnown(format)) {
        throw new CommandException("Invalid format: " + format);
      }
      return run(query, client, console);
    } catch (RpcException e) {
      throw CommandException.of("Error sending query", e);
    }
  }

  private RpcQuery query(List<String> args) {
    var named = NamedPayload.of(args, "A query");
    if (relayFactor < 0 || relayFactor > MAX_RELAY_FACTOR) {
      throw new CommandException("Relay factor must be between 0 and 255");
    }
    return new RpcQuery(
        named.name(),
        named.payload(),
        nodes,
        Tag.parseAll(tags),
        !noAck,
        relayFactor,
        timeout,
        false);
  }

  private int run(RpcQuery query, RpcClient client, CommandConsole console) {
    QueryOutput output =
        OutputFormat.isJson(format)
            ? new QueryOutput.AsJson(console.out())
            : new QueryOutput.AsText(console.out(), query.name(), query.requestAck());
    var answers = ResponseQueue.send(query, client, console.interrupts());
    output.dispatched();
    return switch (answers.forEach(output::answer)) {
      case DONE -> {
        output.done();
        yield 0;
      }
      case INTERRUPTED -> 1;
      case CONNECTION_LOST -> throw new CommandException("Error sending query: client closed");
    };
  }
}
