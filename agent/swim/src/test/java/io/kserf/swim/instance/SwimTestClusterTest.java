package io.kserf.swim.instance;

import static io.kserf.swim.table.MemberState.ALIVE;
import static io.kserf.swim.table.MemberState.DEAD;
import static io.kserf.swim.table.MemberState.LEFT;
import static io.kserf.swim.table.MemberState.SUSPECT;
import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.swim.Outcome;
import io.kserf.swim.table.MemberState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SwimTestClusterTest {
  private final SwimTestCluster cluster = new SwimTestCluster();
  private final SwimTestCluster.Node a = cluster.start("a", 1);
  private final SwimTestCluster.Node b = cluster.start("b", 2);
  private final SwimTestCluster.Node c = cluster.start("c", 3);

  @AfterEach
  void noMemberHadAnInternalError() {
    assertThat(cluster.errors()).isEmpty();
  }

  @Test
  void twoMembersKnowEachOtherAfterAJoin() {
    assertThat(cluster.join(b, a)).containsExactly("ok 1");

    assertThat(a.view()).isEqualTo(Map.of("a", ALIVE, "b", ALIVE));
    assertThat(b.view()).isEqualTo(a.view());
    assertThat(a.delegate.events).containsExactly("join a", "join b");
  }

  @Test
  void gossipSpreadsAMemberThatJoinedElsewhere() {
    cluster.join(b, a);
    cluster.join(c, b);
    cluster.time.advanceMillis(1000);

    assertThat(a.view()).isEqualTo(Map.of("a", ALIVE, "b", ALIVE, "c", ALIVE));
    assertThat(a.delegate.events).containsExactly("join a", "join b", "join c");
  }

  @Test
  void aCrashIsNoticedByAllOthers() {
    joinAll();
    c.crash();
    cluster.time.advance(Duration.ofSeconds(15));

    assertThat(a.view()).containsEntry("c", DEAD);
    assertThat(b.view()).containsEntry("c", DEAD);
    assertThat(a.delegate.events).contains("failed c");
    assertThat(a.swim.livingCount()).isEqualTo(2);
  }

  @Test
  void aCrashedMemberComesBackWithAHigherIncarnation() {
    joinAll();
    c.crash();
    cluster.time.advance(Duration.ofSeconds(15));
    var again = cluster.start("c", 3);
    assertThat(cluster.join(again, a)).containsExactly("ok 1");
    cluster.time.advance(Duration.ofSeconds(5));

    assertThat(a.view()).containsEntry("c", ALIVE);
    assertThat(b.view()).containsEntry("c", ALIVE);
    assertThat(a.delegate.events).endsWith("failed c", "join c");
    assertThat(again.swim.self().incarnation()).isEqualTo(2);
  }

  @Test
  void aLeaveIsNoticedByAllOthersAndIsNoFailure() {
    joinAll();
    var left = new Outcome<Void>();
    c.swim.leave(Duration.ofSeconds(5), left);
    cluster.time.advance(Duration.ofSeconds(2));
    c.crash();
    cluster.time.advance(Duration.ofSeconds(20));

    assertThat(left.all()).containsExactly("ok");
    assertThat(a.view()).containsEntry("c", LEFT);
    assertThat(b.view()).containsEntry("c", LEFT);
    assertThat(b.delegate.events).endsWith("left c");
  }

  @Test
  void aMemberThatOneOtherCannotReachStaysAlive() {
    joinAll();
    cluster.cut(a, c);
    cluster.time.advance(Duration.ofMinutes(2));

    assertThat(a.view()).containsEntry("c", ALIVE);
    assertThat(b.view()).isEqualTo(a.view());
    assertThat(a.delegate.events).doesNotContain("failed c");
  }

  @Test
  void aMemberThatIsReachableAgainRefutesItsDeathAtOnce() {
    joinAll();
    cutOff(c);
    runUntil(a, "c", DEAD);

    // The dead message is also sent to the dead member for a while.
    cluster.heal();
    cluster.time.advance(Duration.ofSeconds(2));

    assertThat(a.view()).containsEntry("c", ALIVE);
    assertThat(b.view()).containsEntry("c", ALIVE);
    assertThat(a.delegate.events).endsWith("failed c", "join c");
  }

  @Test
  void pushPullRepairsWhatGossipHasMissed() {
    joinAll();
    cutOff(c);
    runUntil(c, "b", DEAD);
    runUntil(a, "c", DEAD);
    cluster.heal();
    cluster.time.advance(Duration.ofMinutes(3));

    assertThat(List.of(a.view(), b.view(), c.view()))
        .containsOnly(Map.of("a", ALIVE, "b", ALIVE, "c", ALIVE));
  }

  @Test
  void aSuspectThatIsReachableAgainNeverFails() {
    joinAll();
    cutOff(c);
    runUntil(a, "c", SUSPECT);
    cluster.heal();
    cluster.time.advance(Duration.ofSeconds(10));

    assertThat(a.view()).containsEntry("c", ALIVE);
    assertThat(a.delegate.events).containsExactly("join a", "join b", "join c");
  }

  @Test
  void newMetaReachesAllOthers() {
    joinAll();
    var updated = new Outcome<Void>();
    b.delegate.meta = new byte[] {1, 2, 3};
    b.swim.updateMeta(Duration.ofSeconds(5), updated);
    cluster.time.advance(Duration.ofSeconds(3));

    assertThat(updated.all()).containsExactly("ok");
    assertThat(a.swim.member("b").meta()).containsExactly(1, 2, 3);
    assertThat(c.delegate.events).endsWith("update b");
  }

  private void cutOff(SwimTestCluster.Node node) {
    cluster.cut(a, node);
    cluster.cut(b, node);
  }

  private void runUntil(SwimTestCluster.Node observer, String member, MemberState state) {
    for (int i = 0; observer.view().get(member) != state; i++) {
      assertThat(i).as("steps until " + member + " is " + state).isLessThan(1000);
      cluster.time.advanceMillis(50);
    }
  }

  private void joinAll() {
    cluster.join(b, a);
    cluster.join(c, a);
    cluster.time.advance(Duration.ofSeconds(1));
  }
}
