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
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Sends an event to some members only. The agent's list determines which members should acknowledge
 * it; the command ends when all have.
 *
 * @param tags regular expressions for whole values
 * @param timeout how long to wait for acks; zero for the agent's default
 */
record TargetedEvent(
    NamedPayload event, List<String> nodes, Map<String, String> tags, Duration timeout) {

  /** Returns the exit code. */
  int send(RpcClient client, CommandConsole console, String format) {
    Set<String> expected = expectedMembers(client);
    if (expected.isEmpty()) {
      throw new CommandException("No alive member matches: the event was not sent");
    }
    nodes.stream()
        .filter(node -> !expected.contains(node))
        .forEach(
            node ->
                console
                    .err()
                    .println(
                        "(not for '"
                            + Terminal.clean(node)
                            + "': no alive member of that name matches)"));
    var acks = new Acks(expected, console, OutputFormat.isJson(format));
    ResponseQueue answers;
    try {
      answers = ResponseQueue.send(query(), client, console.interrupts());
    } catch (RpcException e) {
      throw CommandException.of("Error sending event", e);
    }
    acks.dispatched();
    if (answers.until(acks::completedBy) == ResponseQueue.End.CONNECTION_LOST) {
      throw new CommandException("Error sending event: client closed");
    }
    return acks.report();
  }

  private Set<String> expectedMembers(RpcClient client) {
    List<RpcMember> members;
    try {
      members = client.members(expressions("(?:", ")"), "alive", "");
    } catch (RpcException e) {
      throw tags.isEmpty()
          ? CommandException.of("Error retrieving members", e)
          : CommandException.of("Error retrieving members", e)
              .withAdvice("is each -tag a regular expression? The agent hangs up if one is not");
    }
    return members.stream()
        .map(RpcMember::name)
        .filter(name -> nodes.isEmpty() || nodes.contains(name))
        .collect(toCollection(TreeSet::new));
  }

  private RpcQuery query() {
    return new RpcQuery(
        event.name(), event.payload(), nodes, expressions("^(?:", ")$"), true, 0, timeout, true);
  }

  /**
   * Adds text around the expressions, so that they match whole values: members search a query's
   * expressions anywhere in a value, while the agent's list anchors them itself.
   */
  private Map<String, String> expressions(String before, String after) {
    Map<String, String> expressions = new LinkedHashMap<>();
    tags.forEach((tag, expression) -> expressions.put(tag, before + expression + after));
    return expressions;
  }

  /** The members that have acknowledged the event, and those that should. */
  private final class Acks {
    private final Set<String> missing;
    private final Set<String> from = new TreeSet<>();
    private final CommandConsole console;
    private final boolean asJson;

    Acks(Set<String> expected, CommandConsole console, boolean asJson) {
      this.missing = new TreeSet<>(expected);
      this.console = console;
      this.asJson = asJson;
    }

    void dispatched() {
      printLine("Event '%s' dispatched to %s", event.name(), members(missing.size()));
    }

    /** Whether all expected acks have arrived. Acks of unexpected members are counted as well. */
    boolean completedBy(RpcQueryRecord answer) {
      if (answer instanceof RpcQueryRecord.Ack(String node) && from.add(node)) {
        missing.remove(node);
        printLine("Ack from '%s'", Terminal.clean(node));
      }
      return missing.isEmpty();
    }

    int report() {
      printLine("Acknowledged by %d of %s", from.size(), members(from.size() + missing.size()));
      missing.forEach(node -> printLine("No ack from '%s'", Terminal.clean(node)));
      if (asJson) {
        Map<String, @Nullable Object> json = new LinkedHashMap<>();
        json.put("name", event.name());
        json.put("expected", Stream.concat(from.stream(), missing.stream()).sorted().toList());
        json.put("acknowledged", List.copyOf(from));
        json.put("missing", List.copyOf(missing));
        console.out().println(GoJson.of(json));
      }
      if (missing.isEmpty()) {
        return 0;
      }
      console.out().flush();
      console
          .err()
          .println(
              "(the event may have arrived even without an ack, because acks can get lost: try a longer -timeout, or kserf reachability)");
      return 1;
    }

    private void printLine(String format, Object... values) {
      if (!asJson) {
        console.out().println(format.formatted(values));
      }
    }

    private static String members(int count) {
      return count + (count == 1 ? " member" : " members");
    }
  }
}
