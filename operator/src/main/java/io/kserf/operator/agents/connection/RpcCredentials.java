package io.kserf.operator.agents.connection;

/**
 * The operator's credentials for agents, and how it verifies theirs.
 *
 * @param token for RPC
 * @param ca the certificate of the authority that has signed theirs, in PEM
 * @param certificate the operator's, in PEM
 * @param key to the operator's certificate, in PEM
 * @param serverName the name that an agent's certificate must have
 */
public record RpcCredentials(
    String token, String ca, String certificate, String key, String serverName) {
  /** Without secrets. */
  @Override
  public String toString() {
    return "RpcCredentials[for %s]".formatted(serverName);
  }
}
