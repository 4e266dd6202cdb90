package io.kserf.operator.agents;

import io.kserf.operator.agents.connection.AgentConnection;
import io.kserf.operator.agents.connection.RpcCredentials;
import io.kserf.operator.agents.connection.TlsFiles;
import io.kserf.operator.common.agents.AgentEndpoint;
import io.kserf.rpc.RpcException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds out which agents accept new certificates by connecting with them. Agents that refuse are
 * retried until the probe is stopped or receives other certificates. Thread-safe.
 */
final class CertificateTrustProbe implements AutoCloseable {
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(2);

  /**
   * Large enough that an unresponsive agent hardly delays the others, and small enough to bound
   * memory.
   */
  private static final int MAX_CONNECTIONS = 64;

  private final Supplier<List<AgentConnection>> connections;
  private final Runnable changed;
  private final TlsFiles files = new TlsFiles();

  // All guarded by this.
  private @Nullable RpcCredentials credentials;
  private final Set<AgentEndpoint> accepted = new HashSet<>();
  private @Nullable Thread thread;

  /**
   * @param connections the current connections
   * @param changed called when an agent has accepted the certificates: must not block
   */
  CertificateTrustProbe(Supplier<List<AgentConnection>> connections, Runnable changed) {
    this.connections = connections;
    this.changed = changed;
  }

  /** Names of the agents that have not accepted these credentials yet. */
  synchronized List<String> agentsNotAccepting(
      RpcCredentials wanted, Collection<AgentConnection> agents) {
    if (!wanted.equals(credentials)) {
      stop();
      credentials = wanted;
      thread = RepeatedWork.thread("tls-trial", () -> probeAll(wanted));
      thread.start();
    }
    return agents.stream()
        .map(AgentConnection::agent)
        .filter(AgentEndpoint::tls)
        .filter(agent -> !accepted.contains(agent))
        .map(AgentEndpoint::name)
        .sorted()
        .toList();
  }

  synchronized void stop() {
    if (thread != null) {
      thread.interrupt();
    }
    thread = null;
    credentials = null;
    accepted.clear();
  }

  private void probeAll(RpcCredentials wanted) throws InterruptedException {
    try (var each = Executors.newFixedThreadPool(MAX_CONNECTIONS, Thread.ofVirtual().factory())) {
      for (var connection : connections.get()) {
        if (connection.agent().tls() && !hasAccepted(connection.agent())) {
          var _ = each.submit(() -> probe(connection, wanted));
        }
      }
    }
    Thread.sleep(RETRY_INTERVAL);
  }

  private synchronized boolean hasAccepted(AgentEndpoint agent) {
    return accepted.contains(agent);
  }

  private void probe(AgentConnection connection, RpcCredentials wanted) {
    try (var client = connection.newClient(files.clientFor(wanted))) {
      client.stats();
    } catch (RpcException e) {
      return; // The agent does not accept the certificates yet.
    }
    synchronized (this) {
      if (!wanted.equals(credentials) || !accepted.add(connection.agent())) {
        return;
      }
    }
    changed.run();
  }

  @Override
  public void close() {
    stop();
    files.close();
  }
}
