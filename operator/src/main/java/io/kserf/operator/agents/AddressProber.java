package io.kserf.operator.agents;

import io.kserf.operator.agents.connection.AgentConnection;
import io.kserf.rpc.RpcClient;
import io.kserf.rpc.RpcException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Function;

/**
 * Has agents probe addresses. Some connections stay open, because a TLS handshake costs an agent
 * far more than its probes. Thread-safe.
 */
public final class AddressProber implements AutoCloseable {
  /** In a larger cluster, each agent is asked rarely. */
  private static final int MAX_IDLE_CONNECTIONS = 64;

  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  private final Deque<Idle> idle = new ArrayDeque<>(); // guarded by this
  private boolean isClosed; // guarded by this

  private record Idle(AgentConnection agent, RpcClient client) {}

  /**
   * Blocks until the agent has answered.
   *
   * @throws RpcException if the agent does not answer in time
   */
  public <T> T probe(AgentConnection agent, Function<RpcClient, T> request) {
    var client = take(agent).orElseGet(() -> agent.newClient(TIMEOUT));
    try {
      var probe = request.apply(client);
      keep(new Idle(agent, client)).ifPresent(RpcClient::close);
      return probe;
    } catch (RpcException e) {
      client.close();
      throw e;
    }
  }

  private synchronized Optional<RpcClient> take(AgentConnection agent) {
    var found = idle.stream().filter(it -> it.agent().equals(agent)).findFirst();
    found.ifPresent(idle::remove);
    return found.map(Idle::client);
  }

  /** Returns the connection for which there is no room. */
  private synchronized Optional<RpcClient> keep(Idle connection) {
    idle.addFirst(connection);
    return isClosed || idle.size() > MAX_IDLE_CONNECTIONS
        ? Optional.of(idle.removeLast().client())
        : Optional.empty();
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    idle.forEach(it -> it.client().close());
    idle.clear();
  }
}
