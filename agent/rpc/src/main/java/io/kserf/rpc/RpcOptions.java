package io.kserf.rpc;

import io.kserf.rpc.tls.ClientTls;
import io.kserf.rpc.tls.TlsClient;
import java.time.Duration;
import java.util.Optional;

/**
 * Describes how to connect to an agent.
 *
 * @param address {@code host:port}, with an IPv6 address in brackets, or {@code unix:/path} for a
 *     Unix socket, which ignores {@code tls}
 * @param authKey the agent's token; empty if it requires none
 * @param tls empty for an unencrypted connection
 * @param connectTimeout the time limit for connecting, including the handshakes
 * @param callTimeout the time limit for each response
 */
public record RpcOptions(
    String address,
    String authKey,
    Optional<TlsClient> tls,
    Duration connectTimeout,
    Duration callTimeout) {
  public static RpcOptions of(String address) {
    return new RpcOptions(
        address, "", Optional.empty(), Duration.ofSeconds(10), Duration.ofSeconds(10));
  }

  public RpcOptions withAddress(String other) {
    return new RpcOptions(other, authKey, tls, connectTimeout, callTimeout);
  }

  public RpcOptions withAuthKey(String key) {
    return new RpcOptions(address, key, tls, connectTimeout, callTimeout);
  }

  /** Encrypts the connection, and verifies the agent's certificate. */
  public RpcOptions withTls(ClientTls files) {
    return withTls(new TlsClient(files));
  }

  /** Like {@link #withTls(ClientTls)}, with a TLS client that several connections can share. */
  public RpcOptions withTls(TlsClient client) {
    return new RpcOptions(address, authKey, Optional.of(client), connectTimeout, callTimeout);
  }

  public RpcOptions withTimeouts(Duration connect, Duration call) {
    return new RpcOptions(address, authKey, tls, connect, call);
  }

  @Override
  public String toString() {
    return "RpcOptions[%s, key %s, %s, connect %s, call %s]"
        .formatted(
            address,
            authKey.isEmpty() ? "none" : "hidden",
            tls.map(client -> client.files().toString()).orElse("plain"),
            connectTimeout,
            callTimeout);
  }
}
