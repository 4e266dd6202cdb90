package io.kserf.healing.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class NodeLeaseTrackerTest {
  private static final ZonedDateTime NODES_CLOCK = ZonedDateTime.parse("1999-01-01T00:00:00Z");

  private Instant now = Instant.parse("2026-01-01T12:00:00Z");
  private final InstantSource time = () -> now;
  private final NodeLeaseTracker watch = new NodeLeaseTracker(time, _ -> {});

  private static Lease lease(int version, ZonedDateTime renewed) {
    return lease("n1", version, renewed);
  }

  private static Lease lease(String node, int version, ZonedDateTime renewed) {
    return new LeaseBuilder()
        .withNewMetadata()
        .withName(node)
        .withResourceVersion(String.valueOf(version))
        .endMetadata()
        .withNewSpec()
        .withLeaseDurationSeconds(40)
        .withRenewTime(renewed)
        .endSpec()
        .build();
  }

  private Evidence.Lease seen() {
    return watch.of("n1", Instant.MIN).orElseThrow();
  }

  @Test
  void aLeaseThatIsSeenForTheFirstTimeDoesNotCountAsRenewed() {
    watch.observe(lease(1, NODES_CLOCK));

    assertThat(seen()).isEqualTo(new Evidence.Lease(now, false, Duration.ofSeconds(10)));
  }

  @Test
  void aRenewalCountsFromWhenItWasSeenWhateverTheNodesClockSays() {
    watch.observe(lease(1, NODES_CLOCK));
    now = now.plusSeconds(7);

    watch.observe(lease(2, NODES_CLOCK.minusYears(1)));

    assertThat(seen()).isEqualTo(new Evidence.Lease(now, true, Duration.ofSeconds(10)));
  }

  @Test
  void olderVersionsAndUpdatesWithoutRenewalAreIgnored() {
    watch.observe(lease(5, NODES_CLOCK));
    var first = seen();
    now = now.plusSeconds(7);

    watch.observe(lease(4, NODES_CLOCK.minusSeconds(10)));
    watch.observe(lease(6, NODES_CLOCK));

    assertThat(seen()).isEqualTo(first);
  }

  /** Leases could not be renewed meanwhile, and kubelets try again some seconds later. */
  @Test
  void afterAnOutageOfTheApiServerLeasesCountAsQuietOnlySinceItsEnd() {
    watch.observe(lease(1, NODES_CLOCK));
    watch.observe(lease(2, NODES_CLOCK.plusSeconds(10)));
    now = now.plusSeconds(12);
    watch.onAnswer(now, Optional.empty());
    now = now.plusSeconds(1);

    watch.onAnswer(now, Optional.of(List.of(lease(2, NODES_CLOCK.plusSeconds(10)))));

    assertThat(seen()).isEqualTo(new Evidence.Lease(now, false, Duration.ofSeconds(10)));
  }

  @Test
  void aSlowAnswerRestartsTheObservation() {
    watch.observe(lease(1, NODES_CLOCK));

    now = now.plusSeconds(3);
    watch.onAnswer(now.minusSeconds(3), Optional.of(List.of(lease(1, NODES_CLOCK))));
    now = now.plusSeconds(1);
    watch.observe(lease(1, NODES_CLOCK));

    assertThat(seen().lastRenewal()).isEqualTo(now);
  }

  @Test
  void whileTheApiServerAnswersALeaseStaysQuietSinceItsLastRenewal() {
    watch.observe(lease(1, NODES_CLOCK));
    watch.observe(lease(2, NODES_CLOCK.plusSeconds(10)));
    var quiet = seen();

    for (int i = 0; i < 5; i++) {
      now = now.plusSeconds(10);
      watch.onAnswer(now, Optional.of(List.of(lease(2, NODES_CLOCK.plusSeconds(10)))));
    }

    assertThat(seen()).isEqualTo(quiet);
  }

  /** The kubelets do not reach the API server, although it answers the operator. */
  @Test
  void mostLivingNodesAreOverdueWhenTheirKubeletsCannotRenew() {
    for (var node : List.of("n1", "n2", "n3")) {
      watch.observe(lease(node, 1, NODES_CLOCK));
    }
    now = now.plusSeconds(12);
    assertThat(watch.areOverdue(List.of("n1", "n2", "n3"))).isFalse();

    now = now.plusSeconds(2);
    assertThat(watch.areOverdue(List.of("n1", "n2", "n3"))).isTrue();
    watch.observe(lease("n2", 2, NODES_CLOCK.plusSeconds(14)));
    watch.observe(lease("n3", 2, NODES_CLOCK.plusSeconds(14)));
    assertThat(watch.areOverdue(List.of("n1", "n2", "n3"))).isFalse();
    assertThat(watch.areOverdue(List.of("other"))).as("there is no such Lease").isFalse();
  }
}
