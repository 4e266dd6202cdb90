package io.kserf.serf.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import io.kserf.serf.SerfOutcome;
import io.kserf.serf.SerfState;
import io.kserf.serf.SerfTestCluster;
import io.kserf.serf.SerfTestCluster.Node;
import io.kserf.serf.TestSettings;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests graceful leaves. */
class LeavingInAClusterTest {
  private final SerfTestCluster cluster = new SerfTestCluster();

  @Test
  void aMemberThatLeavesHasLeft() {
    List<Node> nodes = cluster.startJoined("a", "b", "c");
    var outcome = new SerfOutcome<Void>();

    nodes.getLast().serf.leave(outcome);
    assertThat(nodes.getLast().serf.state()).isEqualTo(SerfState.LEAVING);
    cluster.advance(Duration.ofSeconds(10));

    assertThat(outcome.reported()).containsExactly("done");
    assertThat(nodes.getLast().serf.state()).isEqualTo(SerfState.LEFT);
    assertThat(nodes.getFirst().view()).contains(entry("b", "alive"), entry("c", "left"));
    assertThat(nodes.getFirst().seen.memberEvents())
        .endsWith("member-leave c")
        .doesNotContain("member-failed c");
  }

  @Test
  void aMemberThatBeginsToLeaveIsAChangeWithoutAnEvent() {
    List<Node> nodes = cluster.startJoined("a", "b");
    Node a = nodes.getFirst();
    cluster.advance(Duration.ofSeconds(10));
    int changes = a.seen.memberChanges;
    List<String> events = a.seen.memberEvents();

    nodes.getLast().serf.leave(new SerfOutcome<>());
    cluster.advance(Duration.ofMillis(500));

    assertThat(a.view()).contains(entry("b", "leaving"));
    assertThat(a.seen.memberEvents()).isEqualTo(events);
    assertThat(a.seen.memberChanges).isEqualTo(changes + 1);
  }

  @Test
  void aLeaveWaitsASecondForItsMessagesToSpread() {
    List<Node> nodes = cluster.startJoined("a", "b");
    var outcome = new SerfOutcome<Void>();
    nodes.getLast().serf.leave(outcome);

    cluster.advance(Duration.ofMillis(1_000));
    assertThat(outcome.reported()).isEmpty();
    cluster.advance(Duration.ofSeconds(4));

    assertThat(outcome.reported()).containsExactly("done");
  }

  @Test
  void aMemberThatIsAloneLeavesAfterASecond() {
    Node a = cluster.start("a");
    var outcome = new SerfOutcome<Void>();

    a.serf.leave(outcome);
    cluster.advance(Duration.ofMillis(999));
    assertThat(outcome.reported()).isEmpty();
    cluster.advance(Duration.ofMillis(2));

    assertThat(outcome.reported()).containsExactly("done");
  }

  @Test
  void aLeaveThatReachesNoMemberStillEnds() {
    List<Node> nodes = cluster.startJoined("a", "b");
    Node b = nodes.getLast();
    b.cutOff();
    var outcome = new SerfOutcome<Void>();

    b.serf.leave(outcome);
    cluster.advance(Duration.ofSeconds(12));

    assertThat(outcome.reported()).containsExactly("done");
  }

  @Test
  void aLeaveWaitsForItsBroadcastsNoLongerThanTheirTimeouts() {
    List<Node> nodes = cluster.startJoined(TestSettings::silent, "a", "b");
    Node a = nodes.getFirst();
    var outcome = new SerfOutcome<Void>();

    a.serf.leave(outcome);
    cluster.advance(Duration.ofMillis(10_999));
    assertThat(outcome.reported()).isEmpty();
    cluster.advance(Duration.ofMillis(1));

    assertThat(outcome.reported()).containsExactly("done");
    assertThat(a.serf.state()).isEqualTo(SerfState.LEFT);
    assertThat(a.seen.log)
        .contains(
            "[WARN] serf: timeout while waiting for graceful leave",
            "[WARN] serf: timeout waiting for leave broadcast");
  }

  @Test
  void aShutdownInTheMiddleOfALeaveEndsIt() {
    List<Node> nodes = cluster.startJoined(TestSettings::silent, "a", "b");
    Node a = nodes.getFirst();
    var outcome = new SerfOutcome<Void>();
    a.serf.leave(outcome);
    cluster.advance(Duration.ofSeconds(6));

    a.serf.shutdown();
    cluster.advance(Duration.ofSeconds(10));

    assertThat(outcome.reported()).containsExactly("failed: this member has stopped");
    assertThat(a.serf.state()).isEqualTo(SerfState.SHUTDOWN);
  }

  @Test
  void oneLeaveIsEnough() {
    List<Node> nodes = cluster.startJoined("a", "b");
    var first = new SerfOutcome<Void>();
    var second = new SerfOutcome<Void>();
    var third = new SerfOutcome<Void>();

    nodes.getLast().serf.leave(first);
    nodes.getLast().serf.leave(second);
    cluster.advance(Duration.ofSeconds(10));
    nodes.getLast().serf.leave(third);

    assertThat(second.reported()).containsExactly("failed: Leave already in progress");
    assertThat(third.reported()).containsExactly("done");
    nodes.getLast().serf.shutdown();
    var late = new SerfOutcome<Void>();
    nodes.getLast().serf.leave(late);
    assertThat(late.reported()).containsExactly("failed: Leave called after Shutdown");
  }

  @Test
  void aMemberThatHasLeftCannotJoin() {
    List<Node> nodes = cluster.startJoined("a", "b");
    nodes.getLast().serf.leave(new SerfOutcome<>());

    SerfOutcome<Integer> outcome = nodes.getLast().join(nodes.getFirst());

    assertThat(outcome.reported())
        .containsExactly("failed: Serf can't Join after Leave or Shutdown");
  }
}
