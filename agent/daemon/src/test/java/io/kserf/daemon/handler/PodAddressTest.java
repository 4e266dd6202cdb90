package io.kserf.daemon.handler;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.webhook.FakePod;
import java.net.InetSocketAddress;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PodAddressTest {
  private final FakePod pod = new FakePod();
  private final int port = pod.port();
  private final AtomicLong now = new AtomicLong();
  private final PodAddress address =
      new PodAddress(new InetSocketAddress("127.0.0.1", port), now::get);

  @AfterEach
  void stopThePod() {
    pod.close();
  }

  @Test
  void anAddressStaysConfirmedForAsLongAsItsPortIsOpen() {
    address.check();
    assertThat(address.isConfirmed()).isFalse();

    address.confirm(address.epoch());
    for (int second = 0; second < 10; second++) {
      now.addAndGet(PodAddress.CHECK_INTERVAL.toNanos());
      address.check();
    }

    assertThat(address.isConfirmed()).isTrue();
  }

  @Test
  void aClosedPortCannotBeConfirmed() {
    // The pod's port would not do: a process that another test is starting may hold it open.
    var closed = new PodAddress(new InetSocketAddress("127.0.0.1", 1), now::get);
    closed.check();
    closed.confirm(closed.epoch());

    assertThat(closed.isConfirmed()).isFalse();
    assertThat(closed.error()).contains("refused");
  }

  @Test
  void aPauseOfTheAgentEndsTheEpochBecauseThePodMayHaveChangedUnseen() {
    address.check();
    long before = address.epoch();
    address.confirm(before);

    now.addAndGet(PodAddress.MAX_GAP.toNanos() + 1);
    assertThat(address.isConfirmed()).isFalse();
    address.check();
    address.confirm(before);

    assertThat(address.isConfirmed()).isFalse();
  }
}
