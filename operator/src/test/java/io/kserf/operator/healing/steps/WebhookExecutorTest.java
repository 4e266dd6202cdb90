package io.kserf.operator.healing.steps;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.binaries.Patience;
import io.kserf.healing.actions.steps.StepOutcome;
import io.kserf.operator.cluster.certificates.OperatorTestAuthority;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class WebhookExecutorTest {
  private static final Optional<byte[]> PUBLIC_AUTHORITIES = Optional.empty();
  private static final Duration LONG_ENOUGH = Patience.DEADLINE;

  private final HttpClients httpClients = new HttpClients(LONG_ENOUGH);

  private Optional<String> post(String url, Optional<byte[]> authorities, Duration timeout) {
    var request = HttpRequest.newBuilder(URI.create(url)).timeout(timeout).build();
    var outcome =
        StepExecutors.retryIfRefused(
            () -> WebhookExecutor.post(httpClients.trusting(authorities), request));
    return Optional.of(outcome)
        .filter(StepOutcome.Retry.class::isInstance)
        .map(StepOutcome::detail);
  }

  private Optional<String> post(String url) {
    return post(url, PUBLIC_AUTHORITIES, LONG_ENOUGH);
  }

  private static Optional<byte[]> certificateOf(OperatorTestAuthority authority) {
    return Optional.of(authority.certificate().getBytes(StandardCharsets.US_ASCII));
  }

  @Test
  void anErrorARedirectAndStatus202AreNoSuccess() {
    try (var receiver = new WebhookReceiver(500, 302, 202)) {
      assertThat(post(receiver.url())).contains("127.0.0.1 answers 500");
      assertThat(post(receiver.url())).contains("127.0.0.1 answers 302");
      assertThat(post(receiver.url())).contains("127.0.0.1 answers 202: still in progress");
      assertThat(post(receiver.url())).isEmpty();
    }
  }

  @Test
  void aReceiverThatHangsTimesOut() {
    try (var receiver = new WebhookReceiver(WebhookReceiver.SILENCE)) {
      assertThat(post(receiver.url(), PUBLIC_AUTHORITIES, Duration.ofMillis(200)))
          .contains("127.0.0.1 does not answer within 0 s");
    }
  }

  @Test
  void aClosedPortIsReported() {
    assertThat(post("http://127.0.0.1:1").orElseThrow())
        .startsWith("127.0.0.1 cannot be called: ConnectException");
  }

  @Test
  void aReceiverGetsARequestOnlyIfTheAuthorityOfTheSecretHasSignedItsCertificate() {
    var authority = new OperatorTestAuthority();
    try (var receiver = new WebhookReceiver(authority.server("localhost"))) {
      for (var others : List.of(PUBLIC_AUTHORITIES, certificateOf(new OperatorTestAuthority()))) {
        assertThat(post(receiver.url(), others, LONG_ENOUGH).orElseThrow())
            .startsWith("localhost cannot be called: ");
      }
      assertThat(receiver.requests()).isEmpty();

      assertThat(post(receiver.url(), certificateOf(authority), LONG_ENOUGH)).isEmpty();
    }
  }
}
