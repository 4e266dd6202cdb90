package io.kserf.swim.membership;

import static io.kserf.swim.Instance.META;
import static io.kserf.swim.Instance.address;
import static io.kserf.swim.Instance.alive;
import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.swim.Address;
import io.kserf.swim.Instance;
import io.kserf.swim.Pacing;
import io.kserf.swim.SwimException;
import io.kserf.swim.runtime.InputErrors;
import io.kserf.swim.wire.Message.Ack;
import io.kserf.swim.wire.Message.Dead;
import io.kserf.swim.wire.Message.Ping;
import java.time.Duration;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The cluster has 40 members. The table holds a wrong address for m2, with incarnation 5. */
class AddressConflictsTest {
  private static final Address WRONG = address(200);

  private final Instance self = startedWith(Pacing.EAGER);

  private static Instance startedWith(Pacing pacing) {
    Instance instance = Instance.started(settings -> settings.pacing = pacing);
    instance.receive(alive("m2", WRONG, 5, META));
    instance.addMembers(IntStream.rangeClosed(3, 42).toArray());
    return instance;
  }

  @AfterEach
  void noInternalErrors() {
    assertThat(self.telemetry.count(InputErrors.INTERNAL_ERROR)).isZero();
  }

  /** Dead messages that were sent to the true address of m2. */
  private Stream<Dead> sentToClaimant() {
    return self.sent.stream()
        .filter(packet -> packet.to().equals(address(2)))
        .flatMap(packet -> packet.messages().stream())
        .filter(Dead.class::isInstance)
        .map(Dead.class::cast);
  }

  private Stream<Instance.Exchange> nameChecks() {
    return self.exchanges.stream()
        .filter(exchange -> exchange.to().equals(address(2)) && exchange.request() instanceof Ping);
  }

  @Test
  void aMemberThatAnswersElsewhereGetsItsNameBackWithinSeconds() {
    self.receive(alive(2, 3));
    self.time.advance(Duration.ofSeconds(3));
    assertThat(self.stateOf("m2")).isEqualTo("suspect@5");

    self.answer(nameChecks().findFirst().orElseThrow(), new Ack(0, null));

    assertThat(self.stateOf("m2")).isEqualTo("dead@5");
    assertThat(sentToClaimant()).containsExactly(new Dead(5, "m2", "self"));
    self.receive(alive(2, 6));
    assertThat(self.swim.member("m2").address()).isEqualTo(address(2));
  }

  @Test
  void aMemberThatHasRefutedMeanwhileStays() {
    self.receive(alive(2, 3));
    self.time.advance(Duration.ofSeconds(3));
    self.receive(alive("m2", WRONG, 6, META));

    self.answer(nameChecks().findFirst().orElseThrow(), new Ack(0, null));

    assertThat(self.stateOf("m2")).isEqualTo("alive@6");
  }

  @Test
  void ifNeitherAddressAnswersTheSuspicionTakesItsFullTimeout() {
    self.receive(alive(2, 3));
    self.time.advance(Duration.ofSeconds(3));

    nameChecks().findFirst().orElseThrow().reply().failed(new SwimException("timeout"));

    assertThat(self.stateOf("m2")).isEqualTo("suspect@5");
  }

  @Test
  void aClaimantIsNotifiedEvenIfAnotherMemberDeclaresTheDeath() {
    self.receive(alive(2, 3));
    self.receive(new Dead(5, "m2", "m3"));
    self.time.advance(Duration.ofSeconds(2));

    assertThat(self.stateOf("m2")).isEqualTo("dead@5");
    assertThat(sentToClaimant()).contains(new Dead(5, "m2", "self"));
  }

  @Test
  void claimsOfADeadNameAreAnsweredWithinTheLimitForNonMembers() {
    self.receive(new Dead(5, "m2", "m3"));
    self.time.advance(Duration.ofSeconds(2));
    self.sent.clear();

    for (int i = 0; i < 1_000; i++) {
      self.receive(alive(2, 3));
    }

    assertThat(sentToClaimant().count()).isBetween(1L, 200L);
  }

  @Test
  void endlessClaimsDoNotStopTheRegularProbes() {
    var among = Instance.started(settings -> settings.pacing = Pacing.EAGER).withHealthyPeers();
    among.addMembers(IntStream.rangeClosed(2, 9).toArray());
    for (int second = 0; second < 20; second++) {
      among.receive(alive("m2", address(100 + second), 9, META));
      among.time.advance(Duration.ofSeconds(1));
    }

    assertThat(among.sent(Ping.class).stream().map(Ping::node).distinct()).hasSize(8);
    assertThat(among.stateOf("m2")).isEqualTo("alive@1");
  }

  @Test
  void withSerfsPacingTheMemberIsNotProbedOutOfTurn() {
    Instance serf = startedWith(Pacing.SERF);
    serf.receive(alive(2, 3));
    serf.time.advance(Duration.ofSeconds(3));

    assertThat(serf.stateOf("m2")).isEqualTo("alive@5");
  }
}
