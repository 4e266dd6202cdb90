package io.kserf.cli.members;

import static java.util.stream.Collectors.joining;

import io.kserf.cli.command.CommandConsole;
import io.kserf.cli.command.CommandException;
import io.kserf.cli.command.OutputFormat;
import io.kserf.cli.terminal.Terminal;
import io.kserf.rpc.RpcException;
import io.kserf.rpc.protocol.RpcComparison;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/** {@code members -compare}: reports whether all members have the same view of the cluster. */
final class MemberComparison {

  private MemberComparison() {}

  /** Returns the exit code, which is 1 if the members disagree. */
  static int run(Supplier<RpcComparison> source, String format, CommandConsole console) {
    RpcComparison comparison = ask(source, console);
    OutputFormat.print(format, console, () -> text(comparison), () -> json(comparison));
    return comparison.isUnanimous() ? 0 : 1;
  }

  /**
   * Implements {@code -watch}: prints the result whenever it changes, until the user interrupts it
   * or the output is closed.
   *
   * @param pause the time between two comparisons
   * @throws CommandException if no member responds to the first comparison
   */
  static int watch(Supplier<RpcComparison> source, Duration pause, CommandConsole console) {
    console.interrupts().onInterrupt(Thread.currentThread()::interrupt);
    try {
      String shown = "";
      String found = text(ask(source, console));
      while (!console.out().checkError()) {
        if (!found.equals(shown)) {
          String time = MemberLines.TIME.format(Instant.now()) + MemberLines.GAP;
          found.lines().forEach(line -> console.out().println(time + line));
          shown = found;
        }
        Thread.sleep(pause);
        found = textOrFailure(source);
      }
      return 1;
    } catch (InterruptedException e) {
      return 0;
    } catch (CommandException | RpcException e) {
      if (Thread.interrupted()) {
        return 0;
      }
      throw e;
    }
  }

  private static String text(RpcComparison comparison) {
    return comparison.text().lines().map(Terminal::clean).collect(joining("\n"));
  }

  private static String textOrFailure(Supplier<RpcComparison> source) {
    try {
      return text(source.get());
    } catch (CommandException e) {
      if (Thread.currentThread().isInterrupted()) {
        throw e;
      }
      return String.valueOf(e.getMessage());
    }
  }

  private static RpcComparison ask(Supplier<RpcComparison> source, CommandConsole console) {
    return console.withNotice(
        "Querying all members. Differences shorter than 20 s are ignored.", source);
  }

  private static Object json(RpcComparison comparison) {
    List<Object> groups = new ArrayList<>();
    for (RpcComparison.Group group : comparison.groups()) {
      groups.add(
          new TreeMap<>(Map.of("members", group.members(), "alive", new TreeMap<>(group.alive()))));
    }
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("groups", groups);
    json.put("lines", comparison.lines());
    json.put("silent", new TreeMap<>(comparison.silent()));
    json.put("unanimous", comparison.isUnanimous());
    return json;
  }
}
