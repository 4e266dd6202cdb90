package io.kserf.operator.agents.membership;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Set;
import org.junit.jupiter.api.Test;

class DisagreementTrackerTest {
  private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");
  private static final Instant LATER = NOON.plus(DisagreementTracker.SPREAD_TIME);

  private final DisagreementTracker disagreementTracker = new DisagreementTracker();

  @Test
  void aShortDisagreementIsIgnored() {
    assertThat(disagreementTracker.lasting(Set.of("a"), NOON)).isEmpty();
    assertThat(disagreementTracker.lasting(Set.of("a"), LATER.minusMillis(1))).isEmpty();
  }

  @Test
  void aLastingDisagreementIsReported() {
    disagreementTracker.lasting(Set.of("a"), NOON);

    assertThat(disagreementTracker.lasting(Set.of("a", "b"), LATER)).containsExactly("a");
    assertThat(
            disagreementTracker.lasting(
                Set.of("a", "b"), LATER.plus(DisagreementTracker.SPREAD_TIME)))
        .containsExactly("a", "b");
  }

  @Test
  void aDisagreementThatBeginsAgainCountsFromItsNewStart() {
    disagreementTracker.lasting(Set.of("a"), NOON);
    disagreementTracker.lasting(Set.of(), NOON.plusSeconds(1));

    assertThat(disagreementTracker.lasting(Set.of("a"), LATER)).isEmpty();
  }
}
