package io.kserf.daemon.handler;

import io.kserf.daemon.handler.HandlerOutcome.Done;
import io.kserf.daemon.handler.HandlerOutcome.Failed;
import io.kserf.daemon.handler.HandlerOutcome.TimedOut;
import io.kserf.rpc.tls.ClientTls;
import io.kserf.rpc.tls.TlsClient;
import io.kserf.rpc.tls.TlsException;
import io.kserf.swim.SocketError;
import io.kserf.webhook.HttpTarget;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.channels.UnresolvedAddressException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Sends events by POST. Connection errors and the statuses 429 and 5xx are retried with exponential
 * backoff, for up to {@value #MAX_ATTEMPTS} attempts within one overall timeout. Receivers can
 * detect duplicates by the event ID. Redirects are not followed.
 *
 * <p>The JDK's HTTP client is loaded by the first event or by {@link #prepare}. Thread-safe.
 */
final class Webhooks implements AutoCloseable {
  static final int MAX_ATTEMPTS = 4;

  /** The same limit as for a script's output. */
  static final int MAX_ANSWER_BYTES = ProgramRun.KEPT_OUTPUT_BYTES;

  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
  private static final long FIRST_BACKOFF_MILLIS = 250;
  private static final int TOO_MANY_REQUESTS = 429;

  private final Consumer<String> warnings;
  private final Map<ClientTls, HttpClient> clients = new HashMap<>();

  /**
   * @param warnings receives warnings about suspicious certificates
   */
  Webhooks(Consumer<String> warnings) {
    this.warnings = warnings;
  }

  /** An attempt failed for a reason that may be temporary. */
  private static final class RetryableException extends Exception {
    final int httpStatus;
    final Duration retryAfter;

    RetryableException(String reason) {
      this(reason, 0, Duration.ZERO);
    }

    RetryableException(String reason, int httpStatus, Duration retryAfter) {
      super(reason);
      this.httpStatus = httpStatus;
      this.retryAfter = retryAfter;
    }
  }

  /** Loads the HTTP client for a hook without TLS, so that the first event is not delayed. */
  void prepare(Action.Webhook hook) {
    client(hook);
  }

  /**
   * Blocks until the event is delivered or has failed. On success, the outcome contains the
   * response body, truncated to one byte more than {@link #MAX_ANSWER_BYTES}.
   *
   * @param timeout the total time for all attempts; never zero
   * @param mayConnect checked before each attempt; if it returns false, the last failure is the
   *     outcome
   */
  HandlerOutcome deliver(
      Action.Webhook hook, byte[] event, Duration timeout, BooleanSupplier mayConnect)
      throws InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    var failure = new Failed("the pod was replaced or the event expired before it was sent");
    for (int attempt = 1; mayConnect.getAsBoolean(); attempt++) {
      try {
        return attempt(hook, event, deadline);
      } catch (TimeoutException e) {
        return new TimedOut(timeout);
      } catch (TlsException | IOException e) {
        return new Failed(String.valueOf(e.getMessage()));
      } catch (RetryableException e) {
        failure =
            new Failed(
                "%s (gave up after attempt %d)".formatted(e.getMessage(), attempt), e.httpStatus);
        var delay = Duration.ofMillis(Math.max(e.retryAfter.toMillis(), backoffMillis(attempt)));
        if (attempt == MAX_ATTEMPTS || delay.toNanos() >= deadline - System.nanoTime()) {
          break;
        }
        Thread.sleep(delay);
      }
    }
    return failure;
  }

  /**
   * The backoff doubles with each attempt. Up to 50% jitter keeps agents from retrying at the same
   * time.
   */
  private static long backoffMillis(int attempt) {
    long backoff = FIRST_BACKOFF_MILLIS << attempt - 1;
    return backoff + ThreadLocalRandom.current().nextLong(backoff / 2);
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
   * Returns the TLS server name if {@link HttpTarget} resolves the host. For other hosts, the
   * client takes the name from the URL.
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

  /**
   * @throws IOException if the headers file is invalid
   */
  private HandlerOutcome attempt(Action.Webhook hook, byte[] event, long deadline)
      throws IOException, InterruptedException, TimeoutException, RetryableException {
    CompletableFuture<HttpResponse<InputStream>> head;
    try {
      head = client(hook).sendAsync(request(hook, event), BodyHandlers.ofInputStream());
    } catch (UnknownHostException e) {
      throw new RetryableException("no such host");
    }
    try (InputStream body = head.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS).body()) {
      // The stream has no read timeout. Closing it releases the thread that reads.
      var answer = new FutureTask<>(() -> body.readNBytes(MAX_ANSWER_BYTES + 1));
      Thread.startVirtualThread(answer);
      return outcomeOf(
          head.resultNow(), answer.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS));
    } catch (ExecutionException e) {
      return outcomeOf(e.getCause());
    } finally {
      head.cancel(true);
    }
  }

  private static HandlerOutcome outcomeOf(HttpResponse<?> response, byte[] body)
      throws RetryableException {
    int status = response.statusCode();
    if (status == TOO_MANY_REQUESTS || status / 100 == 5) {
      throw new RetryableException("status " + status, status, retryAfter(response));
    }
    return switch (status / 100) {
      case 2 -> new Done(body);
      case 3 -> new Failed("status " + status + ": redirects are not followed", status);
      default -> new Failed("status " + status, status);
    };
  }

  private static Duration retryAfter(HttpResponse<?> response) {
    String seconds = response.headers().firstValue("Retry-After").orElse("");
    // The date form of this header is ignored, because it requires synchronized clocks.
    return seconds.matches("[0-9]{1,9}")
        ? Duration.ofSeconds(Long.parseLong(seconds))
        : Duration.ZERO;
  }

  private static HandlerOutcome outcomeOf(@Nullable Throwable failure) throws RetryableException {
    return switch (failure) {
      case SSLException tls -> new Failed("TLS: " + tls.getMessage());
      case IOException io -> throw new RetryableException(reasonOf(io));
      case null, default -> new Failed(String.valueOf(failure));
    };
  }

  private static String reasonOf(IOException e) {
    return switch (e) {
      case HttpConnectTimeoutException _ ->
          "no connection within " + CONNECT_TIMEOUT.toSeconds() + "s";
      case ConnectException _ when e.getCause() instanceof UnresolvedAddressException ->
          "no such host";
      case IOException _ when SocketError.of(e) == SocketError.REFUSED ->
          "the connection was refused";
      default -> String.valueOf(e.getMessage());
    };
  }

  /** Closes the pooled connections. */
  @Override
  public synchronized void close() {
    clients.values().forEach(HttpClient::shutdownNow);
    clients.clear();
  }
}
