package io.kserf.daemon.http;

import io.kserf.daemon.agent.Agent;
import io.kserf.daemon.agent.AgentException;
import io.kserf.daemon.config.Endpoint;
import io.kserf.daemon.config.Setting;
import io.kserf.daemon.rpc.RpcServer;
import io.kserf.swim.Log;
import io.kserf.swim.runtime.RateLimitedLog;
import io.kserf.swim.wire.PortProtocol;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.quarkus.arc.Arc;
import io.quarkus.runtime.Quarkus;
import io.quarkus.runtime.util.ExceptionUtil;
import io.quarkus.vertx.core.runtime.VertxCoreRecorder;
import io.quarkus.vertx.http.runtime.VertxHttpRecorder;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.impl.ConnectionBase;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.slf4j.LoggerFactory;

/**
 * Serves {@code /q/health} and {@code /metrics}. Quarkus starts in the background, so that it does
 * not delay gossip.
 *
 * <p>This class opens the port for Quarkus's routes, because Quarkus's own server does not report
 * clients that use another protocol.
 */
public final class HttpPort {
  private static final int MAX_CONNECTIONS = 64;
  private static final int IDLE_SECONDS = 30;

  private final Endpoint endpoint;
  private final FutureTask<HttpServer> start = new FutureTask<>(this::listen);

  // Only the event loop uses these fields.
  private final RateLimitedLog log;
  private int connections;

  private HttpPort(Endpoint endpoint, Log log) {
    this.endpoint = endpoint;
    this.log = new RateLimitedLog(log, Log.Level.WARN, System::nanoTime);
  }

  /** Starts opening the port in the background. */
  public static HttpPort open(Endpoint endpoint, Log log) {
    // Initialize SLF4J now, because it prints warnings if two threads initialize it at the same
    // time.
    LoggerFactory.getILoggerFactory();
    var port = new HttpPort(endpoint, log);
    Thread.ofPlatform().name("kserf-http-start").start(port.start);
    return port;
  }

  private HttpServer listen() {
    Quarkus.manualInitialize();
    Quarkus.manualStart();
    return VertxCoreRecorder.getVertx()
        .get()
        .createHttpServer(
            new HttpServerOptions().setHttp2ClearTextEnabled(false).setIdleTimeout(IDLE_SECONDS))
        .connectionHandler(this::accept)
        .requestHandler(VertxHttpRecorder.getRootHandler())
        .listen(endpoint.port(), endpoint.host().isEmpty() ? "0.0.0.0" : endpoint.host())
        .toCompletionStage()
        .toCompletableFuture()
        .join();
  }

  private void accept(HttpConnection connection) {
    connection.closeHandler(_ -> connections--);
    if (++connections > MAX_CONNECTIONS) {
      connection.close();
    } else {
      ((ConnectionBase) connection).channel().pipeline().addFirst(new ProtocolCheck(connection));
    }
  }

  /** Closes a connection whose first byte belongs to the protocol of another port. */
  private final class ProtocolCheck extends ByteToMessageDecoder {
    private final HttpConnection connection;

    ProtocolCheck(HttpConnection connection) {
      this.connection = connection;
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
      String hint = PortProtocol.HTTP.hintFor(in.getUnsignedByte(in.readerIndex()));
      if (hint.isEmpty()) {
        context.pipeline().remove(this);
      } else {
        log.log(() -> "agent.http: invalid request from=" + connection.remoteAddress() + hint);
        in.clear();
        connection.close();
      }
    }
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
