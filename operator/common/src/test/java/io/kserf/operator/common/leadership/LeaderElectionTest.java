package io.kserf.operator.common.leadership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kserf.operator.common.leadership.LeaderElection.Role;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LeaderElectionTest {
  private static final Duration STEP = Duration.ofMillis(250);

  private Instant now = Instant.parse("2026-01-01T00:00:00Z");
  private Optional<Lease> stored = Optional.empty();
  private int version;
  private final Set<String> goneNodes = new HashSet<>();
  private final Operator one = new Operator("one", Duration.ZERO);

  /** Its clock is far ahead, so every Lease looks expired to it. */
  private final Operator two = new Operator("two", Duration.ofSeconds(30));

  /** An operator on a node of the same name, with its own clock and path to the API server. */
  private final class Operator implements LeaderElection.Store {
    final LeaderElection election;
    boolean isConnected = true;
    boolean losesAnswers;
    Role role = Role.STANDBY;

    Operator(String name, Duration clockError) {
      election = election(name, Duration.ofSeconds(15), this, () -> now.plus(clockError));
    }

    void poll() {
      role = role == Role.DEPOSED ? role : election.poll();
    }

    @Override
    public Optional<Lease> read() {
      if (!isConnected) {
        throw new KubernetesClientException("no answer");
      }
      return stored;
    }

    @Override
    public Lease write(Lease lease) {
      var current = read().map(it -> it.getMetadata().getResourceVersion()).orElse(null);
      if (!Objects.equals(current, lease.getMetadata().getResourceVersion())) {
        throw new KubernetesClientException("conflict", HttpURLConnection.HTTP_CONFLICT, null);
      }
      var written = lease.edit().editMetadata().withResourceVersion(String.valueOf(++version));
      var uid = stored.map(old -> old.getMetadata().getUid()).orElse("uid-" + version);
      stored = Optional.of(written.withUid(uid).endMetadata().build());
      if (losesAnswers) {
        throw new KubernetesClientException("no answer");
      }
      return stored.get();
    }
  }

  private LeaderElection election(
      String name, Duration lease, LeaderElection.Store store, InstantSource clock) {
    return new LeaderElection(
        new LeaderElection.Candidate(name, name),
        new LeaderElection.Timing(lease),
        store,
        goneNodes::contains,
        clock);
  }

  @BeforeEach
  void oneLeads() {
    run(1);
    assertThat(one.role).isEqualTo(Role.LEADER);
  }

  /** Lets time pass while these operators poll. No two may ever be exclusive at the same time. */
  private void run(double seconds, Operator... polling) {
    for (int i = 0; i < seconds * 1000 / STEP.toMillis(); i++) {
      now = now.plus(STEP);
      for (var operator : polling.length == 0 ? List.of(one, two) : List.of(polling)) {
        operator.poll();
        assertThat(one.election.isExclusive() && two.election.isExclusive()).isFalse();
      }
    }
  }

  @Test
  void aCandidateWhoseClockIsAheadLeavesARenewedLeaseAlone() {
    run(60);

    assertThat(two.role).isEqualTo(Role.STANDBY);
    assertThat(two.election.nodeOfOtherLeader()).contains("one");
    assertThat(one.election.nodeOfOtherLeader()).isEmpty();
  }

  @Test
  void bothOperatorsExitWhenEtcdIsRestoredFromACopy() {
    var copy = stored;
    run(30);

    stored = copy;
    run(0.25);

    assertThat(List.of(one.role, two.role)).containsOnly(Role.DEPOSED);
  }

  @Test
  void aLeaderExitsIfItsRenewalIsOlderThanALeaseThatItHasWatched() {
    one.election.onLeaseVersion(1_000_000);
    run(1.25, one);

    assertThat(one.role).isEqualTo(Role.DEPOSED);
  }

  @Test
  void aCandidateTakesALeaseThatHasNotChangedForItsDuration() {
    run(14.5, two);
    assertThat(two.role).isEqualTo(Role.STANDBY);

    run(1, two);
    assertThat(two.role).isEqualTo(Role.LEADER);
  }

  @Test
  void aCandidateTakesOverEarlyIfTheMachineOfTheLeaderIsGone() {
    goneNodes.add("one");

    run(4, two);

    assertThat(two.role).isEqualTo(Role.LEADER);
    assertThat(one.election.leads()).as("a frozen leader has not noticed").isTrue();
    run(0.25);
    assertThat(one.role).isEqualTo(Role.DEPOSED);
  }

  @Test
  void gossipAloneDoesNotDeposeALeaderThatRenews() {
    goneNodes.add("one");

    run(60);

    assertThat(one.role).isEqualTo(Role.LEADER);
  }

  @Test
  void aShortOutageDoesNotInterruptTheLeader() {
    one.isConnected = false;

    run(9);

    assertThat(one.role).isEqualTo(Role.LEADER);
    assertThat(one.election.isExclusive()).isFalse();
  }

  @Test
  void aLeaderPausesDuringALongOutageAndContinuesAlthoughTheCandidateIsBackFirst() {
    one.isConnected = false;
    two.isConnected = false;
    run(300);
    assertThat(one.role).isEqualTo(Role.PAUSED);
    assertThat(one.election.leads()).isFalse();

    two.isConnected = true;
    run(4);
    one.isConnected = true;
    run(20);

    assertThat(one.role).isEqualTo(Role.LEADER);
    assertThat(two.role).isEqualTo(Role.STANDBY);
  }

  @Test
  void aPausedLeaderIsDeposedIfAnotherHasLedMeanwhile() {
    one.isConnected = false;
    run(16);
    two.election.release();

    one.isConnected = true;
    run(0.25, one);

    assertThat(one.role).isEqualTo(Role.DEPOSED);
  }

  @Test
  void aReleasedLeaseIsTakenAtOnceEvenIfTheFirstAnswerIsLost() {
    one.election.release();
    two.losesAnswers = true;
    run(0.25, two);
    assertThat(two.role).isEqualTo(Role.STANDBY);

    two.losesAnswers = false;
    run(0.25, two);

    assertThat(two.role).isEqualTo(Role.LEADER);
  }

  @Test
  void aDeletedLeaseIsCreatedAgainOnlyAfterItsHolderHasStopped() {
    stored = Optional.empty();

    run(4, two);

    assertThat(two.role).isEqualTo(Role.LEADER);
    run(0.25);
    assertThat(one.role).isEqualTo(Role.DEPOSED);
  }

  @Test
  void aLeaseThatIsTooShortIsRefused() {
    assertThatThrownBy(() -> election("one", Duration.ofMillis(4_999), one, () -> now))
        .hasMessage("KSERF_LEASE_DURATION is 4999 ms: set it to 5s or more");
  }
}
