package io.kserf.connections.sync;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.kserf.webhook.WebhookSignature;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Accepts the operator's {@link SyncRequest}s. A body is parsed only after its signature has been
 * verified. No clock is involved, because the clocks of nodes may be wrong. Thread-safe.
 */
public final class SyncServer implements AutoCloseable {
  private final HttpServer server;
  private final Path keyFile;
  private final Receiver receiver;
  private String challenge = UUID.randomUUID().toString(); // guarded by this

  /** The state that the operator synchronizes. */
  public interface Receiver {
    /** Applies a request, and returns {@link SyncReport#resets}. */
    Map<String, Integer> sync(SyncRequest request);

    /** See {@link SyncReport#problem}. */
    @Nullable String problem();
  }

  /**
   * @param keyFile contains the signing key, and is read for each request
   * @throws IOException if the address cannot be bound
   */
  public SyncServer(InetSocketAddress address, Path keyFile, Receiver receiver) throws IOException {
    this.keyFile = keyFile;
    this.receiver = receiver;
    server = HttpServer.create(address, 0, SyncRequest.PATH, this::handle);
    server.setExecutor(Thread::startVirtualThread);
    server.start();
  }

  public InetSocketAddress address() {
    return server.getAddress();
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      respond(exchange, exchange.getRequestBody().readNBytes(SyncRequest.MAX_BYTES));
    }
  }

  private void respond(HttpExchange exchange, byte[] body) throws IOException {
    int status = HttpURLConnection.HTTP_OK;
    Map<String, Integer> resets = Map.of();
    byte[] report;
    synchronized (this) {
      if (!challenge.equals(exchange.getRequestHeaders().getFirst("webhook-id"))) {
        status = HttpURLConnection.HTTP_CONFLICT;
      } else if (!isSigned(exchange, body)) {
        status = HttpURLConnection.HTTP_FORBIDDEN;
      } else {
        resets = receiver.sync(SyncRequest.decode(body));
        challenge = UUID.randomUUID().toString();
      }
      report = new SyncReport(challenge, receiver.problem(), resets).encode();
    }
    // Requests are rare, and the operator should not hold a connection to every node.
    exchange.getResponseHeaders().set("Connection", "close");
    exchange.sendResponseHeaders(status, report.length);
    exchange.getResponseBody().write(report);
  }

  private boolean isSigned(HttpExchange exchange, byte[] body) throws IOException {
    var expected = headers(Files.readAllBytes(keyFile), challenge, body).get("webhook-signature");
    var actual = exchange.getRequestHeaders().getFirst("webhook-signature");
    return expected != null
        && actual != null
        && MessageDigest.isEqual(expected.getBytes(UTF_8), actual.getBytes(UTF_8));
  }

  /** Returns the headers of a signed request. The challenge replaces the timestamp, which is 0. */
  public static Map<String, String> headers(byte[] key, String challenge, byte[] body) {
    return WebhookSignature.headers(key, challenge, Instant.EPOCH, body);
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
