package io.kserf.cli.messages;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kserf.cli.command.AgentFlags;
import io.kserf.cli.command.Command;
import io.kserf.cli.command.CommandConsole;
import io.kserf.cli.command.CommandException;
import io.kserf.cli.command.OutputFormat;
import io.kserf.cli.command.Tag;
import io.kserf.cli.json.GoJson;
import io.kserf.daemon.flags.CompletionCandidates;
import io.kserf.daemon.flags.GoFlags;
import io.kserf.daemon.flags.Help;
import io.kserf.rpc.RpcClient;
import io.kserf.rpc.RpcQuery;
import io.kserf.rpc.protocol.RpcQueryRecord;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

public final class QueryCommand implements Command {
  private static final int MAX_RELAY_FACTOR = 255;

  private final List<String> nodes = new ArrayList<>();
  private final List<String> tags = new ArrayList<>();
  private String format = OutputFormat.DEFAULT;
  private Duration timeout = Duration.ZERO;
  private boolean noAck;
  private int relayFactor;
  private int ackCount;
  private int responseCount;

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
      OutputFormat.check(format);
      var answers = new ResponseQueue(query, client, console.interrupts(), "Error sending query");
      return OutputFormat.isJson(format)
          ? printJson(answers, console.out())
          : printText(query.name(), answers, console.out());
    }
  }

  private RpcQuery query(List<String> args) {
    var named = NamedPayload.of(args, "A query");
    if (relayFactor < 0 || relayFactor > MAX_RELAY_FACTOR) {
      throw new CommandException("Relay factor must be between 0 and 255");
    }
    Map<String, String> filters = Tag.parseAll(tags);
    return new RpcQuery(
        named.name(), named.payload(), nodes, filters, !noAck, relayFactor, timeout, false);
  }

  /** Prints each ack and response as it arrives, and the totals at the end. */
  private int printText(String name, ResponseQueue answers, PrintStream out) {
    out.println("Query '" + name + "' dispatched");
    if (!answers.forEach(answer -> print(answer, out))) {
      return 1;
    }
    if (!noAck) {
      out.println("Total Acks: " + ackCount);
    }
    out.println("Total Responses: " + responseCount);
    return 0;
  }

  private void print(RpcQueryRecord answer, PrintStream out) {
    if (answer instanceof RpcQueryRecord.Ack(String from)) {
      ackCount++;
      out.println("Ack from '" + from + "'");
    } else if (answer instanceof RpcQueryRecord.Response response) {
      responseCount++;
      byte[] payload = response.payload();
      boolean hasNewline = payload.length > 0 && payload[payload.length - 1] == '\n';
      out.print("Response from '" + response.from() + "': ");
      out.write(payload, 0, payload.length - (hasNewline ? 1 : 0));
      out.println();
    }
  }

  /** Prints one object when the query has ended. */
  private static int printJson(ResponseQueue answers, PrintStream out) {
    List<String> acks = new ArrayList<>();
    Map<String, String> responses = new TreeMap<>();
    Consumer<RpcQueryRecord> collect =
        answer -> {
          if (answer instanceof RpcQueryRecord.Ack(String from)) {
            acks.add(from);
          } else if (answer instanceof RpcQueryRecord.Response response) {
            responses.put(response.from(), new String(response.payload(), UTF_8));
          }
        };
    if (!answers.forEach(collect)) {
      return 1;
    }
    Map<String, @Nullable Object> json = new TreeMap<>(Map.of("Responses", responses));
    json.put("Acks", acks.isEmpty() ? null : acks);
    out.println(GoJson.of(json));
    return 0;
  }
}
