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
  public String synopsis() {
    return "Asks the members of the cluster";
  }

  @Override
  public Help help() {
    return new Help(
        "query [options] NAME [PAYLOAD]",
        """
        Asks the members of the cluster, and prints which members received the query and their answers,
        until its time is over. Agents answer with what a handler of query:NAME prints.
        """,
        """
        -format=text              text or json
        -no-ack                   Does not ask members to confirm that they received the query.
        -node=NAME                Asks this member only; may be repeated.
        -relay-factor=0           Lets this many other members pass on a copy of every answer, for
                                  networks that lose packets. At most 255.
        -tag KEY=EXPR             Asks members with such a tag only; may be repeated. EXPR is a regular
                                  expression that is found anywhere in the value: env=prod is for preprod
                                  as well, env=^prod$ is not.
        -timeout=15s              How long to wait for answers. Default: by the cluster's size.
        """
            + AgentFlags.HELP,
        List.of(
            "kserf query load",
            "kserf query -timeout=5s -tag 'env=^prod$' config log_level=debug",
            "kserf query -format=json -node web1 load"),
        "0 when its time is over, also without an answer; 1 if it could not be asked");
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
  public int run(List<String> words, CommandConsole console) {
    var agent = new AgentFlags(console.environment());
    List<String> args = flags(agent).parse(words);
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
