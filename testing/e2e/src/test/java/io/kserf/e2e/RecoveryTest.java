package io.kserf.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.e2e.Recovery.Downtime;
import io.kserf.e2e.RequestLog.Request;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class RecoveryTest {
  @Test
  void aWriteIsStaleIfANewerPrimaryHasAcknowledgedAWriteBeforeIt() {
    var before = new Request(0, 10, true, 1);
    var ofSuccessor = new Request(0, 20, true, 2);
    var stale = new Request(15, 30, true, 1);
    var failed = new Request(30, 40, false, 0);
    var all = List.of(before, ofSuccessor, stale, failed);

    assertThat(Recovery.countStaleWrites(List.of(stale), all)).isOne();
    assertThat(Recovery.countStaleWrites(List.of(before, ofSuccessor, failed), all)).isZero();
  }

  @Test
  void aDowntimeThatOutlastsItsRunIsALowerBound() {
    var requests = List.of(new Request(0, 1000, true, 0), new Request(2000, 20_000, true, 0));
    var unfinished = Downtime.of(requests, Instant.EPOCH, Instant.ofEpochSecond(10));
    var finished = Downtime.of(requests, Instant.EPOCH, Instant.ofEpochSecond(21));

    assertThat(unfinished).hasToString("more than 9.0 s");
    assertThat(Downtime.median(List.of(unfinished, finished))).hasToString("more than 14.0 s");
    assertThat(Downtime.median(List.of(unfinished, finished, finished))).hasToString("19.0 s");
  }

  @Test
  void requestsFailUntilTheLastFailureStartsAlthoughOthersSucceed() {
    var requests =
        List.of(
            new Request(1000, 1010, true, 0),
            new Request(3800, 13_800, false, 0),
            new Request(3900, 3910, true, 0));

    assertThat(Downtime.untilLastFailure(requests, Instant.EPOCH, Instant.ofEpochSecond(20)))
        .hasToString("3.8 s");
    assertThat(Downtime.untilLastFailure(requests, Instant.EPOCH, Instant.ofEpochSecond(4)))
        .hasToString("more than 3.8 s");
  }
}
