package io.kserf.operator.agents;

import io.kserf.rpc.RpcClient;
import java.util.List;
import java.util.Map;

/** An idempotent command to an agent. */
public sealed interface AgentCommand {
  /** The agent's name. */
  String agent();

  /** Describes the command so that it completes the sentence "node-1 cannot ...". */
  String description();

  /** Sends the command, and waits for the response. */
  void execute(RpcClient client);

  /**
   * Joins the agent, and with it its whole cluster, to these members.
   *
   * @param addresses gossip addresses of the members
   */
  record Join(String agent, List<String> addresses) implements AgentCommand {
    public Join {
      addresses = List.copyOf(addresses);
    }

    @Override
    public String description() {
      return "join " + String.join(", ", addresses);
    }

    @Override
    public void execute(RpcClient client) {
      client.join(addresses, false);
    }
  }

  /**
   * Sets the agent's keys, and whether it sends and accepts unencrypted gossip.
   *
   * @param podUid the UID of the agent's pod, because a new pod needs the command again
   * @param keys the keys in base64, primary key first; empty if gossip is not encrypted
   */
  record Encrypt(
      String agent, String podUid, List<String> keys, boolean acceptClear, boolean sendClear)
      implements AgentCommand {
    public Encrypt {
      keys = List.copyOf(keys);
    }

    @Override
    public String description() {
      return "change its encryption settings";
    }

    @Override
    public void execute(RpcClient client) {
      client.setEncryption(keys, acceptClear, sendClear);
    }

    @Override
    public String toString() {
      return "Encrypt[%s, %d keys hidden, acceptClear=%s, sendClear=%s]"
          .formatted(agent, keys.size(), acceptClear, sendClear);
    }
  }

  /**
   * Changes the agent's own tags.
   *
   * @param delete names of the tags to remove
   */
  record SetTags(String agent, Map<String, String> set, List<String> delete)
      implements AgentCommand {
    public SetTags {
      set = Map.copyOf(set);
      delete = List.copyOf(delete);
    }

    @Override
    public String description() {
      return "change its tags";
    }

    @Override
    public void execute(RpcClient client) {
      client.tags(set, delete);
    }
  }
}
