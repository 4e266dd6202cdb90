package io.kserf.simulation.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.serf.ClusterEvent.Members.Kind;
import io.kserf.serf.MemberStatus;
import io.kserf.simulation.Bounds;
import io.kserf.simulation.NetworkConditions;
import io.kserf.simulation.SimulatedOutcome;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks properties of a cluster of production engines that must hold for every seed. */
class VirtualClusterTest {
  private static final byte[] KEY = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16};

  private static VirtualCluster formed(long seed, int size, byte[]... keys) {
    var cluster = new VirtualCluster(seed, size, keys);
    cluster.form(Duration.ofMillis(100));
    assertThat(cluster.runUntilViewsAgree(Bounds.convergence(size))).as("views agree").isTrue();
    return cluster;
  }

  @ParameterizedTest
  @CsvSource({"3, 1", "3, 2", "20, 1", "20, 2", "50, 1"})
  void viewsConvergeAfterJoins(int size, long seed) {
    var cluster = formed(seed, size);
    cluster.run(Duration.ofSeconds(10));
    for (var host : cluster.hosts()) {
      assertThat(host.process().view()).hasSize(size);
      for (var other : cluster.hosts()) {
        assertThat(host.process().count(Kind.JOIN, other.name())).isEqualTo(1);
        assertThat(host.process().count(Kind.FAILED, other.name())).isZero();
      }
    }
  }

  @Test
  void membersThatAllJoinAtOnceConverge() {
    var cluster = new VirtualCluster(1, 50);
    cluster.form(Duration.ZERO);
    assertThat(cluster.runUntilViewsAgree(Bounds.convergence(50))).isTrue();
  }

  @Test
  void anEncryptedClusterConverges() {
    formed(1, 10, KEY);
  }

  @Test
  void aMemberWithoutTheClustersKeyStaysOutsideAndLogsWhy() {
    var cluster = formed(1, 3, KEY);
    for (byte[][] keys : new byte[][][] {{}, {new byte[16]}}) {
      var stranger = cluster.add("stranger" + keys.length, keys);
      stranger.start();
      cluster.join(stranger, cluster.host(0));
      cluster.run(Duration.ofSeconds(30));
      assertThat(stranger.process().view()).containsOnlyKeys(stranger.name());
      assertThat(cluster.process(0).view()).containsOnlyKeys("n0", "n1", "n2");
      stranger.crash();
    }
    assertThat(cluster.network().trace().lines())
        .anyMatch(line -> says(line, "stranger0", "encryption is not configured"))
        .anyMatch(line -> says(line, "stranger1", "no installed keys could decrypt"));
  }

  private static boolean says(String line, String host, String text) {
    return line.contains(host + ": ") && line.contains(text);
  }

  @ParameterizedTest
  @CsvSource({"3, 1", "3, 2", "20, 1", "20, 2", "50, 1"})
  void allMembersNoticeACrashInTime(int size, long seed) {
    var cluster = formed(seed, size);
    cluster.run(Duration.ofSeconds(5));
    cluster.host(size / 2).crash();
    assertThat(cluster.runUntilAllSee(size / 2, MemberStatus.FAILED, Bounds.detection(size)))
        .as("noticed within %s", Bounds.detection(size))
        .isTrue();
    for (var host : cluster.hosts()) {
      for (int other = 0; host.isRunning() && other < size; other++) {
        assertThat(host.process().count(Kind.FAILED, "n" + other))
            .isEqualTo(other == size / 2 ? 1 : 0);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 20})
  void aCrashedMemberThatComesBackIsAliveEverywhere(int size) {
    var cluster = formed(3, size);
    cluster.host(1).crash();
    assertThat(cluster.runUntilAllSee(1, MemberStatus.FAILED, Bounds.detection(size))).isTrue();
    cluster.host(1).start();
    cluster.join(cluster.host(1), cluster.host(0));
    assertThat(cluster.runUntilViewsAgree(Bounds.convergence(size))).isTrue();
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 20})
  void aMemberThatIsBackBeforeItWasMissedIsNotLost(int size) {
    var cluster = formed(3, size);
    cluster.host(1).crash();
    cluster.run(Duration.ofMillis(700));
    cluster.host(1).start();
    cluster.join(cluster.host(1), cluster.host(0));
    cluster.run(Duration.ofSeconds(60));
    assertThat(cluster.runUntilViewsAgree(Duration.ZERO)).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"3, 1", "20, 1", "50, 1"})
  void aGracefulLeaveIsALeaveEverywhereAndNeverAFailure(int size, long seed) {
    var cluster = formed(seed, size);
    var leave = new SimulatedOutcome<Void>();
    cluster.process(1).serf().leave(leave);
    assertThat(cluster.network().time().runUntil(leave::isOver, Duration.ofSeconds(30))).isTrue();
    assertThat(leave.succeeded()).isTrue();
    cluster.host(1).crash();
    assertThat(cluster.runUntilAllSee(1, MemberStatus.LEFT, Duration.ofSeconds(10))).isTrue();
    cluster.run(Duration.ofSeconds(60));
    for (var host : cluster.hosts()) {
      if (host.isRunning()) {
        assertThat(host.process().view()).containsEntry("n1", MemberStatus.LEFT);
        assertThat(host.process().count(Kind.LEAVE, "n1")).isEqualTo(1);
        assertThat(host.process().count(Kind.FAILED, "n1")).isZero();
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"10, 1", "30, 1"})
  void withTwentyPercentLossNoHealthyMemberStaysFailed(int size, long seed) {
    var cluster = formed(seed, size);
    var lossy = NetworkConditions.lan().withLoss(0.2).withDuplication(0.05).withDelayed(0.05);
    cluster.network().setConditions(lossy);
    cluster.run(Duration.ofMinutes(3));
    assertThat(cluster.runUntilViewsAgree(Duration.ofMinutes(2))).isTrue();
  }

  /** The shortest suspicion takes 5.2 s, but three times as long while the port is open. */
  @ParameterizedTest
  @ValueSource(longs = {2, 3, 4})
  void aMemberThatPausesForAMomentIsSuspectedButRefutesInTime(long seed) {
    var cluster = formed(seed, 20);
    cluster.host(1).pause(Duration.ofSeconds(10));
    cluster.run(Duration.ofMinutes(1));
    assertThat(cluster.network().trace().lines())
        .anyMatch(line -> says(line, "n1", "Refuting a suspect"));
    for (var host : cluster.hosts()) {
      assertThat(host.process().count(Kind.FAILED, "n1")).isZero();
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void aMemberThatPausesForLongIsFailedAndThenAliveAgain(long seed) {
    var cluster = formed(seed, 20);
    cluster.host(1).pause(Duration.ofSeconds(20));
    cluster.run(Duration.ofSeconds(19));
    assertThat(cluster.process(0).view()).containsEntry("n1", MemberStatus.FAILED);
    assertThat(cluster.runUntilViewsAgree(Bounds.convergence(20))).isTrue();
  }

  @Test
  void aBrokenLinkBetweenTwoMembersCostsNeither() {
    var cluster = formed(1, 10);
    cluster.network().sever(cluster.host(1), cluster.host(2));
    cluster.network().sever(cluster.host(2), cluster.host(1));
    cluster.run(Duration.ofMinutes(2));
    for (var host : cluster.hosts()) {
      assertThat(host.process().count(Kind.FAILED, "n1")).isZero();
      assertThat(host.process().count(Kind.FAILED, "n2")).isZero();
    }
  }

  @Test
  void aUserEventIsDeliveredOnceToEveryMember() {
    var cluster = formed(1, 50);
    cluster.network().setConditions(NetworkConditions.lan().withDuplication(0.3).withDelayed(0.2));
    cluster.process(7).serf().userEvent("deploy", new byte[] {1, 2, 3}, false);
    // Gossip misses a member about once in a few hundred events. A push/pull then delivers the
    // event.
    cluster.run(Duration.ofMinutes(3));
    for (var host : cluster.hosts()) {
      assertThat(host.process().userEvents()).containsExactly("deploy");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aClusterOfLongStandingBeginsWithOneViewAndDelivers(boolean encrypted) {
    var cluster = encrypted ? new VirtualCluster(1, 40, new byte[32]) : new VirtualCluster(1, 40);
    cluster.settle();
    assertThat(cluster.viewsAgree()).isTrue();
    cluster.process(7).serf().userEvent("deploy", new byte[0], false);
    cluster.run(Duration.ofMinutes(1));
    assertThat(cluster.viewsAgree()).isTrue();
    for (var host : cluster.hosts()) {
      assertThat(host.process().userEvents()).containsExactly("deploy");
    }
  }

  @Test
  void theSameSeedGivesTheSameTraceAndAnotherSeedAnother() {
    assertThat(eventfulRun(5)).isEqualTo(eventfulRun(5)).isNotEqualTo(eventfulRun(6));
  }

  private static long eventfulRun(long seed) {
    var cluster = new VirtualCluster(seed, 20, new byte[32]);
    cluster.network().setConditions(NetworkConditions.lan().withLoss(0.1).withDuplication(0.1));
    cluster.form(Duration.ofMillis(10));
    cluster.process(3).serf().userEvent("deploy", new byte[0], true);
    cluster.run(Duration.ofSeconds(10));
    cluster.host(4).crash();
    cluster.run(Duration.ofSeconds(20));
    cluster.network().partition(cluster.hosts().subList(10, 20));
    cluster.run(Duration.ofSeconds(30));
    assertThat(cluster.network().trace().datagrams()).isGreaterThan(1_000);
    return cluster.network().trace().fingerprint();
  }
}
