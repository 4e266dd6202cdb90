package io.kserf.operator.healing.fence;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicyStatusBuilder;
import io.kserf.binaries.Patience;
import io.kserf.healing.Healings;
import io.kserf.healing.actions.fence.PreflightSummary;
import io.kserf.operator.kubernetes.RecordingListener;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class FencePreflightTest {
  private static final KubernetesSerialization JSON = new KubernetesSerialization();

  private final SerfHealingPolicy policy =
      Healings.policy(
          "mode: Observe\nsteps: [{after: 0s, fence: {methods: [{redfish: {secretRef: {name: bmc}}}]}}]");
  private final AtomicReference<Instant> now = new AtomicReference<>(Instant.EPOCH);

  @Test
  void aSecretIsVerifiedByOnAndNoLongerAfterOffWhileItsNodeRuns() throws IOException {
    var nodes = List.of(Healings.alive("n1", Instant.EPOCH));
    try (var bmc = new StubBmc("localhost")) {
      bmc.uuids.put("n1", "");
      var api = serveSecret(bmc.secret());
      var config = Config.empty();
      config.setMasterUrl("http://127.0.0.1:" + api.getAddress().getPort());
      config.setConnectionTimeout((int) Patience.DEADLINE.toMillis());
      config.setRequestTimeout((int) Patience.DEADLINE.toMillis());
      try (var client = new KubernetesClientBuilder().withConfig(config).build();
          var preflight = preflight(client)) {
        Callable<PreflightSummary> check = () -> preflight.check(policy, nodes).orElseThrow();
        var passed = await().until(check, it -> it.pending() == 0);
        assertThat(passed.verifiedSecrets()).hasSize(1);
        policy.setStatus(
            SerfHealingPolicyStatusBuilder.builder()
                .verifiedSecrets(passed.verifiedSecrets())
                .build());

        bmc.power.put("n1", "Off");
        now.set(Instant.EPOCH.plusSeconds(601));
        var failed = await().until(check, it -> !it.failures().isEmpty());
        assertThat(failed.verifiedSecrets()).as("the node may just have failed").hasSize(1);

        now.set(Instant.EPOCH.plusSeconds(620));
        assertThat(preflight.check(policy, nodes).orElseThrow().verifiedSecrets()).isEmpty();
      } finally {
        api.stop(0);
      }
    }
  }

  private FencePreflight preflight(KubernetesClient client) {
    return new FencePreflight(
        new FenceExecutor(
            "kserf", new RedfishExecutor(Patience.DEADLINE, Patience.DEADLINE), List::of),
        client,
        Healings.permissionsAt(Instant.EPOCH),
        ((InstantSource) now::get).withZone(ZoneOffset.UTC),
        new RecordingListener());
  }

  private static HttpServer serveSecret(Map<String, String> texts) throws IOException {
    var data = new HashMap<>(texts);
    data.put("system", "n1");
    data.replaceAll((_, text) -> Base64.getEncoder().encodeToString(text.getBytes(UTF_8)));
    var secret =
        new SecretBuilder()
            .withNewMetadata()
            .withName("bmc")
            .withResourceVersion("1")
            .endMetadata()
            .withData(data);
    var node = Healings.alive("n1", Instant.EPOCH).node();
    var server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.createContext(
        "/api/v1/",
        exchange -> {
          var object =
              exchange.getRequestURI().getPath().endsWith("/nodes/n1") ? node : secret.build();
          var body = JSON.asJson(object).getBytes(UTF_8);
          try (exchange) {
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
          }
        });
    server.start();
    return server;
  }
}
