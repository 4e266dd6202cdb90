package io.kserf.operator.cluster.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.operator.cluster.members.SampleMembers;
import io.kserf.operator.cluster.workload.RejectedWrites;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class WriteRateLimiterTest {
  private static final Duration GAP = Duration.ofSeconds(2);

  private final SerfCluster fleet = SampleMembers.cluster();
  private long now = Long.MAX_VALUE - 1; // System.nanoTime may overflow.
  private final WriteRateLimiter writeRateLimiter = new WriteRateLimiter(GAP, 1, () -> now);

  @Test
  void theFirstWriteIsMadeAtOnce() {
    assertThat(writeRateLimiter.waitingTime(fleet)).isZero();
  }

  @Test
  void theNextOneWaitsForTheRestOfTheGap() {
    writeRateLimiter.recordWrite(fleet);
    now += Duration.ofMillis(500).toNanos();

    assertThat(writeRateLimiter.waitingTime(fleet)).isEqualTo(Duration.ofMillis(1500));

    now += Duration.ofMillis(1500).toNanos();

    assertThat(writeRateLimiter.waitingTime(fleet)).isZero();
  }

  @Test
  void anotherObjectDoesNotWait() {
    var other = SampleMembers.cluster();
    other.getMetadata().setUid("uid-2");
    writeRateLimiter.recordWrite(fleet);

    assertThat(writeRateLimiter.waitingTime(other)).isZero();
  }

  @Test
  void aBurstIsFollowedByThePauseThatItSaved() {
    var bursts = new WriteRateLimiter(GAP, 3, () -> now);
    for (int i = 0; i < 3; i++) {
      assertThat(bursts.waitingTime(fleet)).isZero();
      bursts.recordWrite(fleet);
    }

    assertThat(bursts.waitingTime(fleet)).isEqualTo(GAP);

    now += GAP.toNanos();

    assertThat(bursts.waitingTime(fleet)).isZero();

    bursts.recordWrite(fleet);

    assertThat(bursts.waitingTime(fleet)).isEqualTo(GAP);
  }

  @Test
  void aPauseAllowsAnotherBurst() {
    var bursts = new WriteRateLimiter(GAP, 2, () -> now);
    bursts.recordWrite(fleet);
    now += GAP.multipliedBy(10).toNanos();
    bursts.recordWrite(fleet);

    assertThat(bursts.waitingTime(fleet)).isZero();

    bursts.recordWrite(fleet);

    assertThat(bursts.waitingTime(fleet)).isEqualTo(GAP);
  }

  /** The API server may have recovered long ago, or a user may have corrected the rejected spec. */
  @Test
  void afterAWriteThatTookLongTheNextOneWaitsForSecondsOrForAnotherSpec() {
    var rejectedWrites = new RejectedWrites(() -> now);
    Runnable slow =
        () -> {
          now += Duration.ofSeconds(10).toNanos();
          throw new KubernetesClientException("no", 422, null);
        };
    assertThat(rejectedWrites.tryApply(fleet, slow)).isFalse();

    now += Duration.ofSeconds(19).toNanos();
    assertThat(rejectedWrites.tryApply(fleet, () -> {})).isFalse();
    now += Duration.ofSeconds(1).toNanos();
    assertThat(rejectedWrites.tryApply(fleet, () -> {})).isTrue();

    assertThat(rejectedWrites.tryApply(fleet, slow)).isFalse();
    fleet.getMetadata().setGeneration(4L);
    assertThat(rejectedWrites.tryApply(fleet, () -> {})).isTrue();
  }
}
