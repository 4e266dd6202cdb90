package io.kserf.interop;

import static io.kserf.interop.MixedCluster.SOON;
import static io.kserf.interop.MixedCluster.awaitAllAlive;
import static io.kserf.interop.MixedCluster.awaitLog;
import static io.kserf.interop.MixedCluster.awaitStatus;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** A restarted agent rejoins its cluster, regardless of which kind of agent wrote the snapshot. */
@ParameterizedClass(name = "{0}")
@EnumSource(Succession.class)
@Tag("full")
class SnapshotIT {
  @RegisterExtension final MixedCluster cluster = new MixedCluster();

  @Parameter Succession succession;

  private Path snapshot;
  private AgentPeer seed;
  private AgentPeer member;

  @BeforeEach
  void startAClusterOfTwo() {
    // In "local", the seed would abandon the successor's only attempt to join after one second.
    cluster.inProfile("lan");
    snapshot = cluster.file("snapshot");
    seed = cluster.theirs("the seed");
    member = cluster.agent("the member", succession.writer(), Binary.SERF, "-snapshot=" + snapshot);
    member.join(seed);
    awaitAllAlive(seed, member);
  }

  /** HashiCorp's agents try to join again only once: a long timeout lets a busy seed answer. */
  private AgentPeer succeed(String... flags) {
    cluster.inProfile("wan");
    return cluster.successor(member, succession.reader(), flags);
  }

  /** HashiCorp's agent may buffer its snapshot for a long time, and loses the buffer on SIGKILL. */
  private void stopWithoutALeave() {
    member.signal(member.isOurs() ? "KILL" : "TERM");
    awaitStatus(seed, member, "failed");
  }

  @Test
  void aKilledMemberFindsItsClusterAgainAndGetsNoEventTwice() {
    seed.userEvent("before", "it stopped");
    await().atMost(SOON).until(() -> member.userEvents().contains("before it stopped"));
    awaitRecorded("alive: the seed " + seed.address());
    awaitRecorded("event-clock: 1");
    awaitRecorded("# kserf incarnation: 65");
    stopWithoutALeave();

    AgentPeer successor = succeed("-snapshot=" + snapshot);

    awaitAllAlive(seed, successor);
    awaitLog(successor, "Snapshot: true");
    awaitLog(
        successor, "[INFO] serf: Re-joined to previously known node: the seed: " + seed.address());

    seed.userEvent("after", "it came back");
    await().atMost(SOON).until(() -> successor.userEvents().contains("after it came back"));
    assertThat(successor.userEvents()).containsExactly("after it came back");
  }

  /** Kserf writes the snapshot immediately, and HashiCorp's agent writes it when it stops. */
  private void awaitRecorded(String line) {
    if (member.isOurs()) {
      await(line).atMost(SOON).until(() -> BackgroundProcess.lines(snapshot).contains(line));
    }
  }

  @Test
  void aMemberThatLeftStaysAwayUnlessItIsConfiguredToRejoin() throws IOException {
    member.leave();
    awaitStatus(seed, member, "left");
    Path copy = Files.copy(snapshot, cluster.file("copy"));

    AgentPeer successor = succeed("-snapshot=" + snapshot);

    // This event is coalesced for a second, so a rejoin would have begun long before.
    awaitLog(successor, "Received event: member-join");
    assertThat(successor.log()).noneMatch(line -> line.contains("re-join"));
    assertThat(successor.members()).hasSize(1);
    successor.kill();

    AgentPeer rejoining = succeed("-snapshot=" + copy, "-rejoin");

    awaitAllAlive(seed, rejoining);
    awaitLog(rejoining, "[INFO] serf: Ignoring previous leave in snapshot");
  }
}
