package io.kserf.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.serf.MemberStatus;
import io.kserf.simulation.cluster.VirtualCluster;
import io.kserf.swim.SwimConfig;
import io.kserf.swim.SwimConfig.Profile;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests clusters of a few members, the most common size. With Serf's retransmission limit, a member
 * misses a join in one in three clusters of eight on a single host, and in one in twenty on a
 * network.
 */
class SmallClusterTest {
  @ParameterizedTest
  @CsvSource({
    "LOCAL, 3, 20",
    "LOCAL, 5, 20",
    "LOCAL, 8, 20",
    "LAN, 3, 100",
    "LAN, 5, 100",
    "LAN, 8, 100"
  })
  void noMemberMissesAJoin(Profile profile, int size, int clusters) {
    for (long seed = 0; seed < clusters; seed++) {
      var cluster =
          new VirtualCluster(
              seed, size, lan -> SwimConfig.of(profile, lan.name(), lan.advertise()));
      cluster.form(Duration.ofMillis(5 + seed % 100));
      assertThat(cluster.runUntilViewsAgree(Duration.ofSeconds(5)))
          .as("one view without a push/pull, seed %d", seed)
          .isTrue();
    }
  }

  /**
   * memberlist takes at least 13 seconds, because it waits for a confirmation from the member that
   * crashed first.
   */
  @ParameterizedTest
  @ValueSource(ints = {3, 4})
  void aSecondCrashIsNoticedAsFastAsTheFirst(int size) {
    for (long seed = 0; seed < 50; seed++) {
      var cluster = new VirtualCluster(seed, size);
      cluster.form(Duration.ofMillis(100));
      for (int crashed = 1; crashed <= 2; crashed++) {
        cluster.run(Duration.ofSeconds(10));
        cluster.host(crashed).crash();
        assertThat(cluster.runUntilAllSee(crashed, MemberStatus.FAILED, Bounds.detection(3)))
            .as("crash %d is noticed, seed %d", crashed, seed)
            .isTrue();
      }
    }
  }
}
