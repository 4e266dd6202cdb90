package io.kserf.simulation.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kserf.serf.ClusterEvent;
import io.kserf.serf.ClusterEvent.Members.Kind;
import io.kserf.serf.MemberStatus;
import io.kserf.serf.QueueDepths;
import io.kserf.swim.wire.Message.NodeState;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that the oracles detect violations, which runs of a healthy cluster cannot show. */
class OraclesTest {
  private final VirtualCluster cluster = new VirtualCluster(1, 3);

  private void form() {
    cluster.form(Duration.ofMillis(50));
    assertThat(cluster.runUntilViewsAgree(Duration.ofMinutes(1))).isTrue();
  }

  private ClusterEvent members(Kind kind) {
    return new ClusterEvent.Members(kind, List.of(cluster.process(1).serf().localMember()));
  }

  @ParameterizedTest
  @CsvSource({"JOIN", "REAP"})
  void aMemberThatIsAliveCanNeitherJoinNorBeForgotten(Kind kind) {
    form();
    var history = new EventHistory(cluster.views());
    history.onBoot(0);
    assertThatThrownBy(() -> history.onEvent(0, members(kind)))
        .isInstanceOf(OracleViolatedException.class)
        .hasMessageContaining("n1, which was ALIVE");
  }

  @Test
  void aFailedMemberCannotFailAgain() {
    form();
    ClusterEvent failed = members(Kind.FAILED);
    cluster.host(1).crash();
    assertThat(cluster.runUntilAllSee(1, MemberStatus.FAILED, Duration.ofMinutes(1))).isTrue();
    var history = new EventHistory(cluster.views());
    history.onBoot(0);
    assertThatThrownBy(() -> history.onEvent(0, failed)).hasMessageContaining("was FAILED");
  }

  @Test
  void aMemberCannotReportALowerIncarnationThanBefore() {
    var incarnations = new Incarnations(cluster);
    incarnations.onBoot(0);
    incarnations.inspect(0, List.of(alive("n1", 5), alive("n2", 7)));
    incarnations.inspect(0, List.of(alive("n1", 5), alive("n2", 8)));
    assertThatThrownBy(() -> incarnations.inspect(0, List.of(alive("n2", 7))))
        .isInstanceOf(OracleViolatedException.class)
        .hasMessageContaining("n0 lowers the incarnation of n2 from 8 to 7");
  }

  private static NodeState alive(String name, long incarnation) {
    return new NodeState(name, new byte[4], 7946, null, incarnation, 0, null);
  }

  @Test
  void aMemberThatWasForgottenMayComeBackWithAnyIncarnation() {
    form();
    var incarnations = new Incarnations(cluster);
    incarnations.onBoot(0);
    incarnations.inspect(0, List.of(alive("n1", 5)));
    incarnations.onEvent(0, members(Kind.JOIN));
    incarnations.inspect(0, List.of(alive("n1", 1)));
  }

  @Test
  void aHealthyMemberCannotStayFailedForTwoPushPullPeriods() {
    cluster.setSerfSettings(serf -> serf.withReconnectInterval(Duration.ofDays(1)));
    form();
    cluster.host(1).crash();
    // Until then the others still gossip to it.
    cluster.run(Duration.ofMinutes(2));
    cluster.host(1).start();

    cluster.run(cluster.pushPullPeriod().multipliedBy(2));
    assertThatThrownBy(() -> cluster.run(Duration.ofSeconds(2)))
        .isInstanceOf(OracleViolatedException.class)
        .hasMessageContaining("n1 stays failed for n0");
  }

  @Test
  void aMemberCannotSendMoreThanItsBudget() {
    form();
    // There was no earlier inspection, so the packets of a whole hour count as sent within one
    // second.
    cluster.run(Duration.ofHours(1));
    var budgets = new Budgets(cluster);
    assertThatThrownBy(budgets::inspect)
        .isInstanceOf(OracleViolatedException.class)
        .hasMessageContaining("bytes of UDP in one second");
  }

  @ParameterizedTest
  @CsvSource({"65537, 0, 0, 0", "0, 4097, 0, 0", "0, 0, 4097, 0", "0, 0, 0, 4097"})
  void aQueueCannotExceedItsBound(int membership, int intents, int events, int queries) {
    Budgets.checkQueues(0, new QueueDepths(65_536, 4_096, 4_096, 4_096));
    var depths = new QueueDepths(membership, intents, events, queries);
    assertThatThrownBy(() -> Budgets.checkQueues(0, depths))
        .isInstanceOf(OracleViolatedException.class);
  }

  @Test
  void noUserEventComesTwiceToOneProcess() {
    var history = new EventHistory(cluster.views());
    history.onBoot(0);
    var event = new ClusterEvent.User(7, "deploy", new byte[1], false);
    history.onEvent(0, event);
    history.onEvent(0, new ClusterEvent.User(8, "deploy", new byte[1], false));
    assertThatThrownBy(() -> history.onEvent(0, event)).hasMessageContaining("deploy again");
    history.onBoot(0);
    history.onEvent(0, event);
  }
}
