package io.kserf.operator.healing.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.api.v1alpha1.StepState;
import io.kserf.operator.certificates.OperatorTestAuthority;
import io.kserf.operator.healing.StepOutcome;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class WebhookClientTest {
  private static final StepOutcome DONE = StepOutcome.completed(StepState.DONE);

  private Instant now = Instant.parse("2026-01-01T12:00:00Z");
  private final InstantSource time = () -> now;
  private final Clock clock = time.withZone(ZoneOffset.UTC);

  /** What a Secret has under {@code ca.crt}. */
  private Optional<byte[]> authorities = Optional.empty();

  private StepOutcome ask(WebhookClient webhookClient, WebhookReceiver receiver) {
    return ask(webhookClient, receiver.url());
  }

  private StepOutcome ask(WebhookClient webhookClient, String url) {
    return webhookClient.ask(
        "key", authorities, () -> HttpRequest.newBuilder(URI.create(url)).build(), StepState.DONE);
  }

  private StepOutcome answer(WebhookClient webhookClient, WebhookReceiver receiver) {
    return answer(webhookClient, receiver.url());
  }

  private StepOutcome answer(WebhookClient webhookClient, String url) {
    return await()
        .until(
            () -> ask(webhookClient, url), outcome -> !(outcome instanceof StepOutcome.Postponed));
  }

  @Test
  void aFailedRequestIsRepeatedWithGrowingPauses() {
    var webhookClient = new WebhookClient(Duration.ofSeconds(10), clock);
    try (var receiver = new WebhookReceiver(500, 302, 202)) {
      assertThat(answer(webhookClient, receiver))
          .isEqualTo(new StepOutcome.Retry("127.0.0.1 answers 500"));
      assertThat(ask(webhookClient, receiver))
          .isEqualTo(new StepOutcome.Retry("127.0.0.1 answers 500"));
      assertThat(receiver.requests()).hasSize(1);

      now = now.plusSeconds(1);
      assertThat(ask(webhookClient, receiver)).isInstanceOf(StepOutcome.Postponed.class);
      assertThat(answer(webhookClient, receiver))
          .isEqualTo(new StepOutcome.Retry("127.0.0.1 answers 302"));

      now = now.plusSeconds(1);
      assertThat(ask(webhookClient, receiver))
          .as("two seconds this time")
          .isInstanceOf(StepOutcome.Retry.class);
      now = now.plusSeconds(1);
      assertThat(ask(webhookClient, receiver)).isInstanceOf(StepOutcome.Postponed.class);
      assertThat(answer(webhookClient, receiver))
          .isEqualTo(new StepOutcome.Retry("127.0.0.1 answers 202: still in progress"));

      now = now.plusSeconds(4);
      assertThat(ask(webhookClient, receiver)).isInstanceOf(StepOutcome.Postponed.class);
      assertThat(answer(webhookClient, receiver)).isEqualTo(DONE);
      assertThat(receiver.requests()).hasSize(4);
    }
  }

  @Test
  void aHangingReceiverBlocksNoCallerAndTimesOut() {
    var webhookClient = new WebhookClient(Duration.ofMillis(200), clock);
    try (var receiver = new WebhookReceiver(WebhookReceiver.SILENCE)) {
      assertThat(ask(webhookClient, receiver)).isInstanceOf(StepOutcome.Postponed.class);
      assertThat(answer(webhookClient, receiver))
          .isEqualTo(new StepOutcome.Retry("127.0.0.1 does not answer within 0 s"));
    }
  }

  @Test
  void aClosedPortIsReported() {
    var webhookClient = new WebhookClient(Duration.ofSeconds(10), clock);

    assertThat(answer(webhookClient, "http://127.0.0.1:1"))
        .isInstanceOfSatisfying(
            StepOutcome.Retry.class,
            retry ->
                assertThat(retry.why()).startsWith("127.0.0.1 cannot be called: ConnectException"));
  }

  @Test
  void aServerIsTrustedIfTheSecretsAuthoritySignedItsCertificate() {
    var authority = new OperatorTestAuthority();
    authorities = Optional.of(authority.certificate().getBytes(StandardCharsets.US_ASCII));
    var webhookClient = new WebhookClient(Duration.ofSeconds(10), clock);
    try (var receiver = new WebhookReceiver(authority.server("localhost"), 500)) {
      assertThat(answer(webhookClient, receiver))
          .isEqualTo(new StepOutcome.Retry("localhost answers 500"));

      now = now.plusSeconds(1);
      assertThat(ask(webhookClient, receiver)).isInstanceOf(StepOutcome.Postponed.class);
      assertThat(answer(webhookClient, receiver)).isEqualTo(DONE);
    }
  }

  @Test
  void anUntrustedReceiverGetsNoRequest() {
    var webhookClient = new WebhookClient(Duration.ofSeconds(10), clock);
    try (var receiver = new WebhookReceiver(new OperatorTestAuthority().server("localhost"))) {
      var stranger = new OperatorTestAuthority().certificate().getBytes(StandardCharsets.US_ASCII);
      for (var trusted : List.of(Optional.<byte[]>empty(), Optional.of(stranger))) {
        authorities = trusted;

        assertThat(answer(webhookClient, receiver))
            .isInstanceOfSatisfying(
                StepOutcome.Retry.class,
                retry -> assertThat(retry.why()).startsWith("localhost cannot be called: "));
        now = now.plusSeconds(60);
      }
      assertThat(receiver.requests()).isEmpty();
    }
  }

  @Test
  void aHangingReceiverTimesOutOverTlsToo() {
    var authority = new OperatorTestAuthority();
    authorities = Optional.of(authority.certificate().getBytes(StandardCharsets.US_ASCII));
    var webhookClient = new WebhookClient(Duration.ofSeconds(2), clock);
    try (var receiver =
        new WebhookReceiver(authority.server("localhost"), WebhookReceiver.SILENCE)) {
      assertThat(answer(webhookClient, receiver))
          .isEqualTo(new StepOutcome.Retry("localhost does not answer within 2 s"));
    }
  }
}
