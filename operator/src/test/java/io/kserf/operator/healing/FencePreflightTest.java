package io.kserf.operator.healing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.kserf.api.v1alpha1.common.Condition;
import io.kserf.api.v1alpha1.healing.Diagnosis;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicyStatus;
import io.kserf.operator.conditions.Problem;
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
    rememberAsUnfenceable(policy, "n1");
    var nodes = List.of(Healings.alive("n1", Instant.EPOCH));
    try (var bmc = new StubBmc("localhost")) {
      bmc.uuids.put("n1", "");
      var api = serveSecret(bmc.secret());
      var config = Config.empty();
      config.setMasterUrl("http://127.0.0.1:" + api.getAddress().getPort());
      try (var client = new KubernetesClientBuilder().withConfig(config).build();
          var preflight = preflight(client)) {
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

  @ParameterizedTest
  @CsvSource({"other, NoRunningNodes", "n1, PreflightFailed"})
  void fencingIsNotReadyWithoutARunningNodeOrWithAnUnfenceableNode(
      String unfenceable, String reason) {
    var policy =
        Healings.policy(
            "steps: [{after: 0s, fence: {methods: [{redfish: {secretRef: {name: a}}}]}}]");
    rememberAsUnfenceable(policy, unfenceable);
    var nodes = List.of(Healings.lost("n1", Diagnosis.NODE_DOWN, Instant.EPOCH));
    try (var client = new KubernetesClientBuilder().withConfig(Config.empty()).build();
        var preflight = preflight(client)) {
      var status =
          new PolicyStatusFactory(policy, Instant.EPOCH)
              .fencing(preflight.check(policy, nodes))
              .notReady(Problem.temporary("Any", "any"));

      assertThat(status.condition("FencingReady").orElseThrow())
          .returns(Condition.Status.FALSE, Condition::status)
          .returns(reason, Condition::reason);
    }
  }

  private static void rememberAsUnfenceable(SerfHealingPolicy policy, String node) {
    policy.setStatus(
        JSON.convertValue(
            Map.of("unfenceableNodes", List.of(node)), SerfHealingPolicyStatus.class));
  }

  private static FencePreflight preflight(KubernetesClient client) {
    return new FencePreflight(
        new StepExecutors("kserf"), client, Leadership.SOLE, Clock.systemUTC(), () -> {});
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
