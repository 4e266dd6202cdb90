package io.kserf.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kserf.serf.ClusterEvent;
import io.kserf.serf.MemberStatus;
import io.kserf.serf.SerfException;
import io.kserf.spectator.Spectator;
import io.kserf.spectator.SpectatorConfig;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A spectator follows a cluster of HashiCorp's agents without the cluster noticing. */
@Tag("full")
class SpectatorIT {
  private static final Duration INTERVAL = Duration.ofMillis(500);

  @RegisterExtension final MixedCluster cluster = new MixedCluster();

  @Test
  void membersAndEventsAreSeenWithTheKeyOnly() {
    cluster.encryptWith(MixedCluster.KEY);
    // In "local", a short pause would add a failure to the events, or end the spectator's request.
    cluster.inProfile("lan");
    AgentPeer a = cluster.theirs("a");
    AgentPeer b = cluster.theirs("b");
    AgentPeer c = cluster.theirs("c");
    b.join(a);
    c.join(a);
    MixedCluster.awaitAllAlive(a, b, c);

    var config = SpectatorConfig.of(List.of(a.address())).withInterval(INTERVAL);
    cluster.expectComplaint("remote state is not encrypted");
    assertThatThrownBy(() -> Spectator.start(config))
        .isInstanceOf(SerfException.class)
        .hasMessageContaining("a key is needed");
    try (var spectator = Spectator.start(config.withKeys(List.of(MixedCluster.KEY)))) {
      List<String> events = Collections.synchronizedList(new ArrayList<>());
      spectator.events().subscribe(event -> events.add(text(event)));
      assertThat(spectator.members())
          .allSatisfy(
              member -> assertThat(member.tag("role")).isEqualTo("role-of-" + member.name()))
          .extracting(member -> member.name())
          .containsExactly("a", "b", "c");

      b.userEvent("deploy", "v2");
      await().atMost(MixedCluster.SOON).until(() -> events.contains("deploy=v2"));
      c.kill();
      await().atMost(MixedCluster.SOON).until(() -> events.contains("member-failed c"));

      assertThat(events).containsExactly("member-join a b c", "deploy=v2", "member-failed c");
      assertThat(spectator.members().getLast().status()).isEqualTo(MemberStatus.FAILED);
    }
    assertThat(a.members()).extracting(Seen::name).containsExactlyInAnyOrder("a", "b", "c");
  }

  private static String text(ClusterEvent event) {
    return switch (event) {
      case ClusterEvent.Members e ->
          e.kind().text()
              + " "
              + e.members().stream()
                  .map(member -> member.name())
                  .sorted()
                  .collect(Collectors.joining(" "));
      case ClusterEvent.User e -> e.name() + "=" + new String(e.payload());
      case ClusterEvent.Query e -> e.name();
    };
  }
}
