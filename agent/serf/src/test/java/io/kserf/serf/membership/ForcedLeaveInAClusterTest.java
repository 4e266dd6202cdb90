package io.kserf.serf.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import io.kserf.serf.SerfOutcome;
import io.kserf.serf.SerfTestCluster;
import io.kserf.serf.SerfTestCluster.Node;
import io.kserf.serf.Stranger;
import io.kserf.serf.TestSettings;
import io.kserf.serf.wire.LeaveIntent;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** One member marks another one as left. */
class ForcedLeaveInAClusterTest {
  private final SerfTestCluster cluster = new SerfTestCluster();

  @Test
  void aForcedLeaveTurnsAFailureIntoALeaveEverywhere() {
    List<Node> nodes = cluster.startJoined("a", "b", "c");
    nodes.getLast().crash();
    cluster.advance(Duration.ofSeconds(30));
    var outcome = new SerfOutcome<Void>();

    nodes.getFirst().serf.forceLeave("c", false, outcome);
    cluster.advance(Duration.ofSeconds(5));

    assertThat(outcome.reported()).containsExactly("done");
    assertThat(nodes.get(0).view()).contains(entry("c", "left"));
    assertThat(nodes.get(1).view()).contains(entry("c", "left"));
  }

  @Test
  void aPrunedMemberIsForgottenEverywhere() {
    List<Node> nodes = cluster.startJoined("a", "b", "c");
    nodes.getLast().crash();
    cluster.advance(Duration.ofSeconds(30));

    nodes.getFirst().serf.forceLeave("c", true, new SerfOutcome<>());
    cluster.advance(Duration.ofSeconds(5));

    assertThat(nodes.get(0).view()).doesNotContainKey("c");
    assertThat(nodes.get(1).view()).doesNotContainKey("c");
  }

  @Test
  void aPruneCompletesBeforeAMemberThatHasNotFailedIsRemoved() {
    List<Node> nodes = cluster.startJoined("a", "b", "c");
    nodes.getLast().cutOff();
    var outcome = new SerfOutcome<Void>();

    nodes.getFirst().serf.forceLeave("c", true, outcome);
    cluster.advance(Duration.ofSeconds(5));
    assertThat(outcome.reported()).containsExactly("done");
    assertThat(nodes.getFirst().view()).containsKey("c");
    cluster.advance(Duration.ofSeconds(5));

    assertThat(nodes.getFirst().view()).doesNotContainKey("c");
    assertThat(nodes.getFirst().seen.log)
        .anyMatch(line -> line.startsWith("[INFO] serf: EventMemberReap (forced): c "));
  }

  @Test
  void aForcedLeaveThatReachesNoMemberFails() {
    List<Node> nodes = cluster.startJoined(TestSettings::silent, "a", "b");
    var outcome = new SerfOutcome<Void>();

    nodes.getFirst().serf.forceLeave("ghost", false, outcome);
    assertThat(nodes.getFirst().serf.stats()).containsEntry("intent_queue", "1");
    cluster.advance(Duration.ofSeconds(5));

    assertThat(outcome.reported()).containsExactly("failed: timed out broadcasting node removal");
  }

  @Test
  void aMemberThatIsAloneForcesALeaveAtOnce() {
    Node a = cluster.start("a");
    var outcome = new SerfOutcome<Void>();

    a.serf.forceLeave("ghost", false, outcome);

    assertThat(outcome.reported()).containsExactly("done");
  }

  @Test
  void aForcedLeaveOfAnUnknownNameSucceeds() {
    List<Node> nodes = cluster.startJoined("a", "b");
    var outcome = new SerfOutcome<Void>();

    nodes.getFirst().serf.forceLeave("ghost", false, outcome);
    cluster.advance(Duration.ofSeconds(5));

    assertThat(outcome.reported()).containsExactly("done");
    assertThat(nodes.getLast().seen.log).contains("[DEBUG] serf: messageLeaveType: ghost");
  }

  @Test
  void aMemberThatIsAliveRefutesAForcedLeave() {
    List<Node> nodes = cluster.startJoined("a", "b", "c");

    nodes.getFirst().serf.forceLeave("c", false, new SerfOutcome<>());
    cluster.advance(Duration.ofSeconds(5));

    assertThat(nodes).allSatisfy(node -> assertThat(node.view()).contains(entry("c", "alive")));
  }

  @Test
  void aMemberThatAnswersIsNotPruned() {
    List<Node> nodes = cluster.startJoined("a", "b", "c");
    // The member cannot refute the leave, because it does not receive the intent.
    nodes.getFirst().lose(nodes.getLast().address);
    nodes.get(1).lose(nodes.getLast().address);
    Stranger.to(nodes.getFirst()).send(new LeaveIntent(1_000, "c", true));
    cluster.advance(Duration.ofMillis(500));
    nodes.getFirst().find(nodes.getLast().address);
    nodes.get(1).find(nodes.getLast().address);
    cluster.advance(Duration.ofSeconds(10));

    assertThat(nodes.getFirst().view()).containsKey("c");
  }
}
