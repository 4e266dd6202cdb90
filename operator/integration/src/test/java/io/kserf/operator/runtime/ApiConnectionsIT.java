package io.kserf.operator.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.kserf.binaries.Patience;
import io.kserf.operator.kube.ApiServer;
import io.kserf.operator.kube.FaultyProxy;
import io.kserf.operator.kube.SharedApiServer;
import io.kserf.operator.kubernetes.apiserver.ApiConnections;
import io.kserf.operator.kubernetes.apiserver.RequestTimeout;
import io.kserf.operator.kubernetes.apiserver.UrgentRequests;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A client and an API server whose machine dies without closing its connections. */
@ExtendWith(SharedApiServer.class)
@Tag("full")
class ApiConnectionsIT {
  /** Shorter than the five minutes after which the client renews a watch by itself. */
  private static final Duration SOON = Patience.DEADLINE;

  private final CompletableFuture<Optional<String>> never = new CompletableFuture<>();
  private final String name = "connections-" + UUID.randomUUID();
  private ApiServer api;
  private FaultyProxy proxy;

  @BeforeEach
  void start(ApiServer shared) {
    api = shared;
    proxy = api.newProxy();
  }

  @AfterEach
  void stop() {
    never.complete(Optional.empty());
    proxy.close();
  }

  private SharedIndexInformer<ConfigMap> watch(KubernetesClient client) {
    return client.configMaps().inNamespace("default").withName(name).inform();
  }

  private ConfigMap configMap() {
    return new ConfigMapBuilder()
        .withNewMetadata()
        .withNamespace("default")
        .withName(name)
        .endMetadata()
        .build();
  }

  @Test
  void droppingEndsWaitingRequestsAndResumesWatches() {
    var connections = new ApiConnections(ApiServer.VERTX, Duration.ofHours(1));
    try (var client = api.newOperatorClient(proxy, connections);
        var watch = watch(client)) {
      proxy.silence();
      proxy.answers(line -> line.contains("/secrets/") ? never.join() : Optional.empty());
      int before = proxy.requests();
      var patient = RequestTimeout.withTimeout(client, Duration.ofHours(1));
      var waiting =
          CompletableFuture.supplyAsync(
              patient.secrets().inNamespace("default").withName(name)::get,
              Thread::startVirtualThread);
      await().atMost(SOON).until(() -> proxy.requests() > before);
      api.client().resource(configMap()).create();

      connections.dropAll("a test requests it");

      assertThat(waiting).failsWithin(SOON);
      await().atMost(SOON).until(() -> !watch.getStore().list().isEmpty());
    }
  }

  @Test
  void aWatchThatStaysSilentIsReplaced() {
    var connections = new ApiConnections(ApiServer.VERTX, Duration.ofSeconds(8));
    try (var client = api.newOperatorClient(proxy, connections);
        var watch = watch(client)) {
      proxy.silence();

      api.client().resource(configMap()).create();

      await().atMost(SOON).until(() -> !watch.getStore().list().isEmpty());
    }
  }

  @Test
  void anUrgentRequestIsRepeatedAfterSilenceOverloadAndAnInternalError() {
    var attempts = new AtomicInteger();
    proxy.answers(
        _ ->
            switch (attempts.incrementAndGet()) {
              case 1 -> never.join();
              case 2 -> Optional.of(FaultyProxy.answer(429, "TooManyRequests", ""));
              case 3 -> Optional.of(FaultyProxy.answer(500, "InternalError", ""));
              default -> Optional.empty();
            });
    try (var client = api.newOperatorClient(proxy)) {
      var patient = RequestTimeout.withTimeout(client, Duration.ofHours(1));

      var created =
          CompletableFuture.supplyAsync(
              () -> UrgentRequests.send(() -> patient.resource(configMap()).create()),
              Thread::startVirtualThread);

      assertThat(created).succeedsWithin(SOON);
    }
  }
}
