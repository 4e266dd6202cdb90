package io.kserf.cli.members;

import io.kserf.cli.command.AgentFlags;
import io.kserf.cli.command.Command;
import io.kserf.cli.command.CommandConsole;
import io.kserf.cli.command.CommandException;
import io.kserf.cli.terminal.Terminal;
import io.kserf.daemon.agent.ConsulEvent;
import io.kserf.daemon.config.AgentConfig;
import io.kserf.daemon.config.ConfigException;
import io.kserf.daemon.flags.CompletionCandidates;
import io.kserf.daemon.flags.GoFlags;
import io.kserf.daemon.flags.GoSyntax;
import io.kserf.daemon.flags.Help;
import io.kserf.rpc.RpcClient;
import io.kserf.rpc.RpcException;
import io.kserf.rpc.protocol.RpcEvent;
import io.kserf.rpc.protocol.RpcMember;
import io.kserf.swim.Log;
import io.kserf.swim.Log.Level;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

public final class MonitorCommand implements Command {
  private final SpectateFlags spectate = new SpectateFlags();
  private String logLevel = "INFO";

  @Override
  public Help help() {
    return new Help(
        "monitor [options]",
        """
        Streams the agent's log and events until it is interrupted, starting with the most recent log
        lines.

        With -spectate, no agent is needed: the command shows the member events and user events of any
        cluster, but no queries. Consul events are decoded.
        """,
        """
        -log-level=INFO           Lowest level to show: TRACE, DEBUG, INFO, WARN or ERR.
        """
            + SpectateFlags.HELP
            + AgentFlags.HELP,
        List.of(
            "kserf monitor",
            "kserf monitor -log-level=DEBUG",
            "kserf monitor -spectate=consul.example.com:8301"),
        "0 if it was interrupted, 1 if the connection to the agent was lost");
  }

  @Override
  public GoFlags flags(AgentFlags agent) {
    return spectate
        .addTo(agent.flags())
        .value("log-level", CompletionCandidates.LOG_LEVELS, value -> logLevel = value);
  }

  @Override
  public int run(List<String> args, AgentFlags agent, CommandConsole console) {
    PrintStream out = console.out();
    if (spectate.areGiven()) {
      return spectate(console);
    }
    try (RpcClient client = agent.connect()) {
      // Users may press Ctrl-C as soon as they see output, so the handler is registered first.
      var interrupted = new CompletableFuture<Boolean>();
      client.onClosed(_ -> interrupted.complete(false));
      console.interrupts().onInterrupt(() -> interrupted.complete(true));
      // Both callbacks run on the connection's thread, so that an event's lines stay together.
      client.stream("*", record -> print(out, fields(record)));
      CommandException.onFailure(
          "Error starting monitor", () -> client.monitor(logLevel, out::println));
      if (interrupted.join()) {
        return 0;
      }
      throw CommandException.agentGone();
    } catch (RpcException e) {
      throw CommandException.of("Error starting stream", e);
    }
  }

  private int spectate(CommandConsole console) {
    PrintStream out = console.out();
    var interrupted = new CompletableFuture<Boolean>();
    try (var cluster = SpectatorClient.start(spectate, log(out))) {
      console.interrupts().onInterrupt(() -> interrupted.complete(true));
      cluster.stream(record -> print(out, consulFields(record).orElseGet(() -> fields(record))));
      interrupted.join();
      return 0;
    }
  }

  private Log log(PrintStream out) {
    Level lowest;
    try {
      lowest = AgentConfig.parseLogLevel(logLevel);
    } catch (ConfigException e) {
      throw new CommandException(String.valueOf(e.getMessage()));
    }
    return (level, message) -> {
      if (level.compareTo(lowest) >= 0) {
        out.println("[" + level + "] " + Terminal.clean(message.get()));
      }
    };
  }

  private static void print(PrintStream out, Map<String, String> fields) {
    var lines = new StringBuilder("Event Info:\n");
    fields.forEach(
        (name, value) -> lines.append('\t').append(name).append(": ").append(value).append('\n'));
    out.print(lines);
    out.flush();
  }

  /** Returns nothing unless this is a Consul event. */
  private static Optional<Map<String, String>> consulFields(RpcEvent record) {
    if (!(record instanceof RpcEvent.User user)) {
      return Optional.empty();
    }
    return ConsulEvent.of(user.name(), user.payload())
        .map(
            event -> {
              Map<String, String> fields = new TreeMap<>();
              fields.put("Event", GoSyntax.text("consul"));
              fields.put("ID", GoSyntax.text(event.id()));
              fields.put("LTime", GoSyntax.number(user.lamportTime()));
              fields.put("Name", GoSyntax.text(event.name()));
              fields.put("NodeFilter", GoSyntax.text(event.nodeFilter()));
              fields.put("Payload", GoSyntax.text(event.payload()));
              fields.put("ServiceFilter", GoSyntax.text(event.serviceFilter()));
              fields.put("TagFilter", GoSyntax.text(event.tagFilter()));
              return fields;
            });
  }

  private static Map<String, String> fields(RpcEvent record) {
    Map<String, String> fields = new TreeMap<>();
    switch (record) {
      case RpcEvent.Members r -> {
        fields.put("Event", GoSyntax.text(r.event()));
        fields.put(
            "Members", GoSyntax.list(r.members().stream().map(MonitorCommand::member).toList()));
      }
      case RpcEvent.User r -> {
        fields.put("Coalesce", Boolean.toString(r.coalesce()));
        fields.put("Event", GoSyntax.text("user"));
        fields.put("LTime", GoSyntax.number(r.lamportTime()));
        fields.put("Name", GoSyntax.text(r.name()));
        fields.put("Payload", GoSyntax.payload(r.payload()));
      }
      case RpcEvent.Query r -> {
        fields.put("Event", GoSyntax.text("query"));
        fields.put("ID", GoSyntax.number(r.id()));
        fields.put("LTime", GoSyntax.number(r.lamportTime()));
        fields.put("Name", GoSyntax.text(r.name()));
        fields.put("Payload", GoSyntax.payload(r.payload()));
      }
    }
    return fields;
  }

  private static String member(RpcMember m) {
    Map<String, String> tags = new TreeMap<>();
    m.tags().forEach((key, value) -> tags.put(key, GoSyntax.text(value)));
    Map<String, String> fields = new TreeMap<>();
    fields.put("Addr", GoSyntax.bytes(m.addr()));
    fields.put("DelegateCur", GoSyntax.number(m.delegateCur()));
    fields.put("DelegateMax", GoSyntax.number(m.delegateMax()));
    fields.put("DelegateMin", GoSyntax.number(m.delegateMin()));
    fields.put("Name", GoSyntax.text(m.name()));
    fields.put("Port", GoSyntax.number(m.port()));
    fields.put("ProtocolCur", GoSyntax.number(m.protocolCur()));
    fields.put("ProtocolMax", GoSyntax.number(m.protocolMax()));
    fields.put("ProtocolMin", GoSyntax.number(m.protocolMin()));
    fields.put("Status", GoSyntax.text(m.status()));
    fields.put("Tags", GoSyntax.map(tags));
    return GoSyntax.map(fields);
  }
}
