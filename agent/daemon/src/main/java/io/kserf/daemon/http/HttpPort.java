package io.kserf.daemon.http;

import io.kserf.daemon.agent.Agent;
import io.kserf.daemon.agent.AgentException;
import io.kserf.daemon.config.Endpoint;
import io.kserf.daemon.config.Setting;
import io.kserf.daemon.rpc.RpcServer;
import io.quarkus.arc.Arc;
import io.quarkus.runtime.Quarkus;
import io.quarkus.runtime.util.ExceptionUtil;
import java.io.IOException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.slf4j.LoggerFactory;

/**
 * Serves {@code /q/health} and {@code /metrics}. Quarkus starts in the background, so that it does
 * not delay gossip.
 */
public final class HttpPort {
  private final Endpoint endpoint;
  private final FutureTask<Boolean> start = new FutureTask<>(HttpPort::startQuarkus, true);

  private HttpPort(Endpoint endpoint) {
    this.endpoint = endpoint;
  }

  /** Starts opening the port in the background. */
  public static HttpPort open(Endpoint endpoint) {
    System.setProperty(
        "quarkus.http.host", endpoint.host().isEmpty() ? "0.0.0.0" : endpoint.host());
    System.setProperty("quarkus.http.port", String.valueOf(endpoint.port()));
    // Initialize SLF4J now, because it prints warnings if two threads initialize it at the same
    // time.
    LoggerFactory.getILoggerFactory();
    var port = new HttpPort(endpoint);
    Thread.ofPlatform().name("kserf-http-start").start(port.start);
    return port;
  }

  private static void startQuarkus() {
    Quarkus.manualInitialize();
    Quarkus.manualStart();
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
      Throwable root = ExceptionUtil.getRootCause(e);
      IOException cause = root instanceof IOException io ? io : new IOException(root);
      throw AgentException.listener("HTTP", Setting.HTTP_ADDR, endpoint, cause);
    }
    Arc.container().instance(CurrentAgent.class).get().set(agent, rpc);
  }
}
