package io.kserf.examples;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.kserf.node.Serf;
import io.kserf.node.SerfConfig;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A web server that stops without losing requests. It joins the cluster once it is ready to serve,
 * and leaves before it stops. It keeps serving until the leave has propagated and the last requests
 * have finished.
 */
public final class DrainingServer implements AutoCloseable {
  private final HttpServer http;
  private final Serf serf;
  private final Duration grace;
  private final AtomicBoolean closed = new AtomicBoolean();

  private DrainingServer(HttpServer http, Serf serf, Duration grace) {
    this.http = http;
    this.serf = serf;
    this.grace = grace;
  }

  /**
   * Starts serving, and then announces itself to {@link ServiceDiscovery} as an instance of {@code
   * web}.
   *
   * @param grace how long requests that are in flight may take when the server leaves
   */
  public static DrainingServer start(
      SerfConfig config, InetSocketAddress address, HttpHandler handler, Duration grace)
      throws IOException {
    HttpServer http = HttpServer.create(address, 0);
    http.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    http.createContext("/", handler);
    http.start();
    try {
      int port = http.getAddress().getPort();
      return new DrainingServer(
          http, Serf.create(ServiceDiscovery.offer(config, "web", port)), grace);
    } catch (RuntimeException e) {
      http.stop(0);
      throw e;
    }
  }

  public Serf serf() {
    return serf;
  }

  /**
   * Leaves the cluster. Blocks until the leave has propagated, and then until the last request has
   * finished or the grace period has passed.
   */
  @Override
  public void close() {
    if (!closed.compareAndSet(false, true)) {
      return;
    }
    // Closing without a leave would look like a crash, and requests would keep arriving until the
    // cluster detected it.
    try {
      serf.leave();
    } finally {
      http.stop((int) grace.toSeconds());
      serf.close();
    }
  }

  /**
   * Serves the member's name on a free port of the bind address until the process is stopped.
   * Arguments: {@code NAME BIND SEED}.
   */
  public static void main(String[] args) throws IOException {
    SerfConfig config = SerfConfig.lan().name(args[0]).bind(args[1]);
    var address = new InetSocketAddress(args[1].substring(0, args[1].lastIndexOf(':')), 0);
    try (var server =
        start(
            config,
            address,
            request -> {
              byte[] name = args[0].getBytes(UTF_8);
              request.sendResponseHeaders(200, name.length);
              request.getResponseBody().write(name);
              request.close();
            },
            Duration.ofSeconds(30))) {
      Runtime.getRuntime().addShutdownHook(new Thread(server::close, "drain"));
      server.serf().join(List.of(args[2]));
      server.serf().awaitStop();
    }
  }
}
