package io.kserf.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.serf.MemberStatus;
import io.kserf.serf.runtime.SerfEngineConfig;
import io.kserf.simulation.cluster.SerfProcess;
import io.kserf.simulation.cluster.VirtualCluster;
import io.kserf.swim.membership.JoinTarget;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A partitioned cluster becomes one again by itself, whatever split it and for how long. */
class PartitionTest {
  private static final Duration MEMORY = Duration.ofMinutes(3);

  /** The longest pause between two attempts to rejoin, and the time that the join takes. */
  private static final Duration SEARCH = Duration.ofMinutes(10);

  private final List<VirtualHost<SerfProcess>> seeds = new ArrayList<>();

  private static SerfEngineConfig forgetful(SerfEngineConfig settings) {
    return settings.withReconnectTimeout(MEMORY).withTombstoneTimeout(MEMORY);
  }

  private static VirtualCluster formed(VirtualCluster cluster) {
    cluster.form(Duration.ofMillis(100));
    assertThat(cluster.runUntilViewsAgree(Bounds.convergence(cluster.hosts().size()))).isTrue();
    return cluster;
  }

  private void startWithSeeds(VirtualHost<SerfProcess> host) {
    host.start();
    host.process().serf().setSeeds(found -> found.accept(addresses()), true);
  }

  /** The addresses that a name service would return now. */
  private List<JoinTarget> addresses() {
    return seeds.stream().map(seed -> new JoinTarget("", seed.address())).toList();
  }

  private void assertComesTogether(VirtualCluster cluster) {
    Duration limit = SEARCH.plus(Bounds.convergence(cluster.hosts().size()));
    assertThat(cluster.runUntilViewsAgree(limit))
        .as(() -> "views:\n" + String.join("\n", cluster.network().trace().lines()))
        .isTrue();
  }

  @Test
  void afterATotalOutageSeedsAreEnough() {
    var cluster = formed(new VirtualCluster(1, 12));
    seeds.addAll(cluster.hosts().subList(0, 3));
    cluster.hosts().forEach(VirtualHost::crash);

    for (int i : shuffled(cluster)) {
      startWithSeeds(cluster.host(i));
      cluster.run(Duration.ofSeconds(cluster.network().random().nextInt(300)));
    }

    assertComesTogether(cluster);
  }

  /**
   * Each member has seen others fail before it crashed itself, so that no snapshot contains all
   * members.
   */
  @Test
  void afterATotalOutageSnapshotsAreEnoughEvenAfterTheReconnectTimeout() {
    var cluster = new VirtualCluster(1, 6);
    cluster.setSerfSettings(settings -> settings.withReconnectTimeout(Duration.ofHours(1)));
    cluster.keepSnapshots();
    formed(cluster);
    for (int i : shuffled(cluster)) {
      cluster.host(i).crash();
      cluster.run(Duration.ofSeconds(20));
    }

    List<Integer> order = shuffled(cluster);
    cluster.host(order.getFirst()).start();
    cluster.run(Duration.ofHours(2));
    for (int i : order.subList(1, order.size())) {
      cluster.host(i).start();
      cluster.run(Duration.ofSeconds(cluster.network().random().nextInt(300)));
    }

    assertComesTogether(cluster);
  }

  private static List<Integer> shuffled(VirtualCluster cluster) {
    var order = new ArrayList<Integer>();
    for (int i = 0; i < cluster.hosts().size(); i++) {
      order.add(cluster.network().random().nextInt(order.size() + 1), i);
    }
    return order;
  }

  @ParameterizedTest
  @CsvSource({"4, 1", "20, 1", "20, 2"})
  void aPartitionIsNoticedAndHealsByItself(int size, long seed) {
    var cluster = formed(new VirtualCluster(seed, size));
    var side = cluster.hosts().subList(0, size / 2);
    cluster.network().partition(side);
    assertThat(cluster.runUntilAllSee(0, MemberStatus.ALIVE, Duration.ZERO)).isTrue();
    cluster.run(Bounds.detection(size).plusSeconds(60));
    for (int i = 0; i < size; i++) {
      for (int j = 0; j < size; j++) {
        boolean together = i < size / 2 == j < size / 2;
        assertThat(cluster.process(i).view())
            .containsEntry("n" + j, together ? MemberStatus.ALIVE : MemberStatus.FAILED);
      }
    }
    cluster.network().heal();
    // The reconnector picks one failed member every 30 s, with a probability.
    assertThat(cluster.runUntilViewsAgree(Duration.ofMinutes(5))).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"10, 5, 1", "10, 1, 1", "12, 2, 1", "2, 1, 1"})
  void aPartitionThatOutlastsTheReconnectTimeoutHealsByItself(int size, int cut, long seed) {
    var cluster = new VirtualCluster(seed, size);
    cluster.setSerfSettings(PartitionTest::forgetful);
    formed(cluster);
    cluster.network().partition(cluster.hosts().subList(0, cut));
    cluster.run(Duration.ofMinutes(25));
    for (int i = 0; i < size; i++) {
      assertThat(cluster.process(i).view()).hasSize(i < cut ? cut : size - cut);
    }

    cluster.network().heal();

    assertComesTogether(cluster);
  }

  @Test
  void aClusterWhoseFirstJoinReachedOnlyOneHalfBecomesOne() {
    var cluster = new VirtualCluster(1, 8);
    cluster.hosts().forEach(VirtualHost::start);
    for (int i = 1; i < 8; i++) {
      cluster.join(cluster.host(i), cluster.host(i < 4 ? 0 : 4));
      if (i == 4) {
        // The seed of the second half has only reached itself.
        assertThat(cluster.process(4).view()).hasSize(1);
      }
    }
    cluster.run(Duration.ofSeconds(30));
    assertThat(cluster.process(1).view()).hasSize(4);
    seeds.addAll(List.of(cluster.host(0), cluster.host(4)));

    cluster.process(1).serf().setSeeds(found -> found.accept(addresses()), true);

    assertComesTogether(cluster);
  }

  @Test
  void seedsThatWereAllReplacedAreFoundByTheirNames() {
    var cluster = new VirtualCluster(1, 5);
    cluster.setSerfSettings(PartitionTest::forgetful);
    seeds.addAll(cluster.hosts().subList(0, 2));
    cluster.hosts().forEach(this::startWithSeeds);
    assertComesTogether(cluster);
    cluster.network().partition(cluster.hosts().subList(4, 5));
    cluster.host(0).crash();
    cluster.host(1).crash();
    cluster.run(Duration.ofMinutes(30));
    assertThat(cluster.process(4).view()).hasSize(1);

    seeds.clear();
    seeds.addAll(List.of(cluster.add("new0"), cluster.add("new1")));
    seeds.forEach(this::startWithSeeds);
    cluster.network().heal();

    assertComesTogether(cluster);
  }

  @Test
  void aMemberThatLeftDuringThePartitionIsNotJoinedAgain() {
    var cluster = new VirtualCluster(1, 6);
    cluster.setSerfSettings(settings -> settings.withReconnectTimeout(MEMORY));
    formed(cluster);
    cluster.network().partition(cluster.hosts().subList(0, 3));
    cluster.run(Duration.ofMinutes(10));
    assertThat(cluster.process(5).view()).hasSize(3);
    cluster.process(0).serf().leave(new SimulatedOutcome<>());
    cluster.run(Duration.ofSeconds(10));
    cluster.host(0).crash();

    cluster.network().heal();
    assertComesTogether(cluster);
    // Each member receives the leave in its own push/pull with a member of the other side.
    cluster.run(Duration.ofMinutes(10));
    cluster.host(0).start();
    cluster.run(Duration.ofMinutes(30));

    assertThat(cluster.process(0).view()).isEqualTo(Map.of("n0", MemberStatus.ALIVE));
    assertThat(cluster.process(5).view()).doesNotContainKey("n0");
  }
}
