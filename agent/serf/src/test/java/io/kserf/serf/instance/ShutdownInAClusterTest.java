package io.kserf.serf.instance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kserf.serf.KeyResult;
import io.kserf.serf.QueryParams;
import io.kserf.serf.Replies;
import io.kserf.serf.SerfException;
import io.kserf.serf.SerfOutcome;
import io.kserf.serf.SerfState;
import io.kserf.serf.SerfTestCluster;
import io.kserf.serf.SerfTestCluster.Node;
import io.kserf.serf.TestSettings;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests what a shutdown cancels, reports and rejects. */
class ShutdownInAClusterTest {
  private final SerfTestCluster cluster = new SerfTestCluster();

  @Test
  void aShutdownClearsAllTimersAndEndsAllOperations() {
    Node a = cluster.start("a");
    Node gone = cluster.start("gone");
    gone.cutOff();
    var leave = new SerfOutcome<Void>();
    var query = new Replies();
    a.serf.query("load", new byte[0], QueryParams.DEFAULT, query);
    a.serf.leave(leave);

    gone.serf.shutdown();
    a.serf.shutdown();
    a.serf.shutdown();

    assertThat(leave.reported()).containsExactly("failed: this member has stopped");
    assertThat(query.received()).containsExactly("done");
    assertThat(a.serf.state()).isEqualTo(SerfState.SHUTDOWN);
    assertThat(a.seen.log).contains("[WARN] serf: Shutdown without a Leave");
    cluster.advance(Duration.ofMillis(1));
    assertThat(cluster.timers.waiting()).isZero();
  }

  @Test
  void anInstanceThatIsShutDownRejectsOperations() {
    Node a = cluster.start("a");
    a.serf.shutdown();
    var forced = new SerfOutcome<Void>();
    var tags = new SerfOutcome<Void>();
    var keys = new SerfOutcome<KeyResult>();

    a.serf.forceLeave("b", false, forced);
    a.serf.setTags(Map.of(), tags);
    a.serf.listKeys(keys);

    assertThat(forced.reported()).containsExactly("failed: this member has stopped");
    assertThat(tags.reported()).containsExactly("failed: this member has stopped");
    assertThat(keys.reported()).containsExactly("failed: this member has stopped");
    assertThatThrownBy(() -> a.serf.userEvent("deploy", new byte[0], false))
        .isInstanceOf(SerfException.class)
        .hasMessage("this member has stopped");
    assertThatThrownBy(() -> a.serf.query("load", new byte[0], QueryParams.DEFAULT, new Replies()))
        .isInstanceOf(SerfException.class)
        .hasMessage("this member has stopped");
  }

  @Test
  void coalescedEventsAreDeliveredAtShutdown() {
    Node a = cluster.start("a", TestSettings::coalesce);
    assertThat(a.seen.memberEvents()).isEmpty();

    a.serf.shutdown();

    assertThat(a.seen.memberEvents()).containsExactly("member-join a");
  }
}
