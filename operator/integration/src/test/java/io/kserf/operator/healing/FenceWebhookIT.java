package io.kserf.operator.healing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.kserf.operator.healing.steps.WebhookReceiver;
import java.util.Collections;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which requests to the webhook of a fence count towards the limits for power. */
@Tag("full")
class FenceWebhookIT {
  @RegisterExtension final HealingFixture healing = new HealingFixture();

  @ParameterizedTest
  @CsvSource({
    "http://127.0.0.1:1, missing, Secret missing needs, false",
    "http://127.0.0.1:1/{node}, valid, webhook.url is invalid, false",
    "http://127.0.0.1:1, bad-ca, ca.crt contains no, false",
    "http://127.0.0.1:1, valid, cannot be called, true"
  })
  void aFailedRequestCountsOnlyIfItWasAttempted(
      String url, String secret, String message, boolean isCounted) {
    createSecret("valid", Map.of());
    createSecret("bad-ca", Map.of("ca.crt", "garbage"));

    fenceWith(url, secret);

    assertThat(offRequestsAfter(message) > 0).isEqualTo(isCounted);
  }

  @Test
  void anAcceptedRequestStaysCountedWhenItsSecretIsDeleted() {
    try (var receiver =
        new WebhookReceiver(Collections.nCopies(100, 202).toArray(Integer[]::new))) {
      var secret = createSecret("valid", Map.of());
      fenceWith(receiver.url(), "valid");
      await().atMost(HealingFixture.SOON).until(() -> !receiver.requests().isEmpty());

      healing.fixture.client.resource(secret).delete();

      assertThat(offRequestsAfter("Secret valid needs")).isEqualTo(1);
    }
  }

  private Secret createSecret(String name, Map<String, String> data) {
    var secret =
        new SecretBuilder()
            .withNewMetadata()
            .withName(name)
            .withNamespace(healing.fixture.namespace)
            .endMetadata()
            .withStringData(data)
            .addToStringData("hmac", "k".repeat(32))
            .build();
    return healing.fixture.client.resource(secret).create();
  }

  private void fenceWith(String url, String secret) {
    var method = "{webhook: {url: '%s', secretRef: {name: %s}}}".formatted(url, secret);
    healing.policy(
        "heal",
        HealingFixture.QUICK_FENCE
            + ", steps: [{after: 0s, fence: {methods: [%s]}}]".formatted(method));
    healing.die("d");
  }

  /** Waits until an attempt has ended with this message. */
  private int offRequestsAfter(String message) {
    return await()
        .atMost(HealingFixture.SOON)
        .until(
            () ->
                healing.fences().stream()
                    .flatMap(fence -> fence.statusOrEmpty().methods().stream())
                    .toList(),
            methods ->
                methods.stream()
                    .anyMatch(
                        it ->
                            it.running() == null && String.valueOf(it.message()).contains(message)))
        .getFirst()
        .offRequests();
  }
}
