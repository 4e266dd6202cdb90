package io.kserf.swim.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.kserf.swim.Instance;
import io.kserf.swim.ManualTime;
import io.kserf.swim.SwimException;
import io.kserf.swim.TransportFailure;
import io.kserf.swim.TransportFailure.Transport;
import io.kserf.swim.wire.Message;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class TransportFailuresTest {
  @Test
  void aProbeThatOnlyAStreamAnswersIsAFailureOfUdp() {
    var self = Instance.started(settings -> settings.gossipNodes = 0);
    self.addMembers(2);
    answerTheNextProbeByStream(self);

    assertThat(self.swim.transportFailures())
        .singleElement()
        .satisfies(
            failure -> {
              assertThat(failure.member()).isEqualTo("m2");
              assertThat(failure.transport()).isEqualTo(Transport.UDP);
              assertThat(failure.times()).isEqualTo(1);
            });
  }

  @Test
  void aPushPullThatFailsWithAMemberThatAnswersProbesIsAFailureOfTcp() {
    var self = Instance.started().withHealthyPeers();
    self.addMembers(2);
    while (self.exchanges.isEmpty()) {
      self.time.advance(Duration.ofSeconds(1));
    }
    self.exchanges.getFirst().reply().failed(new SwimException("i/o timeout"));

    assertThat(self.swim.transportFailures())
        .extracting(TransportFailure::member, TransportFailure::transport)
        .containsExactly(tuple("m2", Transport.TCP));
  }

  @Test
  void failuresOfOnePathAreCountedUntilFiveMinutesPassWithoutOne() {
    var time = new ManualTime();
    var failures = new TransportFailures(time);
    failures.add("m2", Transport.UDP);
    time.advance(Duration.ofMinutes(4));
    failures.add("m2", Transport.UDP);
    time.advance(Duration.ofMinutes(4));

    assertThat(failures.recent())
        .containsExactly(new TransportFailure("m2", Transport.UDP, 2, Duration.ofMinutes(4)));

    time.advance(Duration.ofMinutes(2));
    assertThat(failures.recent()).isEmpty();
  }

  private static void answerTheNextProbeByStream(Instance self) {
    while (self.exchanges.isEmpty()) {
      self.time.advanceMillis(100);
    }
    var exchange = self.exchanges.getFirst();
    var ping = (Message.Ping) exchange.request();
    self.answer(exchange, new Message.Ack(ping.seqNo(), null));
    self.time.advance(Duration.ofSeconds(1));
  }
}
