package io.kserf.interop;

import static io.kserf.interop.MixedCluster.awaitAllAlive;
import static io.kserf.interop.MixedCluster.awaitStatus;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * A cluster in {@code wan}, the slowest profile. {@link LargerClusterIT} and others run in {@code
 * lan}, and tests that set no profile in {@code local}.
 */
@Tag("full")
class ProfilesIT {
  /** Shorter than the interval of push/pull, so only gossip can deliver an event in this time. */
  private static final Duration BY_GOSSIP = Duration.ofSeconds(45);

  @RegisterExtension final MixedCluster cluster = new MixedCluster();

  private AgentPeer theirs;
  private AgentPeer ours;
  private AgentPeer third;

  private void startACluster() {
    cluster.inProfile("wan");
    theirs = cluster.agent("theirs", Binary.SERF, Binary.SERF);
    ours = cluster.agent("ours", Binary.KSERF, Binary.SERF);
    third = cluster.agent("third", Binary.KSERF, Binary.SERF);
    ours.join(theirs);
    third.join(ours);
    awaitAllAlive(theirs, ours, third);
  }

  private void sendAnEvent() {
    ours.userEvent("deploy", "ours");
    theirs.userEvent("deploy", "theirs");
    for (Peer peer : List.of(theirs, ours, third)) {
      await("the events at " + peer.name())
          .atMost(BY_GOSSIP)
          .untilAsserted(
              () ->
                  assertThat(peer.userEvents())
                      .containsExactlyInAnyOrder("deploy ours", "deploy theirs"));
    }
  }

  @Test
  void inAWanEventsArriveAndALeaveIsALeave() {
    startACluster();
    sendAnEvent();

    third.leave();
    awaitStatus(theirs, third, "left");
    awaitStatus(ours, third, "left");

    ours.leave();
    awaitStatus(theirs, ours, "left");
  }
}
