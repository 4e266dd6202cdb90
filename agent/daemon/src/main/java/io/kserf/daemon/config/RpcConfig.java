package io.kserf.daemon.config;

import io.kserf.rpc.tls.ServerTls;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The addresses and access control of the RPC server. Empty values disable a feature.
 *
 * @param address the TCP address
 * @param socket the Unix socket
 * @param token the token that TCP clients must send
 * @param readToken the token for read-only clients
 * @param tls the certificates of the TCP port
 * @param portForwardAddress an additional loopback address for {@code kubectl port-forward}
 */
public record RpcConfig(
    Optional<Endpoint> address,
    Optional<Path> socket,
    String token,
    String readToken,
    Optional<ServerTls> tls,
    Optional<Endpoint> portForwardAddress) {
  /** The address that disables the TCP port. An empty address selects the default, as in Serf. */
  static final String NO_PORT = "none";

  /**
   * @param notes receives warnings for the user
   * @throws ConfigException if settings conflict, or if the port would be unauthenticated in
   *     Kubernetes
   */
  static RpcConfig of(Settings settings, Map<String, String> environment, List<Note> notes) {
    String text = settings.get(Setting.RPC_ADDR);
    Optional<Endpoint> address =
        text.equals(NO_PORT)
            ? Optional.empty()
            : Optional.of(Endpoint.parse(Setting.RPC_ADDR.toString(), text));
    var config =
        new RpcConfig(
            address,
            pathOf(settings, Setting.RPC_SOCKET),
            settings.get(Setting.RPC_AUTH),
            settings.get(Setting.RPC_AUTH_READ),
            tlsOf(settings),
            address
                .filter(_ -> Kubernetes.isPod(environment))
                .flatMap(RpcConfig::portForwardAddress));
    if (config.address.isEmpty() && config.socket.isEmpty()) {
      throw new ConfigException(
          "-rpc-addr=none requires -rpc-socket, or no client could reach the agent");
    }
    if (config.address.isEmpty() && config.tls.isPresent()) {
      notes.add(Note.warning("Warning: '-rpc-tls-cert' has no effect with '-rpc-addr=none'"));
    }
    config.checkTokens();
    config.checkAccess(environment, notes);
    return config;
  }

  /**
   * The kubelet forwards ports to loopback, so an agent bound to another address also listens
   * there.
   */
  private static Optional<Endpoint> portForwardAddress(Endpoint address) {
    return address.port() == 0 || address.isLoopback() || address.isWildcard()
        ? Optional.empty()
        : Optional.of(new Endpoint("127.0.0.1", address.port()));
  }

  private static Optional<ServerTls> tlsOf(Settings settings) {
    Optional<Path> certificate = pathOf(settings, Setting.RPC_TLS_CERT);
    Optional<Path> key = pathOf(settings, Setting.RPC_TLS_KEY);
    Optional<Path> clientCa = pathOf(settings, Setting.RPC_TLS_CLIENT_CA);
    if (certificate.isEmpty() && (key.isPresent() || clientCa.isPresent())) {
      throw new ConfigException(
          "%s requires -rpc-tls-cert, because TLS needs a server certificate"
              .formatted(key.isPresent() ? Setting.RPC_TLS_KEY : Setting.RPC_TLS_CLIENT_CA));
    }
    return certificate.map(file -> new ServerTls(file, key.orElse(file), clientCa));
  }

  private static Optional<Path> pathOf(Settings settings, Setting<String> setting) {
    String text = settings.get(setting);
    try {
      return text.isEmpty() ? Optional.empty() : Optional.of(Path.of(text));
    } catch (InvalidPathException e) {
      throw new ConfigException("%s is not a valid path: %s".formatted(setting, e.getReason()));
    }
  }

  private void checkTokens() {
    if (readToken.isEmpty()) {
      return;
    }
    if (token.isEmpty()) {
      throw new ConfigException(
          "rpc_auth_read needs rpc_auth: without it every client may run all commands");
    }
    if (readToken.equals(token)) {
      throw new ConfigException(
          "rpc_auth_read and rpc_auth are equal: clients that may only read could run all commands");
    }
  }

  private boolean authenticatesClients() {
    return !token.isEmpty() || tls.flatMap(ServerTls::clientCa).isPresent();
  }

  /** Without a token, any process that reaches the port controls the agent and its handlers. */
  private void checkAccess(Map<String, String> environment, List<Note> notes) {
    if (authenticatesClients() || address.map(Endpoint::isLoopback).orElse(true)) {
      return;
    }
    String open = address.get().toString();
    String advice =
        "set rpc_auth in a configuration file, require client certificates with -rpc-tls-client-ca, or set -rpc-addr to a loopback address";
    if (Kubernetes.isPod(environment)) {
      throw new ConfigException(
          "RPC on %s needs a token or client certificates inside Kubernetes: %s"
              .formatted(open, advice));
    }
    notes.add(
        Note.warning(
            "Warning: RPC on %s accepts commands from any client that can reach it: %s"
                .formatted(open, advice)));
  }

  /** Omits the tokens. */
  @Override
  public String toString() {
    return "RpcConfig[%s, %s, %s]".formatted(address, socket, tls);
  }
}
