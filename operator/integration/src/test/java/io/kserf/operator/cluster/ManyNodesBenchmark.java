package io.kserf.operator.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.operator.fixtures.ClusterFixture;
import io.kserf.operator.fixtures.PackagedOperator;
import io.kserf.operator.kube.ApiServer;
import io.kserf.operator.kube.ManyNodes;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * The operator as it is shipped, with the heap that its image has, and many nodes with fake agents:
 * its status counts all members, and it sends few requests to the API server while nothing changes.
 * {@code kserf-bench operator} runs it; each build runs {@link AtRestIT}, with fewer nodes.
 */
class ManyNodesBenchmark {
  private static final int NODES = 1_000;
  private static final Duration START = Duration.ofMinutes(4);

  /** Longer than the interval of periodic reconciliations. */
  private static final Duration WINDOW = Duration.ofSeconds(30);

  /**
   * Requests for kinds that hardly any client but the operator uses. A watch is counted when it
   * ends.
   */
  private static final Pattern REQUESTS =
      Pattern.compile(
          "(?m)^apiserver_request_total\\{(?=.*resource=\"(serf[a-z]+|daemonsets|configmaps|services"
              + "|serviceaccounts|secrets|pods|nodes)\")(?!.*verb=\"WATCH\").*} ([0-9.e+]+)$");

  @Test
  void allNodesFitIntoItsHeapAndCostAtMostOneRequestASecond() {
    try (var api = ApiServer.start();
        var fixture = new ClusterFixture(api, "many");
        var manyNodes = new ManyNodes(fixture.client, fixture.namespace, NODES)) {
      manyNodes.createNodes();
      try (var operator = PackagedOperator.start(api.operatorKubeconfig(), Map.of())) {
        fixture.cluster("");
        fixture.startAgents(manyNodes);
        manyNodes.seeEachOther();
        fixture.awaitStatus(START, status -> ClusterFixture.has(status, NODES, 0));
        await("it has nothing to do").atMost(START).until(() -> requestsIn(api, WINDOW) <= 30);
        assertThat(operator.output()).doesNotContain("\tat ", "OutOfMemory");
        assertThat(operator.isAlive()).isTrue();
      }
    }
  }

  private static long requestsIn(ApiServer api, Duration window) {
    long before = requests(api);
    await().pollDelay(window).atMost(window.multipliedBy(3)).until(() -> true);
    long now = requests(api) - before;
    System.out.printf("%d requests in %d s%n", now, window.toSeconds());
    return now;
  }

  private static long requests(ApiServer api) {
    return REQUESTS
        .matcher(api.kubectl("get", "--raw", "/metrics"))
        .results()
        .mapToLong(line -> (long) Double.parseDouble(line.group(2)))
        .sum();
  }
}
