package io.kserf.operator.agents.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class WakeSignalTest {
  private static final Duration LONG = Duration.ofHours(1);

  private final WakeSignal wakeSignal = new WakeSignal();

  @Test
  void aSignalEndsThePause() {
    var pause = wakeSignal.pause(LONG);
    assertThat(pause).isNotDone();

    wakeSignal.signal();

    assertThat(pause).isCompletedWithValue(true);
  }

  @Test
  void signalsBetweenTwoPausesAreKeptAndCountAsOne() throws InterruptedException {
    wakeSignal.signal();
    wakeSignal.signal();

    assertThat(wakeSignal.pause(LONG)).isCompletedWithValue(true);
    assertThat(wakeSignal.await(Duration.ZERO)).isFalse();
  }

  @Test
  void anInterruptComesBeforeAWaitingSignal() {
    wakeSignal.signal();
    Thread.currentThread().interrupt();

    assertThatThrownBy(() -> wakeSignal.await(LONG)).isInstanceOf(InterruptedException.class);
  }
}
