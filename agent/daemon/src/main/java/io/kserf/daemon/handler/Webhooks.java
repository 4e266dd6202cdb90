package io.kserf.daemon.handler;

import io.kserf.rpc.tls.ClientTls;
import io.kserf.rpc.tls.TlsClient;
import io.kserf.rpc.tls.TlsException;
import io.kserf.webhook.HttpTarget;
import java.io.IOException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.channels.UnresolvedAddressException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * POSTs events. Retries if there is no answer, or a status of 429 or 5xx: at most {@value
 * #MAX_ATTEMPTS} attempts with growing pauses, within one timeout for everything. The receiver may
 * have received an earlier attempt, and can detect this by the event's id. Redirects are not
 * followed.
 *
 * <p>The JDK's client is loaded by the first event, or by {@link #prepare}. Thread-safe.
 */
final class Webhooks implements AutoCloseable {
  static final int MAX_ATTEMPTS = 4;

  /** As much as is kept of a script's output. */
  static final int MAX_ANSWER_BYTES = ProgramRun.KEPT_OUTPUT_BYTES;

  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
  private static final long FIRST_PAUSE_MILLIS = 250;
  private static final int TOO_MANY_REQUESTS = 429;
  private static final int NANOS_PER_MILLI = 1_000_000;

  private final Consumer<String> warnings;
  private final Map<ClientTls, HttpClient> clients = new HashMap<>();

  /**
   * @param warnings receives one line for certificates that look wrong
   */
  Webhooks(Consumer<String> warnings) {
    this.warnings = warnings;
  }

  /** The result of one attempt. */
  private sealed interface Try {
    record Over(HandlerOutcome outcome) implements Try {}

    /**
     * @param pause the pause that the server asked for
     */
    record Again(String why, int httpStatus, Duration pause) implements Try {
      Again(String why) {
        this(why, 0, Duration.ZERO);
      }
    }
  }

  /** Loads the client for a hook without TLS, so that the first event does not wait for that. */
  void prepare(Action.Webhook hook) {
    client(hook);
  }

  /**
   * Blocks until it is delivered, or given up. A success has the start of the response's body: at
   * most one byte more than {@link #MAX_ANSWER_BYTES}.
   *
   * @param timeout for everything; never zero
   * @param mayConnect is asked before each attempt; if it refuses, the last failure is the outcome
   */
  HandlerOutcome deliver(
      Action.Webhook hook, byte[] event, Duration timeout, BooleanSupplier mayConnect)
      throws InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    HttpClient client;
    try {
      client = client(hook);
    } catch (TlsException e) {
      return new HandlerOutcome.Failed(String.valueOf(e.getMessage()));
    }
    var failure = new HandlerOutcome.Failed("the event may no longer be sent");
    for (int attempt = 1; mayConnect.getAsBoolean(); attempt++) {
      long remainingNanos = deadline - System.nanoTime();
      switch (attempt(client, hook, event, remainingNanos)) {
        case Try.Over(HandlerOutcome.TimedOut _) -> {
          return new HandlerOutcome.TimedOut(timeout);
        }
        case Try.Over(HandlerOutcome outcome) -> {
          return outcome;
        }
        case Try.Again(String why, int httpStatus, Duration requestedPause) -> {
          failure =
              new HandlerOutcome.Failed(
                  "%s (timed out after try %d)".formatted(why, attempt), httpStatus);
          long pause = Math.max(requestedPause.toMillis(), pauseMillis(attempt));
          if (attempt == MAX_ATTEMPTS || pause * NANOS_PER_MILLI >= deadline - System.nanoTime()) {
            return failure;
          }
          Thread.sleep(pause);
        }
      }
    }
    return failure;
  }

  /**
   * Doubles with each attempt, plus a random part of up to half, so that agents do not retry at the
   * same time.
   */
  private static long pauseMillis(int attempt) {
    long pause = FIRST_PAUSE_MILLIS << attempt - 1;
    return pause + ThreadLocalRandom.current().nextLong(pause / 2);
  }

  private synchronized HttpClient client(Action.Webhook hook) {
    var tls = new ClientTls(hook.ca(), Optional.empty(), Optional.empty(), tlsServerName(hook));
    HttpClient client = clients.get(tls);
    if (client == null) {
      var builder =
          HttpClient.newBuilder()
              .version(HttpClient.Version.HTTP_1_1)
              .followRedirects(HttpClient.Redirect.NEVER)
              .connectTimeout(CONNECT_TIMEOUT)
              .executor(task -> Thread.ofVirtual().name("kserf-hook").start(task));
      if (!tls.equals(ClientTls.ofRuntime())) {
        builder.sslContext(new TlsClient(tls, warnings).context());
      }
      client = builder.build();
      clients.put(tls, client);
    }
    return client;
  }

  /**
   * The server's name, only for a host that {@link HttpTarget} resolves; the client itself has the
   * others.
   */
  private static String tlsServerName(Action.Webhook hook) {
    String host = HttpTarget.host(hook.uri()).orElse("");
    return hook.uri().getHost() == null && "https".equals(hook.uri().getScheme()) ? host : "";
  }

  private static HttpRequest request(Action.Webhook hook, byte[] event) throws IOException {
    var request =
        HttpTarget.request(hook.uri())
            .POST(HttpRequest.BodyPublishers.ofByteArray(event))
            .header("User-Agent", "kserf");
    HookHeaders.of(hook).forEach(request::setHeader);
    return request.header("Content-Type", CloudEvent.CONTENT_TYPE).build();
  }

  private static Try attempt(
      HttpClient client, Action.Webhook hook, byte[] event, long remainingNanos)
      throws InterruptedException {
    HttpRequest request;
    try {
      request = request(hook, event);
    } catch (UnknownHostException e) {
      return new Try.Again("no such host");
    } catch (IOException e) {
      return new Try.Over(new HandlerOutcome.Failed(String.valueOf(e.getMessage())));
    }
    CompletableFuture<HttpResponse<byte[]>> response =
        client.sendAsync(request, head -> new BoundedBody(MAX_ANSWER_BYTES + 1));
    try {
      return resultOf(response.get(remainingNanos, TimeUnit.NANOSECONDS));
    } catch (TimeoutException e) {
      return new Try.Over(new HandlerOutcome.TimedOut(Duration.ofNanos(remainingNanos)));
    } catch (ExecutionException e) {
      return resultOf(e.getCause());
    } finally {
      response.cancel(true);
    }
  }

  private static Try resultOf(HttpResponse<byte[]> response) {
    int status = response.statusCode();
    String why = "status " + status;
    if (status / 100 == 2) {
      return new Try.Over(new HandlerOutcome.Done(response.body()));
    }
    if (status == TOO_MANY_REQUESTS || status / 100 == 5) {
      return new Try.Again(why, status, retryAfter(response));
    }
    return new Try.Over(
        new HandlerOutcome.Failed(
            status / 100 == 3 ? why + ": redirects are not followed" : why, status));
  }

  private static Duration retryAfter(HttpResponse<?> response) {
    String seconds = response.headers().firstValue("Retry-After").orElse("");
    // A date, the header's other form, would need the server's clock to be ours.
    return seconds.matches("[0-9]{1,9}")
        ? Duration.ofSeconds(Long.parseLong(seconds))
        : Duration.ZERO;
  }

  private static Try resultOf(@Nullable Throwable failure) {
    return switch (failure) {
      case SSLException tls -> new Try.Over(new HandlerOutcome.Failed("TLS: " + tls.getMessage()));
      case HttpConnectTimeoutException _ ->
          new Try.Again("no connection within " + CONNECT_TIMEOUT.toSeconds() + "s");
      case ConnectException refused when refused.getCause() instanceof UnresolvedAddressException ->
          new Try.Again("no such host");
      case ConnectException refused ->
          new Try.Again(
              refused.getMessage() == null ? "the connection was refused" : refused.getMessage());
      case IOException io -> new Try.Again(String.valueOf(io.getMessage()));
      case null, default -> new Try.Over(new HandlerOutcome.Failed(String.valueOf(failure)));
    };
  }

  /** Ends connections that are kept for the next event. */
  @Override
  public synchronized void close() {
    clients.values().forEach(HttpClient::shutdownNow);
    clients.clear();
  }
}
