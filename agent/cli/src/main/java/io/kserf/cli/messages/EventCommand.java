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
  public Help help() {
    return new Help(
        "event [options] NAME [PAYLOAD]",
        """
        Sends a user event to all members. With -node or -tag, only the matching members receive the
        event, and they acknowledge it. The command exits when all of them have done so, or lists the
        members that have not.

        Members that run HashiCorp's agent receive such a targeted event as a query with the same
        name. If this command connects to HashiCorp's agent, all members receive it as a query.
        """,
        """
        -coalesce=true            Whether agents may deliver only the newest of several events with
                                  this name that arrive close together. Not allowed with -node or
                                  -tag, because targeted events are never coalesced.
        -format=text              Output format: text or json. Requires -node or -tag.
        -node=NAME                Sends the event only to this member; may be repeated.
        -tag KEY=EXPR             Sends the event only to members with a matching tag. If repeated,
                                  all tags must match. EXPR is a regular expression that must match
                                  the whole value, so env=prod does not match preprod.
        -timeout=15s              How long to wait for acks. The default depends on the cluster size.
                                  Requires -node or -tag.
        """
            + AgentFlags.HELP,
        List.of(
            "kserf event deploy v42",
            "kserf event -coalesce=false reload",
            "kserf event -tag env=prod -tag 'role=web|api' deploy v42"),
        "0 if the event was sent and all targeted members acknowledged it, otherwise 1");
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
  public int run(List<String> args, AgentFlags agent, CommandConsole console) {
    var event = NamedPayload.of(args, "An event");
    if (nodes.isEmpty() && tags.isEmpty()) {
      rejectIf(format.isPresent(), "-format needs -tag or -node: only targeted events have acks");
      rejectIf(timeout.isPresent(), "-timeout needs -tag or -node: only targeted events have acks");
      return sendToAll(event, agent, console);
    }
    rejectIf(coalesce.isPresent(), "-coalesce cannot be used with -node or -tag");
    String outputFormat = format.orElse(OutputFormat.DEFAULT);
    OutputFormat.check(outputFormat);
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
