package io.kserf.operator.healing.steps;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.kserf.api.v1alpha1.healing.HealingWebhook;
import io.kserf.api.v1alpha1.healing.StepPhase;
import io.kserf.healing.actions.steps.HookRequest;
import io.kserf.healing.actions.steps.StepOutcome;
import io.kserf.healing.actions.steps.StepRequest;
import io.kserf.operator.kubernetes.Json;
import io.kserf.operator.kubernetes.WebhookSecret;
import io.kserf.operator.kubernetes.apiserver.UrgentRequests;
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
import java.util.TreeMap;

/**
 * Sends a signed event about a node. A repeated request has the same id, so that the receiver can
 * recognize it.
 */
public final class WebhookExecutor {
  /** The timeout for one response. */
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final HealingWebhook webhook;
  private final HttpClients httpClients;
  private final KubernetesClient client;

  /** This call has sent nothing. An earlier call may have sent the same event. */
  public static final class NotSentException extends StepException {
    private NotSentException(String message) {
      super(message);
    }
  }

  public WebhookExecutor(HealingWebhook webhook, HttpClients httpClients, KubernetesClient client) {
    this.webhook = webhook;
    this.httpClients = httpClients;
    this.client = client;
  }

  /**
   * @param type of the CloudEvent
   * @return {@link StepOutcome.Retry} if the receiver is still working on the event
   * @throws NotSentException if the URL or the Secret is unusable
   * @throws StepException if the request has failed, and may have reached the receiver
   */
  public StepOutcome send(String type, HookRequest request) {
    WebhookSecret secret;
    HttpClient http;
    try {
      secret = check(request);
      http = httpClients.trusting(secret.authorities());
    } catch (StepException e) {
      throw new NotSentException(String.valueOf(e.getMessage()));
    }
    if (!request.mayAct().getAsBoolean()) {
      return StepRequest.OUTDATED;
    }
    var body = Json.write(event(type, request)).getBytes(StandardCharsets.UTF_8);
    return post(http, httpRequest(request.key(), body, secret.key()));
  }

  /** Checks the webhook's URL and returns its Secret. */
  WebhookSecret check(HookRequest request) {
    try {
      // Admission parses URLs as Go does, which accepts more than Java.
      HttpRequest.newBuilder(URI.create(webhook.url()));
    } catch (IllegalArgumentException e) {
      throw new StepException(
          "webhook.url is invalid: write characters such as { and } as %7B and %7D, and a host"
              + " without _");
    }
    return UrgentRequests.send(
        () ->
            WebhookSecret.read(
                webhook.secretRef(), request.namespace(), client, StepException::new));
  }

  /** Sends a request. The response body is not read, because it could be endless. */
  static StepOutcome post(HttpClient http, HttpRequest request) {
    var host = request.uri().getHost();
    try {
      var response = http.send(request, HttpResponse.BodyHandlers.ofInputStream());
      response.body().close();
      int status = response.statusCode();
      if (status == HttpURLConnection.HTTP_ACCEPTED) {
        return new StepOutcome.Retry(host + " answers 202: still in progress");
      }
      if (status / 100 != 2) {
        throw new StepException(host + " answers " + status);
      }
      return StepOutcome.completed(StepPhase.DONE);
    } catch (HttpTimeoutException e) {
      throw new StepException(
          "%s does not answer within %d s"
              .formatted(host, request.timeout().orElse(TIMEOUT).toSeconds()));
    } catch (IOException e) {
      var cause = e.getClass().getSimpleName() + " " + Objects.toString(e.getMessage(), "");
      throw new StepException(host + " cannot be called: " + cause.strip());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StepException("the operator is stopping");
    }
  }

  /** Returns a CloudEvent in the format that agents use. */
  private static Map<String, Object> event(String type, HookRequest request) {
    var data = new TreeMap<>(Map.of("node", request.node(), "reason", request.evidence()));
    Optional.ofNullable(request.variables().get("KSERF_ADDRESS"))
        .ifPresent(it -> data.put("address", it));
    Optional.ofNullable(request.variables().get("KSERF_NOT_AFTER"))
        .ifPresent(it -> data.put("notAfter", it));
    return Map.of(
        "specversion",
        "1.0",
        "id",
        request.key(),
        "source",
        "kserf://" + request.policy(),
        "type",
        type,
        "subject",
        request.node(),
        "time",
        request.startTime().toString(),
        "datacontenttype",
        "application/json",
        "data",
        data);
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
