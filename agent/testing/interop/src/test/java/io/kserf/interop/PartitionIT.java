package io.kserf.interop;

import static io.kserf.interop.MixedCluster.SOON;
import static io.kserf.interop.MixedCluster.awaitAllAlive;
import static io.kserf.interop.MixedCluster.awaitStatus;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.interop.Hosts.Side;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * The link between two halves of a cluster is cut and restored. Each half has both kinds of agent.
 */
@Order(3)
@Tag("full")
class PartitionIT {
  @RegisterExtension final Hosts hosts = new Hosts();
  @RegisterExtension final MixedCluster cluster = new MixedCluster();

  private AgentPeer agent(Binary kind, Side side, String... flags) {
    return cluster.agent(kind + "-" + side, hosts.host(side), kind, flags);
  }

  private CommandRun.Result compare(Peer... seeds) {
    var command = new ArrayList<>(hosts.outside());
    command.addAll(List.of(Binary.KSERF.orSkip().toString(), "members", "-compare"));
    command.add("-encrypt=" + MixedCluster.KEY);
    Stream.of(seeds).forEach(seed -> command.add("-spectate=" + seed.address()));
    return CommandRun.run(Duration.ofMinutes(2), command);
  }

  @Test
  void halvesThatWereApartFindEachOtherAgain() throws IOException {
    cluster.encryptWith(MixedCluster.KEY);
    Path settings = cluster.file("settings.json");
    Files.writeString(settings, "{\"reconnect_interval\": \"1s\"}");
    String flag = "-config-file=" + settings.toAbsolutePath();
    AgentPeer leftSerf = agent(Binary.SERF, Side.LEFT, flag);
    AgentPeer leftKserf = agent(Binary.KSERF, Side.LEFT, flag);
    AgentPeer rightSerf = agent(Binary.SERF, Side.RIGHT, flag);
    AgentPeer rightKserf = agent(Binary.KSERF, Side.RIGHT, flag);
    leftKserf.join(leftSerf);
    rightSerf.join(leftKserf);
    rightKserf.join(rightSerf);
    awaitAllAlive(leftSerf, leftKserf, rightSerf, rightKserf);

    hosts.cut();
    for (Peer left : List.of(leftSerf, leftKserf)) {
      for (Peer right : List.of(rightSerf, rightKserf)) {
        awaitStatus(left, right, "failed");
        awaitStatus(right, left, "failed");
      }
    }
    awaitAllAlive(leftSerf, leftKserf);
    awaitAllAlive(rightSerf, rightKserf);
    leftSerf.userEvent("deploy", "left");
    rightKserf.userEvent("deploy", "right");

    hosts.mend();
    awaitAllAlive(leftSerf, leftKserf, rightSerf, rightKserf);
    for (Peer peer : List.of(leftSerf, leftKserf, rightSerf, rightKserf)) {
      await("the events of both halves at " + peer.name())
          .atMost(SOON)
          .untilAsserted(
              () ->
                  assertThat(peer.userEvents())
                      .containsExactlyInAnyOrder("deploy left", "deploy right"));
    }
  }

  /** This simulates a firewall that blocks only incoming packets. */
  @Test
  void aMemberThatCanSendButNotReceiveIsNamed() {
    cluster.encryptWith(MixedCluster.KEY);
    AgentPeer serf = agent(Binary.SERF, Side.LEFT);
    AgentPeer kserf = agent(Binary.KSERF, Side.LEFT);
    AgentPeer deaf = agent(Binary.SERF, Side.RIGHT);
    kserf.join(serf);
    deaf.join(kserf);
    awaitAllAlive(serf, kserf, deaf);

    hosts.cutWayTo(deaf.identity().hostAddress());
    awaitStatus(serf, deaf, "failed");
    awaitStatus(kserf, deaf, "failed");
    awaitStatus(deaf, serf, "failed");
    awaitStatus(deaf, kserf, "failed");

    CommandRun.Result comparison = compare(serf, deaf);
    assertThat(comparison.out())
        .isEqualTo(
            """
            KSERF-LEFT, SERF-LEFT see 2 members alive, 1 failed
            SERF-RIGHT sees only itself
            """);
    assertThat(comparison.exitCode()).isEqualTo(1);
  }
}
