package io.kserf.cli.command;

import io.kserf.daemon.flags.CompletionCandidates;
import io.kserf.daemon.flags.GoFlags;
import io.kserf.rpc.RpcClient;
import io.kserf.rpc.RpcException;
import io.kserf.rpc.RpcOptions;
import io.kserf.rpc.tls.ClientTls;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * The flags that select an agent and configure the connection to it: {@code -rpc-addr}, {@code
 * -rpc-auth} and {@code -rpc-tls-*}.
 */
public final class AgentFlags {
  public static final String HELP =
      """
      -rpc-addr=127.0.0.1:7373  The agent's RPC address, or unix:/path for a Unix socket. Default:
                                SERF_RPC_ADDR from the environment.
      -rpc-auth=""              The agent's RPC key. Default: SERF_RPC_AUTH.
      -rpc-tls-ca=FILE          Enables TLS. The agent's certificate must be signed by a CA in this
                                PEM file. Default: SERF_RPC_TLS_CA.
      -rpc-tls-cert=FILE        The client certificate. Default: SERF_RPC_TLS_CERT.
      -rpc-tls-key=FILE         The client's private key, unless it is in the certificate file.
                                Default: SERF_RPC_TLS_KEY.
      -rpc-tls-server-name=NAME The name to verify in the agent's certificate, if it differs from
                                the host in -rpc-addr. Default: SERF_RPC_TLS_SERVER_NAME.
      """;

  private static final String DEFAULT_ADDRESS = "127.0.0.1:7373";
  private static final Duration DEFAULT_CONNECT_TIMEOUT = Duration.ofSeconds(10);

  /** The environment variable that sets the connect timeout in seconds, for slow connections. */
  public static final String CONNECT_TIMEOUT_VARIABLE = "KSERF_RPC_TIMEOUT";

  /** This is long enough for a key or tag change. {@code serf} has no timeout at all. */
  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(60);

  private String address;
  private String authKey;
  private String tlsCa;
  private String tlsCertificate;
  private String tlsKey;
  private String tlsServerName;
  private final Duration connectTimeout;

  public AgentFlags(Map<String, String> environment) {
    address = environment.getOrDefault("SERF_RPC_ADDR", "");
    if (address.isEmpty()) {
      address = DEFAULT_ADDRESS;
    }
    authKey = environment.getOrDefault("SERF_RPC_AUTH", "");
    tlsCa = environment.getOrDefault("SERF_RPC_TLS_CA", "");
    tlsCertificate = environment.getOrDefault("SERF_RPC_TLS_CERT", "");
    tlsKey = environment.getOrDefault("SERF_RPC_TLS_KEY", "");
    tlsServerName = environment.getOrDefault("SERF_RPC_TLS_SERVER_NAME", "");
    String timeout = environment.getOrDefault(CONNECT_TIMEOUT_VARIABLE, "");
    connectTimeout =
        timeout.isEmpty() ? DEFAULT_CONNECT_TIMEOUT : Duration.ofSeconds(Long.parseLong(timeout));
  }

  public GoFlags flags() {
    return new GoFlags()
        .value("rpc-addr", value -> address = value)
        .value("rpc-auth", value -> authKey = value)
        .value("rpc-tls-ca", CompletionCandidates.FILES, value -> tlsCa = value)
        .value("rpc-tls-cert", CompletionCandidates.FILES, value -> tlsCertificate = value)
        .value("rpc-tls-key", CompletionCandidates.FILES, value -> tlsKey = value)
        .value("rpc-tls-server-name", value -> tlsServerName = value);
  }

  public RpcOptions options(Duration callTimeout) {
    var options =
        RpcOptions.of(address).withAuthKey(authKey).withTimeouts(connectTimeout, callTimeout);
    boolean plain = (tlsCa + tlsCertificate + tlsKey + tlsServerName).isEmpty();
    // A plain connection must not load any TLS classes.
    return plain ? options : options.withTls(tls());
  }

  private ClientTls tls() {
    return new ClientTls(file(tlsCa), file(tlsCertificate), file(tlsKey), tlsServerName);
  }

  private static Optional<Path> file(String name) {
    return name.isEmpty() ? Optional.empty() : Optional.of(Path.of(name));
  }

  public String address() {
    return address;
  }

  /** Connects to the agent, for callers that handle an {@link RpcException} themselves. */
  public RpcClient dial() {
    return dial(connectTimeout);
  }

  private RpcClient dial(Duration callTimeout) {
    return RpcClient.connect(options(callTimeout), Thread.ofPlatform().daemon().factory());
  }

  public RpcClient connect() {
    return connect(CALL_TIMEOUT);
  }

  public RpcClient connect(Duration callTimeout) {
    try {
      return dial(callTimeout);
    } catch (RpcException e) {
      throw CommandException.of("Error connecting to Serf agent", e);
    }
  }
}
