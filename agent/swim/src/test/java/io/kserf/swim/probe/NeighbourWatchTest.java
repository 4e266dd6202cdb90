package io.kserf.swim.probe;

import static io.kserf.swim.Instance.alive;
import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.swim.Address;
import io.kserf.swim.Instance;
import io.kserf.swim.Pacing;
import io.kserf.swim.SwimException;
import io.kserf.swim.runtime.ConnectFailedException;
import io.kserf.swim.runtime.InputErrors;
import io.kserf.swim.wire.Message;
import io.kserf.swim.wire.PortState;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A member in a cluster of five watches all others. */
class NeighbourWatchTest {
  private final Instance self = Instance.started(settings -> settings.pacing = Pacing.EAGER);

  /** The port states of the unhealthy members. */
  private final Map<Address, PortState> ports = new HashMap<>();

  /** These members answer pings but refuse connections. */
  private final Set<Address> firewalled = new HashSet<>();

  @BeforeEach
  void addHealthyMembers() {
    self.answerPings(to -> !ports.containsKey(to));
    self.addMembers(2, 3, 4, 5);
    run(Duration.ofSeconds(15));
  }

  @AfterEach
  void noInternalErrors() {
    assertThat(self.telemetry.count(InputErrors.INTERNAL_ERROR)).isZero();
  }

  private void run(Duration duration) {
    for (long millis = 0; millis < duration.toMillis(); millis++) {
      self.time.advanceMillis(1);
      List<Instance.Exchange> dialled = List.copyOf(self.exchanges);
      self.exchanges.clear();
      dialled.forEach(this::handle);
    }
  }

  private void handle(Instance.Exchange exchange) {
    PortState port =
        firewalled.contains(exchange.to()) ? PortState.CLOSED : ports.get(exchange.to());
    if (port == null && exchange.request() instanceof Message.Ping ping) {
      self.answer(exchange, new Message.Ack(ping.seqNo(), null));
    } else {
      long wait = port == PortState.CLOSED ? 1 : exchange.timeout().toNanos();
      SwimException failure =
          port == PortState.OPEN || port == null
              ? new SwimException("no answer")
              : new ConnectFailedException("no connection", null, port);
      self.time.after(wait, () -> exchange.reply().failed(failure));
    }
  }

  private void fail(int member, PortState port) {
    ports.put(Instance.address(member), port);
  }

  /** Returns the port states that this member has reported for the given member, in order. */
  private List<PortState> told(int member) {
    return self.sent(Message.Suspect.class).stream()
        .filter(message -> message.node().equals(Instance.name(member)))
        .map(Message.Suspect::port)
        .distinct()
        .toList();
  }

  @Test
  void aMachineThatDoesNotRespondIsSilentAfterOneProbe() {
    fail(2, PortState.SILENT);
    run(Duration.ofMillis(2_100));
    assertThat(told(2)).contains(PortState.SILENT);
  }

  @Test
  void aMachineThatRefusesConnectionsIsKnownAfterOneProbe() {
    fail(2, PortState.CLOSED);
    run(Duration.ofMillis(2_100));
    assertThat(told(2)).contains(PortState.CLOSED);
  }

  @Test
  void anAckAfterTheEndOfItsProbeIsReportedToAllMembers() {
    fail(2, PortState.SILENT);
    run(Duration.ofMillis(3_100));
    assertThat(told(2)).doesNotContain(PortState.LATE);

    // Select the pings of these three seconds, except the last pings, whose probes are still
    // running.
    var pings =
        self.sent(Message.Ping.class).stream()
            .filter(ping -> ping.node().equals("m2"))
            .filter(Message.Ping::noPayload)
            .toList();
    self.receive(new Message.Ack(pings.get(pings.size() - 2).seqNo(), null));
    run(Duration.ofMillis(300));

    assertThat(told(2)).contains(PortState.LATE);
  }

  @Test
  void aMemberThatGetsNoAnswersRefutesInAdvanceForTheFailureTimeout() {
    assertThat(self.stateOf("self")).isEqualTo("alive@1");

    List.of(2, 3, 4, 5).forEach(member -> fail(member, PortState.SILENT));
    run(Duration.ofMillis(1_600));
    assertThat(self.stateOf("self")).isIn("alive@2", "alive@3");

    run(Duration.ofSeconds(10));
    assertThat(self.stateOf("self")).isEqualTo("alive@5");
  }

  @Test
  void aPortThatAFirewallHasAlwaysClosedSaysNothing() {
    firewalled.add(Instance.address(6));
    self.addMembers(6);
    run(Duration.ofSeconds(5));
    fail(6, PortState.CLOSED);
    run(Duration.ofSeconds(10));
    assertThat(told(6)).containsExactly(PortState.UNKNOWN);
  }

  @Test
  void aPortThatAFirewallClosesLaterSaysNothingEither() {
    firewalled.add(Instance.address(2));
    run(Duration.ofSeconds(30));
    fail(2, PortState.CLOSED);
    run(Duration.ofSeconds(10));
    assertThat(told(2)).containsExactly(PortState.UNKNOWN);
  }

  @Test
  void aMemberToWhichMostAreSilentIsCutOffItself() {
    List.of(2, 3, 4).forEach(member -> fail(member, PortState.SILENT));
    run(Duration.ofSeconds(5));
    assertThat(told(2)).doesNotContain(PortState.SILENT);
  }

  @Test
  void threeMembersThatFindItClosedAreEnough() {
    self.receive(accusation("m3", PortState.CLOSED));
    self.receive(accusation("m4", PortState.CLOSED));
    run(Duration.ofMillis(500));
    assertThat(self.stateOf("m2")).isEqualTo("suspect@1");

    self.receive(accusation("m5", PortState.CLOSED));
    run(Duration.ofMillis(1));
    assertThat(self.stateOf("m2")).isEqualTo("dead@1");
  }

  private static Message accusation(String from, PortState port) {
    return new Message.Suspect(1, "m2", from, port);
  }

  @Test
  void aRefutationEndsWhatWasSeenBefore() {
    self.receive(accusation("m3", PortState.CLOSED));
    self.receive(accusation("m4", PortState.CLOSED));
    self.receive(alive(2, 2));
    self.receive(new Message.Suspect(2, "m2", "m5", PortState.CLOSED));
    run(Duration.ofMillis(1));
    assertThat(self.stateOf("m2")).isEqualTo("suspect@2");
  }
}
