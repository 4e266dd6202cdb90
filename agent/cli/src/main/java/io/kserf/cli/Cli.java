package io.kserf.cli;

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
import io.kserf.cli.packet.PacketCommand;
import io.kserf.cli.ui.UiCommand;
import io.kserf.daemon.flags.CompletionCandidates;
import io.kserf.daemon.flags.GoFlags;
import io.kserf.daemon.flags.Help;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds the command in the arguments, as {@code serf} does, and runs it. */
final class Cli {
  static final int SUCCESS = 0;
  static final int FAILED = 1;
  static final int NO_COMMAND = 127;

  private static final int SYNOPSIS_COLUMN = 16;
  private static final Set<String> VERSION_FLAGS = Set.of("-v", "--version");
  private static final Set<String> HELP_FLAGS = Set.of("-h", "-help", "--help");

  private static final List<String> NAMES =
      List.of(
          "agent",
          "completion",
          "doctor",
          "event",
          "force-leave",
          "info",
          "join",
          "keygen",
          "keys",
          "kubectl",
          "leave",
          "members",
          "monitor",
          "packet",
          "query",
          "reachability",
          "rtt",
          "tags",
          "ui",
          "version");

  private final CommandConsole console;

  Cli(CommandConsole console) {
    this.console = console;
  }

  // A switch and no map of constructors: making the lambdas would take as long as the rest.
  private static Optional<Command> command(String name) {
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
          case "packet" -> new PacketCommand();
          case "query" -> new QueryCommand();
          case "reachability" -> new ReachabilityCommand();
          case "rtt" -> new RttCommand();
          case "tags" -> new TagsCommand();
          case "ui" -> new UiCommand();
          case "version" -> new VersionCommand();
          default -> null;
        });
  }

  /** The help of a command; empty if there is no such command. */
  static Optional<Help> help(String name) {
    return command(name).map(Command::help);
  }

  /** The flags of a command; empty if there is no such command. */
  static Optional<GoFlags> flags(String name, AgentFlags agent) {
    return command(name).map(command -> command.flags(agent));
  }

  /** All commands, for shell completion. */
  static List<Completion.Entry> entries() {
    List<Completion.Entry> entries = new ArrayList<>();
    for (String name : NAMES) {
      command(name).ifPresent(command -> entries.add(Completion.Entry.of(name, command)));
    }
    CompletionCandidates names = CompletionCandidates.words(NAMES.toArray(String[]::new));
    entries.add(new Completion.Entry("help", "Shows the help of a command", List.of(), names));
    return entries;
  }

  /**
   * @param words after {@code kserf}
   * @return the exit code
   */
  int run(List<String> words) {
    if (words.stream().anyMatch(VERSION_FLAGS::contains)) {
      return new VersionCommand().run(List.of(), console);
    }
    int index = 0;
    while (index < words.size() && words.get(index).startsWith("-")) {
      index++;
    }
    List<String> flags = words.subList(0, index);
    boolean helpWanted = flags.stream().anyMatch(HELP_FLAGS::contains);
    if (index == words.size()) {
      usage();
      return helpWanted ? SUCCESS : NO_COMMAND;
    }
    List<String> rest = words.subList(index + 1, words.size());
    if (words.get(index).equals("help")) {
      return help(rest);
    }
    Optional<Command> found = command(words.get(index));
    if (found.isEmpty()) {
      usage();
      return NO_COMMAND;
    }
    Command command = found.get();
    if (helpWanted || asksForHelp(rest)) {
      print(console.err(), command.help());
      return SUCCESS;
    }
    if (!flags.isEmpty()) {
      console.err().println("Invalid flags before the subcommand. If these flags are for");
      console.err().println("the subcommand, please put them after the subcommand.");
      console.err().println();
      print(console.err(), command.help());
      return FAILED;
    }
    return run(command, rest);
  }

  private int run(Command command, List<String> words) {
    try {
      return command.run(words, console);
    } catch (GoFlags.BadFlagException e) {
      console.err().println(e.getMessage());
      print(console.out(), command.help());
    } catch (CommandException e) {
      report(command, e);
    }
    return FAILED;
  }

  private void report(Command command, CommandException failure) {
    String message = String.valueOf(failure.getMessage());
    if (!message.isEmpty()) {
      console.out().println(message);
    }
    if (failure.misused()) {
      console.out().print(message.isEmpty() ? "" : "\n");
      print(console.out(), command.help());
    }
    if (!failure.advice().isEmpty()) {
      console.out().flush();
      console.err().println("(" + failure.advice() + ")");
    }
  }

  /** {@code kserf help [COMMAND]}. */
  private int help(List<String> words) {
    Optional<Command> command = words.isEmpty() ? Optional.empty() : command(words.getFirst());
    if (command.isEmpty()) {
      usage();
      return words.isEmpty() ? SUCCESS : NO_COMMAND;
    }
    print(console.err(), command.get().help());
    return SUCCESS;
  }

  private static boolean asksForHelp(List<String> words) {
    int end = words.indexOf("--");
    return words.subList(0, end < 0 ? words.size() : end).stream().anyMatch(HELP_FLAGS::contains);
  }

  private void usage() {
    PrintStream err = console.err();
    err.println("Usage: kserf [--version] [--help] <command> [<args>]");
    err.println();
    err.println("Available commands are:");
    for (String name : NAMES) {
      String synopsis = command(name).map(Command::synopsis).orElse("");
      err.println("    " + name + " ".repeat(SYNOPSIS_COLUMN - name.length()) + synopsis);
    }
    err.println();
  }

  private static void print(PrintStream to, Help help) {
    to.println(help.text());
  }
}
