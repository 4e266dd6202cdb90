package io.kserf.operator.healing.steps;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.kserf.api.v1alpha1.healing.HealingWebhook;
import io.kserf.api.v1alpha1.healing.StepState;
import io.kserf.operator.apiserver.UrgentRequests;
import io.kserf.operator.kubernetes.Json;
import io.kserf.operator.kubernetes.WebhookSecret;
import io.kserf.webhook.WebhookSignature;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Sends a signed request when a node is lost, and another one when it is back. A repeated request
 * has the same id, so that the receiver can recognize it.
 */
final class WebhookExecutor implements StepExecutor {
  /** For one response. */
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final HealingWebhook webhook;
  private final HttpClients httpClients;
  private final KubernetesClient client;

  WebhookExecutor(HealingWebhook webhook, HttpClients httpClients, KubernetesClient client) {
    this.webhook = webhook;
    this.httpClients = httpClients;
    this.client = client;
  }

  @Override
  public StepOutcome execute(StepRequest request) {
    return send("io.kserf.node.lost", request, StepState.DONE);
  }

  @Override
  public StepOutcome undo(StepRequest request) {
    return send("io.kserf.node.back", request, StepState.REVERTED);
  }

  private StepOutcome send(String type, StepRequest request, StepState newState) {
    var secret =
        UrgentRequests.send(
            () -> WebhookSecret.read(webhook.secretRef(), request.namespace(), client));
    var problem = urlProblem(webhook).or(secret::problem);
    if (problem.isPresent()) {
      return new StepOutcome.Retry(problem.get());
    }
    if (newState == StepState.DONE && request.isOutdated()) {
      return StepRequest.OUTDATED;
    }
    var key = secret.key().orElseThrow();
    var body = Json.write(event(type, request)).getBytes(StandardCharsets.UTF_8);
    HttpClient http;
    try {
      http = httpClients.trusting(secret.authorities());
    } catch (IllegalArgumentException e) {
      return new StepOutcome.Retry(String.valueOf(e.getMessage()));
    }
    return post(http, httpRequest(request.key(), body, key))
        .<StepOutcome>map(StepOutcome.Retry::new)
        .orElseGet(() -> StepOutcome.completed(newState));
  }

  /**
   * Returns why the request did not succeed. The body of the response is not read: it could be
   * endless.
   */
  static Optional<String> post(HttpClient http, HttpRequest request) {
    var host = request.uri().getHost();
    try {
      var response = http.send(request, HttpResponse.BodyHandlers.ofInputStream());
      response.body().close();
      int status = response.statusCode();
      if (status == HttpURLConnection.HTTP_ACCEPTED) {
        return Optional.of(host + " answers 202: still in progress");
      }
      return status / 100 == 2 ? Optional.empty() : Optional.of(host + " answers " + status);
    } catch (HttpTimeoutException e) {
      return Optional.of(
          "%s does not answer within %d s"
              .formatted(host, request.timeout().orElse(TIMEOUT).toSeconds()));
    } catch (IOException e) {
      return Optional.of(
          "%s cannot be called: %s %s"
              .formatted(
                  host,
                  e.getClass().getSimpleName(),
                  Objects.requireNonNullElse(e.getMessage(), ""))
              .stripTrailing());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.of("the operator is stopping");
    }
  }

  /**
   * Why the webhook's URL cannot be used; empty if it can. Admission parses URLs as Go does, which
   * accepts more than Java.
   */
  static Optional<String> urlProblem(HealingWebhook webhook) {
    try {
      HttpRequest.newBuilder(URI.create(webhook.url()));
      return Optional.empty();
    } catch (IllegalArgumentException e) {
      return Optional.of(
          "webhook.url is invalid: write characters such as { and } as %7B and %7D, and a host"
              + " without _");
    }
  }

  /** A CloudEvent, as agents send them. */
  private static Map<String, Object> event(String type, StepRequest request) {
    return Map.of(
        "specversion",
        "1.0",
        "id",
        request.key(),
        "source",
        "kserf://" + request.healing().getSpec().policy().name(),
        "type",
        type,
        "subject",
        request.node(),
        "time",
        request.startTime().toString(),
        "datacontenttype",
        "application/json",
        "data",
        Map.of(
            "node",
            request.node(),
            "address",
            request.healing().getSpec().address(),
            "reason",
            request.healing().getSpec().evidence()));
  }

  private HttpRequest httpRequest(String id, byte[] body, byte[] key) {
    var request =
        HttpRequest.newBuilder(URI.create(webhook.url()))
            .timeout(TIMEOUT)
            .header("Content-Type", "application/cloudevents+json")
            .header("User-Agent", "kserf-operator");
    WebhookSignature.headers(key, id, Instant.now(), body).forEach(request::header);
    return request.POST(HttpRequest.BodyPublishers.ofByteArray(body)).build();
  }
}
