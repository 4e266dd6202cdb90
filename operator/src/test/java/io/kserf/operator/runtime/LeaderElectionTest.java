package io.kserf.operator.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LeaderElectionTest {
  @ParameterizedTest
  @CsvSource({"PT3S, PT2S", "PT3.9S, PT2S", "PT4S, PT2S", "PT15S, PT10S"})
  void aLeaderGivesUpBeforeItsLeaseExpires(Duration lease, Duration deadline) {
    assertThat(LeaderElection.renewDeadline(lease)).isEqualTo(deadline);
  }

  @Test
  void aLeaseThatIsTooShortIsRefused() {
    assertThatThrownBy(() -> LeaderElection.renewDeadline(Duration.ofMillis(2_999)))
        .hasMessage("KSERF_LEASE_DURATION is 2999 ms: set it to 3s or more");
  }
}
