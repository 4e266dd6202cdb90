package io.kserf.serf.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import io.kserf.serf.SerfTestCluster;
import io.kserf.serf.SerfTestCluster.Node;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests how failed members return. */
class ReconnectInAClusterTest {
  private final SerfTestCluster cluster = new SerfTestCluster();

  @Test
  void aFailedMemberIsTriedAgainUntilItIsBack() {
    List<Node> nodes = cluster.startJoined("a", "b");
    Node b = nodes.getLast();
    b.cutOff();
    cluster.advance(Duration.ofMinutes(2));
    assertThat(nodes.getFirst().view()).contains(entry("b", "failed"));

    b.reconnect();
    cluster.advance(Duration.ofMinutes(2));

    assertThat(nodes.getFirst().view()).contains(entry("b", "alive"));
    assertThat(b.view()).contains(entry("a", "alive"));
    assertThat(nodes.getFirst().seen.log)
        .contains("[INFO] serf: attempting reconnect to b 10.0.0.2:7946");
  }

  @Test
  void aReconnectSendsNoJoinIntent() {
    List<Node> nodes = cluster.startJoined("a", "b");
    Node b = nodes.getLast();
    b.cutOff();
    cluster.advance(Duration.ofMinutes(2));
    b.seen.log.clear();

    b.reconnect();
    cluster.advance(Duration.ofMinutes(2));

    assertThat(b.view()).contains(entry("a", "alive"));
    assertThat(b.seen.log).noneMatch(line -> line.contains("messageJoinType"));
  }

  @Test
  void theClusterTriesAFailedMemberAboutOnceEveryInterval() {
    List<Node> nodes = cluster.startJoined("a", "b", "c", "d", "e");
    nodes.getLast().crash();
    cluster.advance(Duration.ofHours(1));

    long attempts = nodes.stream().mapToLong(node -> logged(node, "attempting reconnect")).sum();
    long forgone = nodes.stream().mapToLong(node -> logged(node, "forgoing reconnect")).sum();

    assertThat(attempts).isBetween(80L, 160L);
    assertThat(attempts + forgone).isBetween(470L, 480L);
    assertThat(logged(nodes.getFirst(), "failed to join 10.0.0.5:7946")).isPositive();
  }

  private static long logged(Node node, String text) {
    return node.seen.log.stream().filter(line -> line.contains(text)).count();
  }

  @Test
  void aMemberThatComesBackUnderItsNameIsAliveAgain() {
    List<Node> nodes = cluster.startJoined("a", "b", "c");
    nodes.getLast().crash();
    cluster.advance(Duration.ofSeconds(30));

    Node back = cluster.startAt(nodes.getLast().address, "c", settings -> settings);
    back.join(nodes.getFirst());
    cluster.advance(Duration.ofSeconds(10));

    assertThat(nodes.getFirst().view()).contains(entry("c", "alive"));
    assertThat(nodes.get(1).view()).contains(entry("c", "alive"));
  }
}
