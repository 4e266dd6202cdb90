package io.kserf.operator.agents;

import io.kserf.rpc.RpcClient;
import io.kserf.rpc.RpcKeys;

/** An idempotent operation on the keys of all members of a cluster. */
public sealed interface KeyOperation {
  /** Base64. */
  String key();

  /** Executes it on the cluster of an agent, and waits for the members' responses. */
  RpcKeys execute(RpcClient client);

  /** Adds the key to all keyrings. */
  record Install(String key) implements KeyOperation {
    @Override
    public RpcKeys execute(RpcClient client) {
      return client.installKey(key);
    }

    @Override
    public String toString() {
      return "Install[key hidden]";
    }
  }

  /** Makes the key primary. Members must hold it already. */
  record Use(String key) implements KeyOperation {
    @Override
    public RpcKeys execute(RpcClient client) {
      return client.useKey(key);
    }

    @Override
    public String toString() {
      return "Use[key hidden]";
    }
  }

  /** Removes the key. A member refuses if it is its primary key. */
  record Remove(String key) implements KeyOperation {
    @Override
    public RpcKeys execute(RpcClient client) {
      return client.removeKey(key);
    }

    @Override
    public String toString() {
      return "Remove[key hidden]";
    }
  }
}
