package io.kserf.operator.healing.kubernetes;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.kserf.api.v1alpha1.HealingWebhook;
import io.kserf.api.v1alpha1.StepState;
import io.kserf.operator.Json;
import io.kserf.operator.ResourceNames;
import io.kserf.operator.WebhookSecret;
import io.kserf.operator.healing.StepOutcome;
import io.kserf.rpc.http.WebhookSignature;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * Sends a signed request when a node is lost, and another one when it is back. A repeated request
 * has the same id, so that the receiver can recognize it.
 */
final class WebhookExecutor implements StepExecutor {
  private final HealingWebhook webhook;
  private final WebhookClient webhookClient;
  private final KubernetesClient client;

  WebhookExecutor(HealingWebhook webhook, WebhookClient webhookClient, KubernetesClient client) {
    this.webhook = webhook;
    this.webhookClient = webhookClient;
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
        WebhookSecret.read(
            webhook.secretRef(), request.policy().getSpec().clusterRef().namespace(), client);
    var problem = urlProblem(webhook).or(secret::problem);
    if (problem.isPresent()) {
      return new StepOutcome.Retry(problem.get());
    }
    if (newState == StepState.DONE && request.isOutdated()) {
      return StepRequest.OUTDATED;
    }
    var key = secret.key().orElseThrow();
    var body = Json.write(event(type, request)).getBytes(StandardCharsets.UTF_8);
    return webhookClient.ask(
        request.key(), secret.authorities(), () -> httpRequest(request.key(), body, key), newState);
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
        "kserf://" + ResourceNames.pathOf(request.policy()),
        "type",
        type,
        "subject",
        request.node(),
        "time",
        request.startTime().toString(),
        "datacontenttype",
        "application/json",
        "data",
        Map.of("node", request.node(), "address", request.address(), "reason", request.reason()));
  }

  private HttpRequest httpRequest(String id, byte[] body, byte[] key) {
    var request =
        HttpRequest.newBuilder(URI.create(webhook.url()))
            .header("Content-Type", "application/cloudevents+json")
            .header("User-Agent", "kserf-operator");
    WebhookSignature.headers(key, id, Instant.now(), body).forEach(request::header);
    return request.POST(HttpRequest.BodyPublishers.ofByteArray(body)).build();
  }
}
