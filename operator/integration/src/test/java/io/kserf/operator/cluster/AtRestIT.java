package io.kserf.operator.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.kserf.operator.agents.FakeAgent;
import io.kserf.operator.fixtures.ClusterFixture;
import io.kserf.operator.fixtures.RunningOperator;
import io.kserf.operator.kube.ApiServer;
import io.kserf.operator.kube.ManyNodes;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** How many requests the operator sends while nothing changes, counted in its own client. */
@Order(1)
@Tag("full")
class AtRestIT {
  private static final Duration SOON = Duration.ofMinutes(3);

  /** Large enough that one request per node in each reconciliation would exceed the limit. */
  private static final int NODES = 20;

  /** Longer than the interval of periodic reconciliations. */
  private static final Duration WINDOW = Duration.ofSeconds(40);

  private final List<String> requests = new CopyOnWriteArrayList<>();

  @Test
  void aClusterCostsTheApiServerAtMostOneRequestASecondAndItsAgentsFew() {
    // The test has its own API server, because every operator reacts to the nodes of other tests.
    try (var api = ApiServer.start();
        var fixture = new ClusterFixture(api, "at-rest");
        var nodes = new ManyNodes(fixture.client, fixture.namespace, NODES);
        var _ = RunningOperator.start(() -> counted(api), fixture.namespace)) {
      startCluster(fixture, nodes);
      var agents = nodes.agents();

      // The last write of the startup may be late. The operator is then idle in the next window.
      await().atMost(WINDOW.multipliedBy(6)).untilAsserted(() -> isAtRestForAWindow(agents));
      var updated = fixture.status().lastUpdateTime();
      fixture.awaitStatus(SOON, status -> !Objects.equals(status.lastUpdateTime(), updated));
    }
  }

  private void isAtRestForAWindow(List<FakeAgent> agents) {
    int before = requestsTo(agents);
    requests.clear();

    await().pollDelay(WINDOW).atMost(WINDOW.multipliedBy(3)).until(() -> true);

    assertThat(requests)
        .as("requests in %s", WINDOW)
        .hasSizeLessThanOrEqualTo((int) WINDOW.toSeconds());
    assertThat(requests)
        .as("writes: only the status time, which is refreshed once per minute")
        .filteredOn(request -> !request.startsWith("GET "))
        .hasSizeLessThanOrEqualTo(1)
        .allMatch(request -> request.contains("/serfclusters/fleet/status"));
    assertThat(requestsTo(agents) - before)
        .as("requests to agents in %s: a check of each in ten seconds, and a few more", WINDOW)
        .isLessThanOrEqualTo((int) (WINDOW.toSeconds() + NODES * WINDOW.toSeconds() / 10));
  }

  private static void startCluster(ClusterFixture fixture, ManyNodes nodes) {
    nodes.createNodes();
    fixture.cluster("");
    fixture.startAgents(nodes);
    nodes.seeEachOther();

    fixture.awaitStatus(
        SOON,
        status ->
            ClusterFixture.has(status, NODES, 0)
                && status.condition("KeyringSynced").filter(c -> c.isTrue()).isPresent());
  }

  private static int requestsTo(List<FakeAgent> agents) {
    return agents.stream().mapToInt(agent -> agent.requests().size()).sum();
  }

  private KubernetesClient counted(ApiServer api) {
    return api.newOperatorClient(
        http ->
            http.addOrReplaceInterceptor(
                "count",
                new Interceptor() {
                  @Override
                  public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
                    requests.add(request.method() + " " + request.uri());
                  }
                }));
  }
}
