package io.kserf.interop;

import static io.kserf.interop.MixedCluster.SOON;
import static io.kserf.interop.MixedCluster.awaitAllAlive;
import static io.kserf.interop.MixedCluster.awaitAnswers;
import static io.kserf.interop.MixedCluster.awaitStatuses;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.interop.Hosts.Side;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Members of both kinds in a cluster that uses IPv6. */
@Tag("full")
class Ipv6IT {
  @RegisterExtension final Hosts hosts = new Hosts();
  @RegisterExtension final MixedCluster cluster = new MixedCluster();

  private AgentPeer agent(String name, Binary kind) {
    return cluster.agent(name, hosts.ipv6Host(Side.LEFT), kind);
  }

  @Test
  void aClusterOnIpv6BehavesLikeOneOnIpv4() {
    cluster.encryptWith(MixedCluster.KEY);
    cluster.inProfile("lan");
    AgentPeer theirs = agent("theirs", Binary.SERF);
    AgentPeer ours = agent("ours", Binary.KSERF);
    AgentPeer theirSecond = agent("their-second", Binary.SERF);
    AgentPeer ourSecond = agent("our-second", Binary.KSERF);
    List<AgentPeer> all = List.of(theirs, ours, theirSecond, ourSecond);

    ours.join(theirs);
    theirSecond.join(ours);
    ourSecond.join(theirSecond);
    awaitAllAlive(all);
    assertThat(theirs.sees(ours).orElseThrow())
        .isEqualTo(new Seen("ours", "[fd77::2]:7946", "alive", Map.of("role", "role-of-ours")));
    assertThat(ours.sees(theirs)).isEqualTo(theirs.sees(theirs));

    for (AgentPeer peer : all) {
      peer.userEvent("from", peer.name());
    }
    for (AgentPeer peer : all) {
      await("the events at " + peer.name())
          .atMost(SOON)
          .untilAsserted(
              () ->
                  assertThat(peer.userEvents())
                      .containsExactlyInAnyOrder(
                          "from theirs", "from ours", "from their-second", "from our-second"));
    }
    for (AgentPeer peer : List.of(theirs, ours)) {
      awaitAnswers(
          peer::ask,
          answers ->
              assertThat(answers).containsOnlyKeys("theirs", "ours", "their-second", "our-second"));
    }

    theirSecond.kill();
    ourSecond.kill();
    awaitStatuses(theirs, List.of(theirSecond, ourSecond), "failed");
    awaitStatuses(ours, List.of(theirSecond, ourSecond), "failed");
  }
}
