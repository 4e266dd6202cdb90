package io.kserf.node.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.node.RecordedLog;
import io.kserf.swim.Address;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** How often this host's own faults are logged. */
class SendFaultsTest {
  private static final Address A = Address.ipv4(10, 0, 0, 2, 7946);
  private static final Address B = Address.ipv4(10, 0, 0, 3, 7946);

  private final RecordedLog log = new RecordedLog();
  private long now;
  private final SendFaults faults = new SendFaults(log, () -> now);

  private void passes(Duration time) {
    now += time.toNanos();
  }

  @Test
  void aReasonIsLoggedOnceForAllTargets() {
    faults.failed(A, "network is unreachable", "is its interface up?");
    passes(Duration.ofMinutes(59));
    faults.failed(B, "network is unreachable", "is its interface up?");

    assertThat(log.lines())
        .containsExactly(
            "WARN kserf: this host cannot send to 10.0.0.2:7946: network is unreachable"
                + " (is its interface up?)");
  }

  /** Nothing is sent to A any more, so the end of its fault is never noticed. */
  @Test
  void aReasonThatReturnsAfterAnHourIsLoggedAgain() {
    faults.failed(A, "network is unreachable", "x");
    passes(Duration.ofHours(1));
    faults.failed(B, "network is unreachable", "x");

    assertThat(log.lines()).hasSize(2).last().asString().contains("10.0.0.3:7946");
  }

  @Test
  void anotherReasonIsLoggedAtOnce() {
    faults.failed(A, "network is unreachable", "x");
    faults.failed(A, "operation not permitted", "y");

    assertThat(log.lines()).hasSize(2).last().asString().contains("operation not permitted (y)");
  }

  @Test
  void theEndOfAFaultAndItsReturnAreLogged() {
    faults.failed(A, "operation not permitted", "x");
    faults.sent(B);
    assertThat(log.lines()).hasSize(1);

    faults.sent(A);
    faults.sent(A);
    passes(Duration.ofMinutes(2));
    faults.failed(B, "operation not permitted", "x");

    assertThat(log.lines())
        .hasSize(3)
        .contains(
            "INFO kserf: this host can send to 10.0.0.2:7946 again (was: operation not permitted)");
    assertThat(log.lines().getLast()).startsWith("WARN").contains("10.0.0.3:7946");
  }

  @Test
  void aReasonThatComesAndGoesIsLoggedOnceAMinute() {
    for (int i = 0; i < 120; i++) {
      faults.failed(A, "no buffer space available", "x");
      faults.sent(A);
      passes(Duration.ofSeconds(1));
    }

    assertThat(log.lines()).filteredOn(line -> line.startsWith("WARN")).hasSize(2);
  }
}
