package io.kserf.cli.members;

import io.kserf.cli.command.AgentFlags;
import io.kserf.cli.command.Command;
import io.kserf.cli.command.CommandConsole;
import io.kserf.cli.command.CommandException;
import io.kserf.cli.command.OutputFormat;
import io.kserf.cli.command.Tag;
import io.kserf.cli.json.MemberJson;
import io.kserf.cli.terminal.Columns;
import io.kserf.daemon.flags.CompletionCandidates;
import io.kserf.daemon.flags.GoFlags;
import io.kserf.daemon.flags.Help;
import io.kserf.rpc.RpcClient;
import io.kserf.rpc.RpcException;
import io.kserf.rpc.protocol.RpcComparison;
import io.kserf.rpc.protocol.RpcMember;
import io.kserf.rpc.protocol.RpcRequest.MembersFiltered;
import io.kserf.swim.Log;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

public final class MembersCommand implements Command {
  /** Comparisons are expensive, because each one fetches the full state of every member. */
  private static final Duration COMPARISON_PAUSE = Duration.ofMinutes(1);

  private final List<String> tags = new ArrayList<>();
  private final SpectateFlags spectate = new SpectateFlags();
  private boolean detailed;
  private String format = OutputFormat.DEFAULT;
  private String name = "";
  private String role = "";
  private String status = "";
  private boolean watch;
  private boolean compare;

  @Override
  public Help help() {
    return new Help(
        "members [options]",
        """
        Lists the members of the cluster as the agent knows them, or watches them for changes. The
        filters -name, -role, -status and -tag are regular expressions that must match whole values.

        With -spectate, no agent is needed: the command reads the list from any member of a Serf,
        Consul or Nomad cluster, without joining it. For Consul and Nomad members, the text output
        shows their role instead of their tags.
        """,
        """
        -compare                  Collects every member's view of the cluster and reports the
                                  differences. Requires -spectate with HashiCorp's agent.
        -detailed                 Also shows protocol versions.
        -format=text              Output format: text or json.
        -name=EXPR                Lists only members with a matching name.
        -role=EXPR                Deprecated. Use -tag role=EXPR.
        -status=EXPR              Lists only members with this status: alive, leaving, left or failed.
        -tag KEY=EXPR             Lists only members with a matching tag; may be repeated.
        -watch                    Runs until it is interrupted. On a terminal, redraws the list after
                                  each change. Otherwise, prints one line for each member and then one
                                  for each change. With -compare, repeats the comparison every minute
                                  and prints the result when it changes.
        """
            + SpectateFlags.HELP
            + AgentFlags.HELP,
        List.of(
            "kserf members -status=alive -tag role=web",
            "kserf members -watch -spectate=consul.example.com:8301",
            "kserf members -compare -spectate=consul.example.com:8301"),
        "0 on success, 1 on an error or if -compare finds differences");
  }

  @Override
  public GoFlags flags(AgentFlags agent) {
    return spectate
        .addTo(agent.flags())
        .toggle("compare", on -> compare = on)
        .toggle("detailed", on -> detailed = on)
        .value("format", OutputFormat.CANDIDATES, value -> format = value)
        .value("name", CompletionCandidates.MEMBERS, value -> name = value)
        .value("role", value -> role = value)
        .value(
            "status",
            CompletionCandidates.words("alive", "leaving", "left", "failed"),
            value -> status = value)
        .value("tag", tags::add)
        .toggle("watch", on -> watch = on);
  }

  @Override
  public int run(List<String> args, AgentFlags agent, CommandConsole console) {
    if (!role.isEmpty()) {
      console.out().println("Deprecation warning: 'Role' has been replaced with 'Tags'");
      tags.add("role=" + role);
    }
    Map<String, String> tagFilters = Tag.parseAll(tags);
    if (watch && OutputFormat.isJson(format)) {
      throw new CommandException("-watch cannot be used with -format=" + format);
    }
    boolean filtered = !tagFilters.isEmpty() || !status.isEmpty() || !name.isEmpty();
    if (compare && filtered) {
      throw new CommandException("-compare cannot be used with -name, -status or -tag");
    }
    if (compare && spectate.areGiven()) {
      return compare(() -> SpectatorClient.compare(spectate), console);
    }
    if (spectate.areGiven()) {
      return spectate(new MembersFiltered(tagFilters, status, name), console);
    }
    List<RpcMember> members;
    try (RpcClient client = agent.connect()) {
      if (compare) {
        return compare(client::compareViews, console);
      }
      if (watch) {
        var watcher = new MemberWatch();
        client.onClosed(_ -> watcher.wakeUp());
        client.stream(MemberWatch.EVENTS, watcher::onEvent);
        return watcher.run(() -> client.members(tagFilters, status, name), view(console), console);
      }
      members = client.members(tagFilters, status, name);
    } catch (RpcException e) {
      throw failure(e, filtered);
    }
    print(members, console);
    return 0;
  }

  private int compare(Supplier<RpcComparison> source, CommandConsole console) {
    return watch
        ? MemberComparison.watch(source, COMPARISON_PAUSE, console)
        : MemberComparison.run(source, format, console);
  }

  private int spectate(MembersFiltered filter, CommandConsole console) {
    try (var cluster = SpectatorClient.start(spectate, Log.silent())) {
      if (watch) {
        var watcher = new MemberWatch();
        cluster.stream(watcher::onEvent);
        MemberDisplay view = view(console);
        Supplier<List<RpcMember>> listMembers =
            () -> {
              view.setNotice(cluster.outage());
              return cluster.members(filter);
            };
        return watcher.run(listMembers, view, console);
      }
      print(cluster.members(filter), console);
      return 0;
    }
  }

  private void print(List<RpcMember> members, CommandConsole console) {
    OutputFormat.print(format, console, () -> text(members), () -> json(members));
  }

  /** If an expression is invalid, Serf's agent closes the connection without an error message. */
  private CommandException failure(RpcException e, boolean filtered) {
    CommandException failure = CommandException.of("Error retrieving members", e);
    if (compare && e.unsupportedCommand()) {
      return failure.withAdvice("HashiCorp's agent cannot compare views: use -spectate=HOST");
    }
    return filtered && e.connectionClosed()
        ? failure.withAdvice(
            "the agent closes the connection if a filter is not a valid regular expression: "
                + "check -name, -status, -tag and -role")
        : failure;
  }

  private MemberDisplay view(CommandConsole console) {
    // Tags are sorted, because the agent sends them in any order and they would appear to change.
    MemberDisplay.Row row = (m, shownStatus) -> cells(m, shownStatus, new TreeMap<>(m.tags()));
    return console.terminal().isInteractive()
        ? new MemberScreen(console.out(), console.terminal(), row)
        : new MemberLines(console.out(), Clock.systemUTC(), row);
  }

  private String text(List<RpcMember> members) {
    var table = new Columns();
    members.forEach(m -> table.row(cells(m, m.status(), m.tags()).toArray(String[]::new)));
    return table.toString();
  }

  private List<String> cells(RpcMember m, String shownStatus, Map<String, String> shownTags) {
    String tagText =
        spectate.areGiven()
            ? MemberDescription.of(m.tags()).orElse(text(shownTags))
            : text(shownTags);
    List<String> cells = List.of(m.name(), m.address(), shownStatus, tagText);
    if (!detailed) {
      return cells;
    }
    List<String> more = new ArrayList<>(cells);
    more.add("Protocol Version: " + m.delegateCur());
    more.add("Available Protocol Range: [" + m.delegateMin() + ", " + m.delegateMax() + "]");
    return more;
  }

  private static String text(Map<String, String> tags) {
    return tags.entrySet().stream()
        .map(tag -> tag.getKey() + "=" + tag.getValue())
        .collect(Collectors.joining(","));
  }

  private static Object json(List<RpcMember> members) {
    Map<String, @Nullable Object> json = new LinkedHashMap<>();
    json.put("members", members.isEmpty() ? null : members.stream().map(MemberJson::of).toList());
    return json;
  }
}
