package io.kserf.cli.messages;

import static java.util.stream.Collectors.toCollection;

import io.kserf.cli.command.CommandConsole;
import io.kserf.cli.command.CommandException;
import io.kserf.cli.command.OutputFormat;
import io.kserf.cli.json.GoJson;
import io.kserf.cli.terminal.Terminal;
import io.kserf.rpc.RpcClient;
import io.kserf.rpc.RpcException;
import io.kserf.rpc.RpcQuery;
import io.kserf.rpc.protocol.RpcMember;
import io.kserf.rpc.protocol.RpcQueryRecord;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * An event for selected members. The agent's member list determines who should acknowledge it, and
 * the command exits as soon as all of them have.
 *
 * @param tags regular expressions that must match whole values
 * @param timeout how long to wait for acks, or zero for the agent's default
 */
record TargetedEvent(
    NamedPayload event, List<String> nodes, Map<String, String> tags, Duration timeout) {
  private static final String NO_ACK_ADVICE =
      "(acks can be lost, so the event may still have arrived: try a longer -timeout, or kserf reachability)";

  /** Returns the exit code. */
  int send(RpcClient client, CommandConsole console, String format) {
    Set<String> missing = expectedMembers(client);
    if (missing.isEmpty()) {
      throw new CommandException("No alive member matches: the event was not sent");
    }
    nodes.stream()
        .filter(node -> !missing.contains(node))
        .map(
            node ->
                "(skipping '" + Terminal.clean(node) + "': no alive member with that name matches)")
        .forEach(console.err()::println);
    boolean asJson = OutputFormat.isJson(format);
    Consumer<String> text = asJson ? _ -> {} : console.out()::println;
    var answers = new ResponseQueue(query(), client, console.interrupts(), "Error sending event");
    text.accept("Event '%s' dispatched to %s".formatted(event.name(), members(missing.size())));
    // Acks from unexpected members are counted too.
    Set<String> acked = new TreeSet<>();
    while (!missing.isEmpty()) {
      Optional<RpcQueryRecord> answer = answers.next();
      if (answer.isEmpty()) {
        break;
      }
      if (answer.get() instanceof RpcQueryRecord.Ack(String node) && acked.add(node)) {
        missing.remove(node);
        text.accept("Ack from '" + Terminal.clean(node) + "'");
      }
    }
    text.accept(
        "Acknowledged by " + acked.size() + " of " + members(acked.size() + missing.size()));
    missing.forEach(node -> text.accept("No ack from '" + Terminal.clean(node) + "'"));
    if (asJson) {
      console.out().println(json(acked, missing));
    }
    if (missing.isEmpty()) {
      return 0;
    }
    console.err().println(NO_ACK_ADVICE);
    return 1;
  }

  private String json(Set<String> acked, Set<String> missing) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("name", event.name());
    json.put("expected", Stream.concat(acked.stream(), missing.stream()).sorted().toList());
    json.put("acknowledged", List.copyOf(acked));
    json.put("missing", List.copyOf(missing));
    return GoJson.of(json);
  }

  private static String members(int count) {
    return count + (count == 1 ? " member" : " members");
  }

  private Set<String> expectedMembers(RpcClient client) {
    try {
      return client.members(expressions("(?:", ")"), "alive", "").stream()
          .map(RpcMember::name)
          .filter(name -> nodes.isEmpty() || nodes.contains(name))
          .collect(toCollection(TreeSet::new));
    } catch (RpcException e) {
      String advice = "the agent closes the connection if a -tag is not a valid regular expression";
      throw CommandException.of("Error retrieving members", e)
          .withAdvice(tags.isEmpty() ? e.advice() : advice);
    }
  }

  private RpcQuery query() {
    return new RpcQuery(
        event.name(), event.payload(), nodes, expressions("^(?:", ")$"), true, 0, timeout, true);
  }

  /**
   * Wraps the expressions so that they match whole values. The member list anchors its filters
   * itself, but a query's filters match any part of a value.
   */
  private Map<String, String> expressions(String before, String after) {
    Map<String, String> expressions = new LinkedHashMap<>();
    tags.forEach((tag, expression) -> expressions.put(tag, before + expression + after));
    return expressions;
  }
}
