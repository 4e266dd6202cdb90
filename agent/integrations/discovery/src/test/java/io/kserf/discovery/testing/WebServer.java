package io.kserf.discovery.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.kserf.node.Serf;
import io.netty.channel.nio.NioEventLoopGroup;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;

/** Responds to every request with its name. Its member offers it as the service {@code web}. */
public final class WebServer implements AutoCloseable {
  private final String name;
  private final HttpServer http;
  private final Serf serf;

  /** The member's own event loop, so that it can be blocked. */
  private final NioEventLoopGroup loop = new NioEventLoopGroup(1);

  private volatile CountDownLatch frozen = new CountDownLatch(0);

  /** Binds both the web server and its member to {@code ip}. */
  WebServer(String name, String ip) {
    this.name = name;
    try {
      http = HttpServer.create(new InetSocketAddress(ip, 0), 0);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    http.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    http.createContext("/", this::answer);
    http.start();
    serf =
        Serf.create(
            RunTiming.member()
                .name(name)
                .bind(ip + ":0")
                .eventLoopGroup(loop)
                .tag("service", "web")
                .tag("port", String.valueOf(http.getAddress().getPort())));
  }

  private void answer(HttpExchange request) throws IOException {
    awaitThaw();
    try (request) {
      byte[] answer = name.getBytes(UTF_8);
      request.sendResponseHeaders(200, answer.length);
      request.getResponseBody().write(answer);
    }
  }

  private void awaitThaw() {
    try {
      frozen.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  Serf serf() {
    return serf;
  }

  public void undergo(ServerFault fault) {
    switch (fault) {
      case KILLED -> kill();
      case FROZEN -> {
        frozen = new CountDownLatch(1);
        loop.execute(this::awaitThaw);
      }
      case LEFT -> {
        serf.leave();
        http.stop(1);
        serf.close();
      }
      case DRAINED -> serf.leave();
    }
  }

  private void kill() {
    http.stop(0);
    serf.close();
  }

  @Override
  public void close() {
    frozen.countDown();
    kill();
    loop.shutdownGracefully();
  }
}
