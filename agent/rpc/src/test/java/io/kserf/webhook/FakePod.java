package io.kserf.webhook;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.regex.Pattern;

/** A pod's HTTP server on loopback. It records requests, and responds as the test specifies. */
public final class FakePod implements AutoCloseable {
  private static final Pattern PAYLOAD = Pattern.compile("\"payload\":\"([^\"]*)\"");

  private final HttpServer server;
  private final List<Request> requests = new CopyOnWriteArrayList<>();
  private volatile CountDownLatch released = new CountDownLatch(0);
  private volatile int status = 200;
  private volatile String answer = "";

  /** A request that has arrived. */
  public record Request(String path, Headers headers, String body) {}

  /** Starts the server on a free port. */
  public FakePod() {
    this(0);
  }

  public FakePod(int port) {
    try {
      server = HttpServer.create(new InetSocketAddress("127.0.0.1", port), 0);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    server.setExecutor(Thread::startVirtualThread);
    server.createContext("/", this::respond);
    server.start();
  }

  private void respond(HttpExchange exchange) throws IOException {
    try (exchange) {
      var body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
      requests.add(
          new Request(exchange.getRequestURI().toString(), exchange.getRequestHeaders(), body));
      released.await();
      byte[] bytes = answer.getBytes(StandardCharsets.UTF_8);
      exchange.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
      exchange.getResponseBody().write(bytes);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  public int port() {
    return server.getAddress().getPort();
  }

  public FakePod responds(int code, String body) {
    status = code;
    answer = body;
    return this;
  }

  /** Responds to nothing until {@link #wakes}. */
  public FakePod hangs() {
    released = new CountDownLatch(1);
    return this;
  }

  public void wakes() {
    released.countDown();
  }

  public List<Request> requests() {
    return List.copyOf(requests);
  }

  /** The payloads of the events and queries that have arrived, in their order. */
  public List<String> payloads() {
    return requests.stream()
        .flatMap(request -> PAYLOAD.matcher(request.body).results())
        .map(match -> match.group(1))
        .toList();
  }

  @Override
  public void close() {
    wakes();
    server.stop(0);
  }
}
