package io.kserf.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.cli.ui.AgentFollower;
import io.kserf.cli.ui.ClusterFeed;
import io.kserf.cli.ui.RemoteAgent;
import io.kserf.rpc.RpcOptions;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("full")
class WebPageIT {
  private static final String NEW_KEY = "AAAAAAAAAAAAAAAAAAAAAA==";

  @RegisterExtension final MixedCluster cluster = new MixedCluster();

  @Test
  void thePageFollowsHashiCorpsAgent() {
    AgentPeer theirs = cluster.theirs("theirs");
    AgentPeer ours = cluster.agent("ours", Binary.KSERF, Binary.KSERF);
    var page = new ClusterFeed();
    try (var _ = follow(theirs, page)) {
      theirs.join(ours);
      await().atMost(MixedCluster.SOON).until(() -> member(page, "ours").containsKey("coordinate"));

      ours.kill();
      await()
          .atMost(MixedCluster.SOON)
          .until(() -> "failed".equals(member(page, "ours").get("status")));
      await()
          .atMost(MixedCluster.SOON)
          .until(
              () ->
                  page.state().events().stream()
                      .anyMatch(event -> event.get("event").equals("member-failed")));
    }
  }

  @ParameterizedTest
  @EnumSource
  void changesOfKeysAreInTheTimeline(Binary kind) {
    cluster.encryptWith(MixedCluster.KEY);
    // Key commands wait longest in this profile. A repeated command would be in the timeline twice.
    cluster.inProfile("wan");
    AgentPeer agent = cluster.agent("agent", kind, kind);
    agent.run("keys", "-install", NEW_KEY);
    var page = new ClusterFeed();
    try (var _ = follow(agent, page)) {
      awaitQueries(page, "_serf_install-key");
      agent.run("keys", "-use", NEW_KEY);
      awaitQueries(page, "_serf_install-key", "_serf_use-key");
    }
  }

  private static void awaitQueries(ClusterFeed page, String... names) {
    await("the queries in the timeline")
        .untilAsserted(() -> assertThat(queries(page)).isEqualTo(List.of(names)));
  }

  private static AgentFollower follow(AgentPeer agent, ClusterFeed page) {
    var options = RpcOptions.of(agent.identity().hostAddress().rpcAddress());
    return AgentFollower.start(() -> RemoteAgent.connect(options), page, Instant.EPOCH);
  }

  private static List<Object> queries(ClusterFeed page) {
    return page.state().events().stream()
        .filter(event -> event.get("event").equals("query"))
        .map(event -> event.get("name"))
        .toList();
  }

  private static Map<String, Object> member(ClusterFeed page, String name) {
    return page.state().members().getOrDefault(name, Map.of());
  }
}
