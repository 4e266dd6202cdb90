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
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

public final class EventCommand implements Command {
  private final List<String> nodes = new ArrayList<>();
  private final List<String> tags = new ArrayList<>();
  private Optional<Boolean> coalesce = Optional.empty();
  private Optional<String> format = Optional.empty();
  private Optional<Duration> timeout = Optional.empty();

  @Override
  public String synopsis() {
    return "Sends a user event to the cluster, or to some of its members";
  }

  @Override
  public Help help() {
    return new Help(
        "event [options] NAME [PAYLOAD]",
        """
        Sends a user event to all members. With -node or -tag it goes to those members only, and they
        acknowledge it: the command ends when all have, or lists those that have not.

        Members that run HashiCorp's agent get a query of that name in the place of such an event. So
        do all members if the agent that this command talks to is HashiCorp's.
        """,
        """
        -coalesce=true            Whether agents may hand on only the newest of several events of this
                                  name that come within a short time. Not with -node or -tag: these
                                  events are handed on one by one.
        -format=text              text or json; only with -node or -tag.
        -node=NAME                Sends to this member only; may be repeated.
        -tag KEY=EXPR             Sends to members with such a tag only; may be repeated, then all must
                                  match. EXPR is a regular expression for the whole value: env=prod is
                                  not for preprod.
        -timeout=15s              How long to wait for acks. Default: by the cluster's size. Only with
                                  -node or -tag.
        """
            + AgentFlags.HELP,
        List.of(
            "kserf event deploy v42",
            "kserf event -coalesce=false reload",
            "kserf event -tag env=prod -tag 'role=web|api' deploy v42"),
        "0 if it was sent, and acknowledged by all members that -node and -tag select; else 1");
  }

  @Override
  public GoFlags flags(AgentFlags agent) {
    return agent
        .flags()
        .toggle("coalesce", on -> coalesce = Optional.of(on))
        .value("format", OutputFormat.CANDIDATES, value -> format = Optional.of(value))
        .value("node", CompletionCandidates.MEMBERS, nodes::add)
        .value("tag", tags::add)
        .duration("timeout", value -> timeout = Optional.of(value));
  }

  @Override
  public int run(List<String> words, CommandConsole console) {
    var agent = new AgentFlags(console.environment());
    var event = NamedPayload.of(flags(agent).parse(words), "An event");
    if (nodes.isEmpty() && tags.isEmpty()) {
      rejectIf(
          format.isPresent(), "-format needs -tag or -node: other events are not acknowledged");
      rejectIf(
          timeout.isPresent(), "-timeout needs -tag or -node: other events are not acknowledged");
      return sendToAll(event, agent, console);
    }
    rejectIf(
        coalesce.isPresent(), "-coalesce is not for events with -node or -tag: each is handed on");
    String outputFormat = format.orElse(OutputFormat.DEFAULT);
    rejectIf(!OutputFormat.isKnown(outputFormat), "Invalid format: " + outputFormat);
    var targeted =
        new TargetedEvent(event, nodes, Tag.parseAll(tags), timeout.orElse(Duration.ZERO));
    try (RpcClient client = agent.connect()) {
      return targeted.send(client, console, outputFormat);
    }
  }

  private static void rejectIf(boolean condition, String why) {
    if (condition) {
      throw new CommandException(why);
    }
  }

  private int sendToAll(NamedPayload event, AgentFlags agent, CommandConsole console) {
    boolean coalesced = coalesce.orElse(true);
    try (RpcClient client = agent.connect()) {
      client.userEvent(event.name(), event.payload(), coalesced);
    } catch (RpcException e) {
      throw CommandException.of("Error sending event", e);
    }
    console
        .out()
        .println("Event '" + event.name() + "' dispatched! Coalescing enabled: " + coalesced);
    return 0;
  }
}
