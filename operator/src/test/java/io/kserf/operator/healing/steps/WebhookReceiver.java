package io.kserf.operator.healing.steps;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import javax.net.ssl.SSLContext;

/** A server on loopback that gets webhooks, and answers as a test wants. */
public final class WebhookReceiver implements AutoCloseable {
  /** Instead of a status: no answer at all, until the end. */
  public static final int SILENCE = 0;

  private final HttpServer server;
  private final List<Request> requests = new CopyOnWriteArrayList<>();
  private final Queue<Integer> answers = new ArrayDeque<>(); // guarded by this
  private final CountDownLatch end = new CountDownLatch(1);

  /** A received request. */
  public record Request(String id, String timestamp, String signature, String body) {}

  /**
   * @param first statuses of its first answers; 200 after these
   */
  public WebhookReceiver(Integer... first) {
    this(create(Optional.empty()), first);
  }

  /**
   * A receiver that uses TLS.
   *
   * @param tls with a certificate for {@code localhost}
   */
  public WebhookReceiver(SSLContext tls, Integer... first) {
    this(create(Optional.of(tls)), first);
  }

  private WebhookReceiver(HttpServer server, Integer... first) {
    this.server = server;
    answers.addAll(List.of(first));
    server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    server.createContext("/", this::answer);
    server.start();
  }

  private static HttpServer create(Optional<SSLContext> tls) {
    var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    try {
      if (tls.isEmpty()) {
        return HttpServer.create(address, 0);
      }
      var server = HttpsServer.create(address, 0);
      server.setHttpsConfigurator(new HttpsConfigurator(tls.get()));
      return server;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public String url() {
    return "%s:%d/hook"
        .formatted(
            server instanceof HttpsServer ? "https://localhost" : "http://127.0.0.1",
            server.getAddress().getPort());
  }

  public List<Request> requests() {
    return List.copyOf(requests);
  }

  private void answer(HttpExchange exchange) throws IOException {
    var headers = exchange.getRequestHeaders();
    requests.add(
        new Request(
            headers.getFirst("webhook-id"),
            headers.getFirst("webhook-timestamp"),
            headers.getFirst("webhook-signature"),
            new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8)));
    int status = next();
    if (status == SILENCE) {
      try {
        end.await();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
    exchange.sendResponseHeaders(status == SILENCE ? 500 : status, -1);
    exchange.close();
  }

  private synchronized int next() {
    return answers.isEmpty() ? 200 : answers.remove();
  }

  @Override
  public void close() {
    end.countDown();
    server.stop(0);
  }
}
