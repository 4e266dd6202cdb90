package io.kserf.operator.agents.connection;

/**
 * The credentials that the operator presents to agents, and the data with which it verifies theirs.
 *
 * @param token the RPC token
 * @param ca the certificate of the authority that signed the agents' certificate, in PEM
 * @param certificate the operator's certificate, in PEM
 * @param key the operator's private key, in PEM
 * @param serverName the name that an agent's certificate must contain
 */
public record RpcCredentials(
    String token, String ca, String certificate, String key, String serverName) {
  /** Omits the secrets. */
  @Override
  public String toString() {
    return "RpcCredentials[for %s]".formatted(serverName);
  }
}
