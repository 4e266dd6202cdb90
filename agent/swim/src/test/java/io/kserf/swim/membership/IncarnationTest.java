package io.kserf.swim.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.swim.ManualTime;
import io.kserf.swim.runtime.TimerScope;
import io.kserf.swim.table.Member;
import org.junit.jupiter.api.Test;

class IncarnationTest {
  private final ManualTime time = new ManualTime();
  private final Incarnation incarnation = new Incarnation(time);

  @Test
  void theFirstIncarnationOfAMemberIsOne() {
    assertThat(incarnation.next()).isEqualTo(1);
  }

  @Test
  void theFirstIncarnationAfterARestartIsAboveAllThatWereAnnounced() {
    incarnation.resume(65);
    assertThat(incarnation.next()).isEqualTo(66);
  }

  @Test
  void theIncarnationIsRaisedAboveAnAccusation() {
    incarnation.next();
    assertThat(incarnation.raiseAbove(7)).isEqualTo(8);
    assertThat(incarnation.raiseAbove(3)).isEqualTo(9);
  }

  @Test
  void theLimitGrowsByOneEachSecond() {
    long limit = Incarnation.limit(time);
    assertThat(incarnation.raiseAbove(limit - 1)).isEqualTo(limit);
    assertThat(incarnation.canRaiseAbove(1)).isFalse();

    time.advanceMillis(1_000);

    assertThat(Incarnation.limit(time)).isEqualTo(limit + 1);
    assertThat(incarnation.canRaiseAbove(limit)).isTrue();
    assertThat(incarnation.next()).isEqualTo(limit + 1);
  }

  /**
   * A snapshot can contain any incarnation, and a higher incarnation must always remain available.
   */
  @Test
  void thereIsANextIncarnationEvenAfterTheHighestOne() {
    incarnation.resume(Member.MAX_INCARNATION);

    assertThat(incarnation.next()).isEqualTo(Incarnation.limit(time));
  }

  @Test
  void aHostWhoseClockWasNeverSetUsesTheLimitOf2026() {
    time.setEpochMicros(0);

    // Each instance uses its timers in this form.
    var timers = new TimerScope(time, Runnable::run);
    assertThat(Incarnation.limit(timers)).isEqualTo(1_767_225_600);
  }
}
