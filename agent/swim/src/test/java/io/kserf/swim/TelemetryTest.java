package io.kserf.swim;

import static io.kserf.swim.Instance.address;
import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.swim.membership.JoinTarget;
import io.kserf.swim.wire.Message;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class TelemetryTest {
  private final Instance self = Instance.started().withHealthyPeers();

  @Test
  void everyAppliedMessageIsCounted() {
    assertThat(self.telemetry.count("memberlist.msg.alive")).as("its own").isEqualTo(1);
    self.addMembers(2, 2);
    self.receive(Instance.suspect(2, 1, "m9"));
    self.receive(Instance.dead(2, 1));
    self.receive(Instance.dead(2, 1));

    assertThat(self.telemetry.count("memberlist.msg.alive")).isEqualTo(2);
    assertThat(self.telemetry.count("memberlist.msg.suspect")).isEqualTo(1);
    assertThat(self.telemetry.count("memberlist.msg.dead")).isEqualTo(1);
  }

  @Test
  void packetsAreCountedByTheirBytes() {
    self.swim.onDatagram(address(2), new byte[] {99, 1});
    assertThat(self.telemetry.count("memberlist.udp.received")).isEqualTo(2);

    self.receive(address(2), new Message.Ping(1, "self", null, 0, ""));
    assertThat(self.telemetry.count("memberlist.udp.sent"))
        .isEqualTo(self.sent.getLast().datagram().length);
  }

  @Test
  void streamsAreCountedOnBothSides() {
    self.receiveStream(new Message.Ping(1, "self", null, 0, ""));
    assertThat(self.telemetry.count("memberlist.tcp.accept")).isEqualTo(1);
    assertThat(self.telemetry.count("memberlist.tcp.sent")).isPositive();
    assertThat(self.telemetry.value("memberlist.size.local")).isNaN();

    self.receiveStream(new Message.PushPull(false, List.of(), new byte[0]));
    assertThat(self.telemetry.value("memberlist.size.local")).isPositive();
    assertThat(self.telemetry.value("memberlist.size.remote")).isPositive();
    assertThat(self.telemetry.value("memberlist.node.instances.alive")).isEqualTo(1);
    assertThat(self.telemetry.value("memberlist.node.instances.left")).isZero();

    self.swim.join(List.of(new JoinTarget("", address(2))), () -> {}, new Outcome<>());
    assertThat(self.telemetry.count("memberlist.tcp.connect")).isEqualTo(1);
  }

  @Test
  void durationsAreMeasuredInMilliseconds() {
    self.addMembers(2);
    self.time.advance(Duration.ofSeconds(31));

    assertThat(self.telemetry.value("memberlist.probeNode")).isEqualTo(1);
    assertThat(self.telemetry.value("memberlist.gossip")).isZero();
    assertThat(self.telemetry.value("memberlist.queue.broadcasts")).isNotNaN();
  }

  @Test
  void aFailureIsMeasuredFromItsSuspicionOnAndALeaveIsNot() {
    self.addMembers(2, 3, 4);
    self.receive(Instance.suspect(2, 1, "m9"));
    self.time.advanceMillis(1500);
    self.receive(Instance.dead(2, 1));
    assertThat(self.telemetry.value("memberlist.detection")).isEqualTo(1500);

    self.receive(Instance.suspect(3, 1, "m9"));
    self.time.advanceMillis(700);
    self.receive(Instance.left(3, 1));
    self.receive(Instance.dead(4, 1));
    assertThat(self.telemetry.value("memberlist.detection"))
        .as("it was not suspected here")
        .isEqualTo(1500);
  }

  @Test
  void aSuspicionThatTimesOutIsMeasured() {
    self.addMembers(2);
    self.receive(Instance.suspect(2, 1, "m9"));
    self.time.advance(Duration.ofSeconds(10));

    assertThat(self.stateOf("m2")).isEqualTo("dead@1");
    assertThat(self.telemetry.value("memberlist.detection")).isEqualTo(4_000);
  }

  @Test
  void anExchangeIsMeasuredEvenIfItFails() {
    self.swim.join(List.of(new JoinTarget("", address(2))), () -> {}, new Outcome<>());
    self.time.advanceMillis(7);
    self.exchanges.getLast().reply().failed(new SwimException("connection refused"));

    assertThat(self.telemetry.value("memberlist.pushPullNode")).isEqualTo(7);
  }
}
