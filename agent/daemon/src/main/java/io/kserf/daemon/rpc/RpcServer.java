package io.kserf.daemon.rpc;

import io.kserf.daemon.agent.Agent;
import io.kserf.daemon.agent.AgentException;
import io.kserf.daemon.config.Endpoint;
import io.kserf.daemon.config.RpcConfig;
import io.kserf.daemon.log.LogWriter;
import io.kserf.swim.Log.Level;
import io.kserf.swim.SocketError;
import io.kserf.swim.Telemetry;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Serves RPC on a TCP port, a Unix socket, or both. */
public final class RpcServer implements AutoCloseable {
  private static final Duration ACCEPT_RETRY_DELAY = Duration.ofSeconds(1);

  private final List<Listener> listeners = new ArrayList<>();
  private final ConnectionRegistry connections;
  private final RpcConfig config;
  private final Agent agent;
  private final LogWriter log;
  private final Telemetry telemetry;
  private final Runnable onLeft;
  private final RpcTimeouts timeouts;
  private final MembersBody membersBody = new MembersBody();
  private final PortProber portProber = new PortProber(System::nanoTime);
  private final RecentEvents recentEvents = new RecentEvents();

  private Optional<TlsAcceptor> tls = Optional.empty();

  private RpcServer(
      RpcConfig config,
      Agent agent,
      LogWriter log,
      Telemetry telemetry,
      Runnable onLeft,
      RpcTimeouts timeouts) {
    this.connections = new ConnectionRegistry(timeouts, log);
    this.config = config;
    this.agent = agent;
    this.log = log;
    this.telemetry = telemetry;
    this.onLeft = onLeft;
    this.timeouts = timeouts;
  }

  /**
   * Binds the listeners and starts serving.
   *
   * @param onLeft called after the agent has responded to a client's {@code leave}
   * @throws AgentException with a message for the user if a listener cannot be opened
   */
  public static RpcServer start(
      RpcConfig config, Agent agent, LogWriter log, Telemetry telemetry, Runnable onLeft) {
    return start(config, agent, log, telemetry, onLeft, RpcTimeouts.DEFAULT);
  }

  static RpcServer start(
      RpcConfig config,
      Agent agent,
      LogWriter log,
      Telemetry telemetry,
      Runnable onLeft,
      RpcTimeouts timeouts) {
    var server = new RpcServer(config, agent, log, telemetry, onLeft, timeouts);
    try {
      server.open();
    } catch (RuntimeException | Error e) {
      server.close();
      throw e;
    }
    for (Listener listener : server.listeners) {
      Thread.ofVirtual().name("kserf-rpc-accept").start(() -> server.accept(listener));
    }
    Thread.ofVirtual().name("kserf-rpc-timeouts").start(server::checkTimeouts);
    return server;
  }

  private void open() {
    tls =
        config
            .tls()
            .filter(_ -> config.address().isPresent())
            .map(files -> TlsAcceptor.open(files, log));
    config.address().ifPresent(port -> listeners.add(Listener.tcp(port, tls)));
    config.socket().ifPresent(path -> listeners.add(Listener.unix(path)));
    config.portForwardAddress().ifPresent(this::openForwarded);
  }

  /**
   * A failure is only logged, because the operator and other clients connect to the agent's main
   * address.
   */
  private void openForwarded(Endpoint port) {
    try {
      listeners.add(Listener.tcp(port, tls));
    } catch (AgentException e) {
      log.log(Level.WARN, () -> "agent.ipc: kubectl port-forward will not work: " + e.getMessage());
    }
  }

  /** Returns the main TCP address, which must be configured. */
  InetSocketAddress address() {
    return (InetSocketAddress) listeners.getFirst().socket().socket().getLocalSocketAddress();
  }

  public int connectionCount() {
    return connections.size();
  }

  /** Whether all listeners accept clients. */
  public boolean isListening() {
    return listeners.stream().allMatch(Listener::isOpen);
  }

  /**
   * Accepts clients until the listener is closed. A failure costs at most one client, and a series
   * of failures is logged once.
   */
  private void accept(Listener listener) {
    boolean isFailing = false;
    while (listener.isOpen()) {
      ClientChannel channel = null;
      try {
        channel = listener.accept();
        startSession(channel, listener.requiresToken());
        isFailing = false;
      } catch (IOException | RuntimeException | Error e) {
        if (listener.isOpen() && !isFailing) {
          log.log(Level.ERR, () -> "agent.ipc: Failed to accept client: " + describeFailure(e));
        }
        isFailing = true;
        if (channel != null) {
          channel.close();
        }
        sleep(ACCEPT_RETRY_DELAY);
      }
    }
  }

  /**
   * Describes a failure for the log and for the client. If the process has reached a limit, the
   * text names that limit.
   */
  static String describeFailure(Throwable failure) {
    Throwable cause = rootCause(failure);
    if (!isResourceExhaustion(cause)) {
      return failure.toString();
    }
    return cause instanceof OutOfMemoryError
        ? "out of threads or memory (check the agent's limits: ulimit -u, pids.max, memory): "
            + cause.getMessage()
        : "too many open files (raise the agent's limit on file descriptors: ulimit -n)";
  }

  /** Whether the process has run out of threads, memory or file descriptors. */
  static boolean isResourceExhaustion(Throwable failure) {
    Throwable cause = rootCause(failure);
    return cause instanceof OutOfMemoryError
        || SocketError.of(cause) == SocketError.TOO_MANY_OPEN_FILES;
  }

  private static Throwable rootCause(Throwable failure) {
    return failure.getCause() == null ? failure : rootCause(failure.getCause());
  }

  private static void sleep(Duration duration) {
    try {
      Thread.sleep(duration);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void startSession(ClientChannel channel, boolean requiresToken) {
    telemetry.count("agent.ipc.accept", 1);
    var authenticator = new RpcAuthenticator(config.token(), config.readToken(), requiresToken);
    var writeQueue = new WriteQueue();
    var session =
        new RpcSession(
            agent,
            log,
            authenticator,
            writeQueue,
            channel,
            onLeft,
            membersBody,
            portProber,
            recentEvents);
    var connection =
        new ServerConnection(channel, authenticator, session, writeQueue, log, telemetry);
    if (connections.add(connection)) {
      Thread.ofVirtual().name("kserf-rpc-" + channel.client()).start(() -> serve(connection));
    } else {
      channel.close();
    }
  }

  private void serve(ServerConnection connection) {
    try {
      connection.serve();
    } finally {
      connections.remove(connection);
    }
  }

  /** Reads the TLS files again. New connections use the new certificates. */
  public void reload() {
    tls.ifPresent(TlsAcceptor::reload);
  }

  private void checkTimeouts() {
    while (isListening()) {
      connections.checkTimeouts();
      sleep(timeouts.checkInterval());
    }
  }

  @Override
  public void close() {
    listeners.forEach(Listener::close);
    connections.close();
  }

  /**
   * The timeouts for unresponsive clients.
   *
   * @param handshake how long a new client may take to authenticate
   * @param write how long a client may take to read a pending message
   * @param checkInterval how often the timeouts are checked
   */
  record RpcTimeouts(Duration handshake, Duration write, Duration checkInterval) {
    static final RpcTimeouts DEFAULT =
        new RpcTimeouts(Duration.ofSeconds(10), Duration.ofSeconds(60), Duration.ofSeconds(5));
  }
}
