package io.kserf.serf.event;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.serf.Layer;
import io.kserf.serf.SerfException;
import io.kserf.serf.SerfOutcome;
import io.kserf.serf.SerfTestCluster;
import io.kserf.serf.SerfTestCluster.Node;
import io.kserf.serf.instance.SerfInstance;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class UserEventsInAClusterTest {
  private final SerfTestCluster cluster = new SerfTestCluster();

  @Test
  void aUserEventReachesEveryMemberOnce() {
    List<Node> nodes = cluster.startJoined("a", "b", "c");

    nodes.getFirst().serf.userEvent("deploy", Layer.bytes("v2"), true);
    cluster.advance(Duration.ofSeconds(10));

    assertThat(nodes)
        .allSatisfy(node -> assertThat(node.seen.userEvents()).containsExactly("deploy@1=v2"));
  }

  @Test
  void theLongestEventThatFitsIntoAPacketReachesTheOthers() {
    List<Node> nodes =
        cluster.startJoined(settings -> settings.userEventSizeLimit(9216), "a", "b", "c");
    SerfInstance sender = nodes.getFirst().serf;
    byte[] payload = new byte[1_400];
    new SplittableRandom(1).nextBytes(payload);
    while (isRefused(sender, payload)) {
      payload = Arrays.copyOf(payload, payload.length - 1);
    }
    cluster.advance(Duration.ofSeconds(10));

    assertThat(payload).hasSizeGreaterThan(1_300);
    assertThat(nodes).allSatisfy(node -> assertThat(node.seen.userEvents()).hasSize(1));
    assertThat(sender.queueDepths().events()).isZero();
  }

  private static boolean isRefused(SerfInstance sender, byte[] payload) {
    try {
      sender.userEvent("deploy", payload, false);
      return false;
    } catch (SerfException tooLong) {
      return true;
    }
  }

  @Test
  void aUserEventSpreadsThroughMembersThatTheSenderCannotReach() {
    List<Node> nodes = cluster.startJoined("a", "b", "c", "d", "e", "f");
    Node sender = nodes.getFirst();
    sender.serf.userEvent("deploy", Layer.bytes("v2"), true);
    cluster.advance(Duration.ofMillis(210));
    sender.cutOff();
    cluster.advance(Duration.ofSeconds(3));

    assertThat(nodes)
        .allSatisfy(node -> assertThat(node.seen.userEvents()).containsExactly("deploy@1=v2"));
  }

  @Test
  void aMemberThatJoinsLaterReceivesRecentEvents() {
    Node a = cluster.start("a");
    a.serf.userEvent("deploy", Layer.bytes("v2"), true);
    cluster.advance(Duration.ofMinutes(1));
    Node b = cluster.start("b");

    b.join(a);
    cluster.advance(Duration.ofSeconds(1));

    assertThat(b.seen.userEvents()).containsExactly("deploy@1=v2");
  }

  @Test
  void aMemberThatIgnoresOldEventsReceivesOnlyNewOnes() {
    Node a = cluster.start("a");
    a.serf.userEvent("deploy", Layer.bytes("v1"), true);
    Node b = cluster.start("b");

    b.serf.join(b.targets(a), true, new SerfOutcome<>());
    cluster.advance(Duration.ofSeconds(1));
    a.serf.userEvent("deploy", Layer.bytes("v2"), true);
    cluster.advance(Duration.ofSeconds(5));

    assertThat(b.seen.userEvents()).containsExactly("deploy@2=v2");
  }

  @Test
  void oldEventsOfAMemberThatAnswersAfterTheJoinWasReportedAreIgnoredToo() {
    Node a = cluster.start("a");
    Node late = cluster.start("late");
    late.serf.userEvent("deploy", Layer.bytes("v1"), true);
    Node b = cluster.start("b");
    b.slowTo(late.address, Duration.ofSeconds(3));

    b.serf.join(b.targets(a, late), true, new SerfOutcome<>());
    cluster.advance(Duration.ofSeconds(10));

    assertThat(b.view()).containsOnlyKeys("a", "b", "late");
    assertThat(b.seen.userEvents()).isEmpty();
  }

  @Test
  void aJoinThatFailedIgnoresNothingAfterwards() {
    Node a = cluster.start("a");
    a.serf.userEvent("deploy", Layer.bytes("v1"), true);
    Node b = cluster.start("b");
    a.cutOff();
    b.serf.join(b.targets(a), true, new SerfOutcome<>());
    cluster.advance(Duration.ofSeconds(1));
    a.reconnect();

    b.join(a);
    cluster.advance(Duration.ofSeconds(1));

    assertThat(b.seen.userEvents()).containsExactly("deploy@1=v1");
  }

  @Test
  void afterAJoinThatIgnoredOldEventsTheNextOneReplaysAgain() {
    Node a = cluster.start("a");
    Node b = cluster.start("b");
    b.serf.join(b.targets(a), true, new SerfOutcome<>());
    cluster.advance(Duration.ofSeconds(1));
    Node c = cluster.start("c");
    c.serf.userEvent("deploy", Layer.bytes("v3"), true);

    c.join(b);
    cluster.advance(Duration.ofSeconds(1));

    assertThat(b.seen.userEvents()).containsExactly("deploy@1=v3");
  }
}
