package io.kserf.operator.agents;

import io.kserf.rpc.RpcClient;
import io.kserf.rpc.RpcKeys;

/**
 * An idempotent operation on the keys of all members of a cluster.
 *
 * @param key in base64
 */
public record KeyOperation(Type type, String key) {
  /** What the members do with the key. */
  public enum Type {
    /** Adds the key to the keyring. */
    INSTALL,
    /** Makes the key primary. The members must already hold it. */
    USE,
    /** Removes the key. A member refuses to remove its primary key. */
    REMOVE
  }

  /** Executes the operation through an agent, and waits for the responses of the members. */
  RpcKeys execute(RpcClient client) {
    return switch (type) {
      case INSTALL -> client.installKey(key);
      case USE -> client.useKey(key);
      case REMOVE -> client.removeKey(key);
    };
  }

  @Override
  public String toString() {
    return type + "[key hidden]";
  }
}
