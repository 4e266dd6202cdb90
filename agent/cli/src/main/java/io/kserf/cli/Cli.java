package io.kserf.cli;

import static java.util.Map.entry;

import io.kserf.cli.admin.ForceLeaveCommand;
import io.kserf.cli.admin.InfoCommand;
import io.kserf.cli.admin.JoinCommand;
import io.kserf.cli.admin.KeygenCommand;
import io.kserf.cli.admin.KeysCommand;
import io.kserf.cli.admin.LeaveCommand;
import io.kserf.cli.admin.RttCommand;
import io.kserf.cli.admin.TagsCommand;
import io.kserf.cli.command.AgentFlags;
import io.kserf.cli.command.Command;
import io.kserf.cli.command.CommandConsole;
import io.kserf.cli.command.CommandException;
import io.kserf.cli.doctor.DoctorCommand;
import io.kserf.cli.members.MembersCommand;
import io.kserf.cli.members.MonitorCommand;
import io.kserf.cli.messages.EventCommand;
import io.kserf.cli.messages.QueryCommand;
import io.kserf.cli.messages.ReachabilityCommand;
import io.kserf.cli.ui.UiCommand;
import io.kserf.daemon.flags.GoFlags;
import java.io.PrintStream;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Finds the command in the arguments, as {@code serf} does, and runs it. */
final class Cli {
  /** Serf's exit code for a missing or unknown command. */
  static final int NO_COMMAND = 127;

  /** The synopsis of each command, by name. */
  static final SortedMap<String, String> SYNOPSES =
      new TreeMap<>(
          Map.ofEntries(
              entry("agent", "Runs an agent"),
              entry("completion", "Generates shell completion scripts"),
              entry("doctor", "Diagnoses problems with an agent, its host or the network"),
              entry("event", "Sends a user event to all members or to selected members"),
              entry("force-leave", "Marks a failed member as left"),
              entry("info", "Shows the agent's state"),
              entry("join", "Joins the agent to a cluster"),
              entry("keygen", "Generates a new encryption key"),
              entry("keys", "Lists or changes the cluster's encryption keys"),
              entry("kubectl", "Runs a command against a SerfCluster on Kubernetes"),
              entry("leave", "Gracefully leaves the cluster and stops the agent"),
              entry("members", "Lists the members of the cluster"),
              entry("monitor", "Streams the agent's log and events"),
              entry("query", "Sends a query to the cluster and prints the responses"),
              entry("reachability", "Tests whether all members are reachable"),
              entry("rtt", "Estimates the round-trip time between two members"),
              entry("tags", "Changes the agent's tags"),
              entry("ui", "Shows the cluster on a web page"),
              entry("version", "Prints the version")));

  private static final int SYNOPSIS_COLUMN = 16;
  private static final Set<String> VERSION_FLAGS = Set.of("-v", "--version");
  private static final Set<String> HELP_FLAGS = Set.of("-h", "-help", "--help");

  private final CommandConsole console;

  Cli(CommandConsole console) {
    this.console = console;
  }

  // A map of constructors would double the start time, because each one needs a lambda.
  static Optional<Command> command(String name) {
    return Optional.ofNullable(
        switch (name) {
          case "agent" -> new AgentHelpCommand();
          case "completion" -> new CompletionCommand();
          case "doctor" -> new DoctorCommand();
          case "event" -> new EventCommand();
          case "force-leave" -> new ForceLeaveCommand();
          case "info" -> new InfoCommand();
          case "join" -> new JoinCommand();
          case "keygen" -> new KeygenCommand();
          case "keys" -> new KeysCommand();
          case "kubectl" -> new KubectlCommand();
          case "leave" -> new LeaveCommand();
          case "members" -> new MembersCommand();
          case "monitor" -> new MonitorCommand();
          case "query" -> new QueryCommand();
          case "reachability" -> new ReachabilityCommand();
          case "rtt" -> new RttCommand();
          case "tags" -> new TagsCommand();
          case "ui" -> new UiCommand();
          case "version" -> new VersionCommand();
          default -> null;
        });
  }

  /** Runs the arguments that follow {@code kserf}, and returns the exit code. */
  int run(List<String> words) {
    if (!words.isEmpty() && words.getFirst().equals(CompletionCommand.REQUEST)) {
      CompletionCommand.complete(words.subList(1, words.size()), console);
      return 0;
    }
    if (!Collections.disjoint(words, VERSION_FLAGS)) {
      return run(new VersionCommand(), List.of());
    }
    int index = 0;
    while (index < words.size() && words.get(index).startsWith("-")) {
      index++;
    }
    boolean helpWanted = asksForHelp(words.subList(0, index));
    boolean hasLeadingFlags = index > 0;
    if (index < words.size() && words.get(index).equals("help")) {
      helpWanted = true;
      index++;
    }
    if (index == words.size()) {
      printUsage();
      return helpWanted ? 0 : NO_COMMAND;
    }
    Command command = command(words.get(index)).orElse(null);
    if (command == null) {
      printUsage();
      console.err().println(UnknownCommand.message(words.get(index), SYNOPSES.keySet()));
      return NO_COMMAND;
    }
    List<String> rest = words.subList(index + 1, words.size());
    if (helpWanted || asksForHelp(rest)) {
      console.err().println(command.help().text());
      return 0;
    }
    if (hasLeadingFlags) {
      console.err().println("Invalid flags before the subcommand. If these flags are for");
      console.err().println("the subcommand, please put them after the subcommand.\n");
      console.err().println(command.help().text());
      return 1;
    }
    return run(command, rest);
  }

  private int run(Command command, List<String> words) {
    try {
      var agent = new AgentFlags(console.environment());
      GoFlags flags = command.flags(agent);
      // As in Serf, a command that has no flags does not reject any.
      return command.run(flags.all().isEmpty() ? words : flags.parse(words), agent, console);
    } catch (GoFlags.BadFlagException e) {
      console.err().println(e.getMessage());
      console.out().println(command.help().text());
    } catch (CommandException e) {
      e.print(console, command);
    }
    return 1;
  }

  private static boolean asksForHelp(List<String> words) {
    int end = words.indexOf("--");
    return !Collections.disjoint(words.subList(0, end < 0 ? words.size() : end), HELP_FLAGS);
  }

  private void printUsage() {
    PrintStream err = console.err();
    err.println("Usage: kserf [--version] [--help] <command> [<args>]\n\nAvailable commands are:");
    SYNOPSES.forEach(
        (name, synopsis) ->
            err.println("    " + name + " ".repeat(SYNOPSIS_COLUMN - name.length()) + synopsis));
    err.println();
  }
}
