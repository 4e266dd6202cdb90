package io.kserf.operator.healing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicyStatus;
import io.kserf.operator.healing.steps.StepExecutors;
import io.kserf.operator.healing.steps.StubBmc;
import io.kserf.operator.leadership.Leadership;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FencePreflightTest {
  private static final KubernetesSerialization JSON = new KubernetesSerialization();

  /** In Observe mode only the redfish method is checked, and it passes. */
  @ParameterizedTest
  @Timeout(30)
  @CsvSource(
      delimiter = '|',
      value = {"{manual: {}} | false", "{agent: {name: fence_a, secretRef: {name: a}}} | true"})
  void aNodeStaysUnfenceableUntilEveryMethodHasPassed(String secondMethod, boolean stays)
      throws IOException {
    var policy =
        Healings.policy(
            "mode: Observe\nsteps: [{after: 0s, fence: {methods: [{redfish: {secretRef: {name: bmc}}}, %s]}}]"
                .formatted(secondMethod));
    policy.setStatus(
        JSON.convertValue(
            Map.of("unfenceableNodes", List.of("n1")), SerfHealingPolicyStatus.class));
    var nodes = List.of(Healings.alive("n1", Instant.EPOCH));
    try (var bmc = new StubBmc("localhost")) {
      bmc.uuids.put("n1", "");
      var api = serveSecret(bmc.secret());
      var config = Config.empty();
      config.setMasterUrl("http://127.0.0.1:" + api.getAddress().getPort());
      try (var client = new KubernetesClientBuilder().withConfig(config).build();
          var preflight =
              new FencePreflight(
                  new StepExecutors("kserf"),
                  client,
                  Leadership.SOLE,
                  Clock.systemUTC(),
                  () -> {})) {
        await()
            .atMost(Duration.ofSeconds(30))
            .until(() -> preflight.check(policy, nodes).orElseThrow().pending() == 0);

        var summary = preflight.check(policy, nodes).orElseThrow();
        assertThat(summary.failures()).isEmpty();
        assertThat(summary.unfenceable().contains("n1")).isEqualTo(stays);
      } finally {
        api.stop(0);
      }
    }
  }

  private static HttpServer serveSecret(Map<String, String> texts) throws IOException {
    var data = new HashMap<>(texts);
    data.put("system", "n1");
    data.replaceAll((_, text) -> Base64.getEncoder().encodeToString(text.getBytes(UTF_8)));
    var secret =
        new SecretBuilder().withNewMetadata().withResourceVersion("1").endMetadata().withData(data);
    var body = JSON.asJson(secret.build()).getBytes(UTF_8);
    var server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.createContext(
        "/api/v1/namespaces/ns/secrets/bmc",
        exchange -> {
          try (exchange) {
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
          }
        });
    server.start();
    return server;
  }
}
