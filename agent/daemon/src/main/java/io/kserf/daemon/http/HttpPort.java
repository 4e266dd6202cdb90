package io.kserf.daemon.http;

import io.kserf.daemon.agent.Agent;
import io.kserf.daemon.agent.AgentException;
import io.kserf.daemon.config.Endpoint;
import io.kserf.daemon.config.Setting;
import io.kserf.daemon.rpc.RpcServer;
import io.quarkus.arc.Arc;
import io.quarkus.runtime.Quarkus;
import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.slf4j.LoggerFactory;

/**
 * {@code /q/health} and {@code /metrics} on a port of their own. Quarkus starts in the background,
 * so that it does not delay the agent's gossip.
 */
public final class HttpPort {
  private final Endpoint endpoint;
  private final FutureTask<Void> start;

  private HttpPort(Endpoint endpoint, FutureTask<Void> start) {
    this.endpoint = endpoint;
    this.start = start;
  }

  /** Begins to open the port. */
  public static HttpPort open(Endpoint endpoint) {
    System.setProperty(
        "quarkus.http.host", endpoint.host().isEmpty() ? "0.0.0.0" : endpoint.host());
    System.setProperty("quarkus.http.port", String.valueOf(endpoint.port()));
    Callable<Void> quarkus =
        () -> {
          Quarkus.manualInitialize();
          Quarkus.manualStart();
          return null;
        };
    var start = new FutureTask<>(quarkus);
    // If two threads are the first to use SLF4J, it writes warnings to standard error.
    LoggerFactory.getILoggerFactory();
    Thread.ofPlatform().name("kserf-http-start").start(start);
    return new HttpPort(endpoint, start);
  }

  /**
   * Waits until the port is open, and sets the agent that it reports on.
   *
   * @throws AgentException if the port cannot be opened
   */
  public void reportOn(Agent agent, RpcServer rpc) throws InterruptedException {
    try {
      start.get();
    } catch (ExecutionException e) {
      Throwable root = rootOf(e);
      throw AgentException.listener(
          "HTTP",
          Setting.HTTP_ADDR,
          endpoint,
          root instanceof IOException io ? io : new IOException(root));
    }
    Arc.container().instance(CurrentAgent.class).get().set(agent, rpc);
  }

  private static Throwable rootOf(Throwable e) {
    Throwable root = e;
    while (root.getCause() != null) {
      root = root.getCause();
    }
    return root;
  }
}
