package io.kserf.node.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.node.RecordedLog;
import io.kserf.swim.Address;
import java.net.SocketException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests how often local send errors are logged. */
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
    faults.failed(A, new SocketException("network is unreachable"));
    passes(Duration.ofMinutes(59));
    faults.failed(B, new SocketException("network is unreachable"));

    assertThat(log.lines())
        .containsExactly(
            "WARN kserf: this host cannot send to 10.0.0.2:7946: network is unreachable"
                + " (check that this host's interface is up and that it has a default route)");
  }

  /** Nothing is sent to A any more, so the end of its fault is never noticed. */
  @Test
  void aReasonThatReturnsAfterAnHourIsLoggedAgain() {
    faults.failed(A, new SocketException("network is unreachable"));
    passes(Duration.ofHours(1));
    faults.failed(B, new SocketException("network is unreachable"));

    assertThat(log.lines()).hasSize(2).last().asString().contains("10.0.0.3:7946");
  }

  @Test
  void anotherReasonIsLoggedAtOnce() {
    faults.failed(A, new SocketException("network is unreachable"));
    faults.failed(A, new SocketException("operation not permitted"));

    assertThat(log.lines())
        .hasSize(2)
        .last()
        .asString()
        .contains("operation not permitted (a firewall");
  }

  @Test
  void theEndOfAFaultAndItsReturnAreLogged() {
    faults.failed(A, new SocketException("operation not permitted"));
    faults.sent(B);
    assertThat(log.lines()).hasSize(1);

    faults.sent(A);
    faults.sent(A);
    passes(Duration.ofMinutes(2));
    faults.failed(B, new SocketException("operation not permitted"));

    assertThat(log.lines())
        .hasSize(3)
        .contains(
            "INFO kserf: this host can send to 10.0.0.2:7946 again (was: operation not permitted)");
    assertThat(log.lines().getLast()).startsWith("WARN").contains("10.0.0.3:7946");
  }

  @Test
  void aReasonThatComesAndGoesIsLoggedOnceAMinute() {
    for (int i = 0; i < 120; i++) {
      faults.failed(A, new SocketException("no buffer space available"));
      faults.sent(A);
      passes(Duration.ofSeconds(1));
    }

    assertThat(log.lines()).filteredOn(line -> line.startsWith("WARN")).hasSize(2);
  }
}
