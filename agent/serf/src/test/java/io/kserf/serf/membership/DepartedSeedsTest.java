package io.kserf.serf.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import io.kserf.serf.SerfOutcome;
import io.kserf.serf.SerfTestCluster;
import io.kserf.serf.SerfTestCluster.Node;
import io.kserf.swim.Address;
import io.kserf.swim.membership.JoinTarget;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Members stop looking for a seed that has left the cluster or was removed from it. */
class DepartedSeedsTest {
  private final SerfTestCluster cluster = new SerfTestCluster();

  private static void seed(Node node, Address address) {
    node.serf.setSeeds(found -> found.accept(List.of(new JoinTarget("", address))), true);
  }

  @Test
  void aSeedThatHasLeftIsNotLookedFor() {
    List<Node> nodes = cluster.startJoined(SeedsInAClusterTest::shortMemory, "a", "b", "seed");
    Node seed = nodes.getLast();
    seed(nodes.getFirst(), seed.address);
    seed.serf.leave(new SerfOutcome<>());
    cluster.advance(Duration.ofSeconds(5));
    seed.crash();

    Node back = cluster.startAt(seed.address, "seed", settings -> settings);
    cluster.advance(Duration.ofHours(2));

    assertThat(nodes.getFirst().view()).containsOnlyKeys("a", "b");
    assertThat(back.view()).containsOnlyKeys("seed");
    assertThat(SeedsInAClusterTest.tries(nodes.getFirst())).isEmpty();
  }

  @Test
  void aSeedThatLeftAndCameBackIsLookedForWhenItFailsLater() {
    List<Node> nodes = cluster.startJoined(SeedsInAClusterTest::shortMemory, "a", "b", "seed");
    Node a = nodes.getFirst();
    Node seed = nodes.getLast();
    seed(a, seed.address);
    seed.serf.leave(new SerfOutcome<>());
    cluster.advance(Duration.ofSeconds(5));
    seed.crash();
    cluster.advance(Duration.ofHours(1));
    Node back = cluster.startAt(seed.address, "seed", settings -> settings);
    back.join(a);
    cluster.advance(Duration.ofHours(1));

    back.crash();
    cluster.advance(Duration.ofHours(1));
    cluster.startAt(seed.address, "seed", settings -> settings);
    cluster.advance(Duration.ofMinutes(10));

    assertThat(a.view()).contains(entry("seed", "alive"));
  }

  @Test
  void aMemberThatWasPrunedIsNotLookedFor() {
    assertNotLookedForAfter(a -> a.serf.forceLeave("lost", true, new SerfOutcome<>()), false);
  }

  @Test
  void aMemberThatWasForcedToLeaveIsNotLookedFor() {
    assertNotLookedForAfter(a -> a.serf.forceLeave("lost", false, new SerfOutcome<>()), false);
  }

  @Test
  void aMemberThatWasForcedToLeaveAfterItWasReapedIsNotLookedFor() {
    assertNotLookedForAfter(a -> a.serf.forceLeave("lost", false, new SerfOutcome<>()), true);
  }

  private interface Order {
    void give(Node node);
  }

  private void assertNotLookedForAfter(Order order, boolean afterReaping) {
    List<Node> nodes = cluster.startJoined(SeedsInAClusterTest::shortMemory, "a", "b", "lost");
    Node a = nodes.getFirst();
    seed(a, nodes.getLast().address);
    nodes.getLast().crash();
    cluster.advance(Duration.ofMinutes(1));
    if (afterReaping) {
      cluster.advance(Duration.ofMinutes(5));
    }
    order.give(a);
    cluster.advance(Duration.ofSeconds(10));
    nodes.forEach(node -> node.seen.log.clear());

    Node other = cluster.startAt(nodes.getLast().address, "lost", settings -> settings);
    cluster.advance(Duration.ofHours(2));

    assertThat(a.view()).containsOnlyKeys("a", "b");
    assertThat(other.view()).containsOnlyKeys("lost");
    assertThat(SeedsInAClusterTest.tries(a)).isEmpty();
    assertThat(SeedsInAClusterTest.tries(nodes.get(1))).isEmpty();
  }
}
