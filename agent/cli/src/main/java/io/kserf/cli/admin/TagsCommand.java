package io.kserf.cli.admin;

import io.kserf.cli.command.AgentFlags;
import io.kserf.cli.command.Command;
import io.kserf.cli.command.CommandConsole;
import io.kserf.cli.command.CommandException;
import io.kserf.cli.command.Tag;
import io.kserf.daemon.flags.GoFlags;
import io.kserf.daemon.flags.Help;
import io.kserf.rpc.RpcClient;
import io.kserf.rpc.RpcException;
import java.util.ArrayList;
import java.util.List;

public final class TagsCommand implements Command {
  private final List<String> set = new ArrayList<>();
  private final List<String> delete = new ArrayList<>();

  @Override
  public Help help() {
    return new Help(
        "tags [options]",
        """
        Changes the agent's tags and announces them to the cluster. Specify at least one of the first
        two options. Tags are deleted before new values are set.
        """,
        """
        -set KEY=VALUE            Adds or changes a tag; may be repeated.
        -delete KEY               Removes a tag; may be repeated.
        """
            + AgentFlags.HELP,
        List.of("kserf tags -set role=web -set zone=eu1", "kserf tags -delete canary"),
        "0 if the tags were changed, otherwise 1");
  }

  @Override
  public GoFlags flags(AgentFlags agent) {
    return agent.flags().value("set", set::add).value("delete", delete::add);
  }

  @Override
  public int run(List<String> args, AgentFlags agent, CommandConsole console) {
    if (set.isEmpty() && delete.isEmpty()) {
      throw CommandException.helpOnly();
    }
    try (RpcClient client = agent.connect()) {
      client.tags(Tag.parseAll(set), delete);
    } catch (RpcException e) {
      throw CommandException.of("Error setting tags", e);
    }
    console.out().println("Successfully updated agent tags");
    return 0;
  }
}
