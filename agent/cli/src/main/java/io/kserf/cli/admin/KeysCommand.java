package io.kserf.cli.admin;

import io.kserf.cli.command.AgentFlags;
import io.kserf.cli.command.Command;
import io.kserf.cli.command.CommandConsole;
import io.kserf.cli.command.CommandException;
import io.kserf.cli.terminal.Columns;
import io.kserf.daemon.flags.GoFlags;
import io.kserf.daemon.flags.Help;
import io.kserf.rpc.RpcClient;
import io.kserf.rpc.RpcException;
import io.kserf.rpc.RpcKeys;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

public final class KeysCommand implements Command {
  private String install = "";
  private String use = "";
  private String remove = "";
  private boolean list;

  @Override
  public Help help() {
    return new Help(
        "keys [options]",
        """
        Lists or changes the keys that encrypt gossip, on all members. Specify exactly one of the
        first four options. To rotate keys, install the new key, use it, and then remove the old key.
        """,
        """
        -install=KEY              Adds a key to every member's keyring.
        -use=KEY                  Makes an installed key the primary key, which encrypts messages.
        -remove=KEY               Removes a key. The primary key cannot be removed.
        -list                     Lists every key and the number of members that have it.
        """
            + AgentFlags.HELP,
        List.of("kserf keys -list", "kserf keys -install $KEY", "kserf keys -use $KEY"),
        "0 if the operation succeeded on every member, otherwise 1");
  }

  @Override
  public GoFlags flags(AgentFlags agent) {
    return agent
        .flags()
        .value("install", key -> install = key)
        .value("use", key -> use = key)
        .value("remove", key -> remove = key)
        .toggle("list", on -> list = on);
  }

  @Override
  public int run(List<String> args, AgentFlags agent, CommandConsole console) {
    long actions =
        Stream.of(install, use, remove).filter(key -> !key.isEmpty()).count() + (list ? 1 : 0);
    if (actions == 0) {
      throw CommandException.helpOnly();
    }
    if (actions > 1) {
      throw new CommandException("Only one of -install, -use, -remove, or -list allowed");
    }
    try (RpcClient client = agent.connect()) {
      execute(client, console);
    }
    return 0;
  }

  private void execute(RpcClient client, CommandConsole console) {
    if (list) {
      list(client, console);
    } else if (!install.isEmpty()) {
      heading(console, "Installing key on all members...");
      request(console, "Error installing key", client::installKey, install);
      heading(console, "Successfully installed key!");
    } else if (!use.isEmpty()) {
      heading(console, "Changing primary key on all members...");
      request(console, "Error changing primary key", client::useKey, use);
      heading(console, "Successfully changed primary key!");
    } else {
      heading(console, "Removing key on all members...");
      request(console, "Error removing key", client::removeKey, remove);
      heading(console, "Successfully removed key!");
    }
  }

  private static void list(RpcClient client, CommandConsole console) {
    heading(console, "Asking all members for installed keys...");
    RpcKeys keys = request(console, "Failed to gather member keys", key -> client.gatherKeys(), "");
    heading(console, "Keys gathered, listing cluster keys...");
    var table = new Columns();
    new TreeMap<>(keys.keys())
        .forEach((key, holders) -> table.row(key, "[" + holders + "/" + keys.numNodes() + "]"));
    console.out().println();
    console.out().println(table);
  }

  private static RpcKeys request(
      CommandConsole console, String errorText, Function<String, RpcKeys> operation, String key) {
    RpcKeys result;
    try {
      result = operation.apply(key);
    } catch (RpcException e) {
      console.out().println();
      throw CommandException.of(errorText, e);
    }
    if (result.error().isEmpty()) {
      return result;
    }
    if (!result.messages().isEmpty()) {
      var table = new Columns();
      new TreeMap<>(result.messages())
          .forEach((node, message) -> table.row("failed: ", node, message));
      console.out().println(table);
    }
    console.out().println();
    throw new CommandException(errorText + ": " + result.error());
  }

  private static void heading(CommandConsole console, String text) {
    console.out().println("==> " + text);
  }
}
