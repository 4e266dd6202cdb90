package io.kserf.swim.membership;

import static io.kserf.swim.Instance.address;
import static io.kserf.swim.Instance.alive;
import static io.kserf.swim.Instance.dead;
import static io.kserf.swim.Instance.suspect;
import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.swim.Instance;
import io.kserf.swim.Pacing;
import io.kserf.swim.runtime.InputErrors;
import io.kserf.swim.wire.Message;
import io.kserf.swim.wire.PortState;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Direct messages between suspects and accusers. Six members: a suspicion takes 4 to 24 s. */
class SuspectNotificationTest {
  private Instance self = startedWith(Pacing.EAGER);

  private static Instance startedWith(Pacing pacing) {
    Instance instance =
        Instance.started(
                settings -> {
                  settings.gossipNodes = 0;
                  settings.pacing = pacing;
                })
            .withHealthyPeers();
    instance.addMembers(2, 3, 4, 5, 6);
    instance.sent.clear();
    return instance;
  }

  /** Starts an instance whose probes are never answered. */
  private static Instance withASilentPeer() {
    Instance instance =
        Instance.started(
            settings -> {
              settings.gossipNodes = 0;
              settings.pacing = Pacing.EAGER;
            });
    instance.addMembers(2);
    instance.sent.clear();
    return instance;
  }

  @AfterEach
  void noInternalErrors() {
    assertThat(self.telemetry.count(InputErrors.INTERNAL_ERROR)).isZero();
  }

  /**
   * Returns the messages that were sent to a member in a packet of their own. This excludes pings
   * of a suspect, which always carry the suspicion.
   */
  private List<Message> sentDirectly(int number) {
    return self.sent.stream()
        .filter(packet -> packet.to().equals(address(number)) && packet.messages().size() == 1)
        .map(packet -> packet.messages().getFirst())
        .filter(message -> !(message instanceof Message.Ping))
        .toList();
  }

  @Test
  void atSerfsPaceTheStateOfPortsChangesNothing() {
    self = startedWith(Pacing.SERF);
    for (int accuser = 3; accuser <= 5; accuser++) {
      self.receive(new Message.Suspect(1, "m2", Instance.name(accuser), PortState.CLOSED));
    }
    self.time.advance(Duration.ofSeconds(3));
    assertThat(self.stateOf("m2")).isEqualTo("suspect@1");
  }

  @Test
  void aMemberThatDoesNotAnswerAProbeIsNotifiedOfTheSuspicionAtOnce() {
    self = withASilentPeer();
    while (self.logged("Suspect m2 has failed").findAny().isEmpty()) {
      self.time.advanceMillis(1);
    }

    assertThat(sentDirectly(2)).last().isEqualTo(suspect(2, 1, "self"));
  }

  @Test
  void aDeathWithoutAnEarlierSuspicionIsAcceptedOnlyIfTheMemberDoesNotRefuteIt() {
    self.receive(dead(2, 1, "m3"));
    // Gossip delivers it many times.
    self.receive(dead(2, 1, "m3"));

    assertThat(self.stateOf("m2")).isEqualTo("suspect@1");
    assertThat(sentDirectly(2)).containsExactly(suspect(2, 1, "self"));
    self.receive(alive(2, 2));
    self.time.advance(Duration.ofSeconds(30));
    assertThat(self.stateOf("m2")).isEqualTo("alive@2");
    assertThat(self.delegate.events).doesNotContain("failed m2");
  }

  @Test
  void aMemberThatDoesNotRefuteItsDeathIsDeadAfterOneProbeInterval() {
    self.receive(dead(2, 1, "m3"));
    self.time.advance(Duration.ofMillis(999));
    assertThat(self.stateOf("m2")).isEqualTo("suspect@1");
    self.time.advance(Duration.ofMillis(1));

    assertThat(self.stateOf("m2")).isEqualTo("dead@1");
    assertThat(sentDirectly(2)).hasSize(2);
  }

  @Test
  void aDeathThatTwoMembersDeclareIsNotVerified() {
    self.receive(dead(2, 1, "m3"));
    self.receive(dead(2, 1, "m4"));

    assertThat(self.stateOf("m2")).isEqualTo("dead@1");
  }

  @Test
  void theDeathOfASuspectIsNotVerified() {
    self.receive(suspect(2, 1, "m3"));
    self.receive(dead(2, 1, "m3"));

    assertThat(self.stateOf("m2")).isEqualTo("dead@1");
  }

  @Test
  void aSuspectIsNotifiedAgainAndAgainAndALastTimeBeforeTheTimeout() {
    self.receive(suspect(2, 1, "m3"));
    assertThat(sentDirectly(2)).isEmpty();

    self.time.advanceMillis(4_000);
    assertThat(sentDirectly(2)).containsExactly(suspect(2, 1, "self"));
    self.time.advanceMillis(16_000);
    assertThat(sentDirectly(2)).hasSize(5);
    self.time.advanceMillis(3_500);
    assertThat(sentDirectly(2)).hasSize(6);
    self.time.advanceMillis(499);
    assertThat(self.stateOf("m2")).isEqualTo("suspect@1");
    self.time.advanceMillis(1);
    assertThat(self.stateOf("m2")).isEqualTo("dead@1");
  }

  @Test
  void confirmationsThatEndTheTimeoutLeaveASuspectOneRoundTrip() {
    confirmedLate();

    self.time.advanceMillis(499);
    assertThat(sentDirectly(2)).last().isEqualTo(suspect(2, 1, "self"));
    assertThat(self.stateOf("m2")).isEqualTo("suspect@1");
    self.time.advanceMillis(1);
    assertThat(self.stateOf("m2")).isEqualTo("dead@1");
  }

  /** These confirmations reduce the timeout to 4 s, which have already passed. */
  private void confirmedLate() {
    self.receive(suspect(2, 1, "m3"));
    self.time.advanceMillis(10_000);
    self.receive(suspect(2, 1, "m4"));
    self.receive(suspect(2, 1, "m5"));
  }

  @Test
  void theRefutationAfterTheLastNotificationIsInTime() {
    confirmedLate();
    self.time.advanceMillis(400);
    self.receive(alive(2, 2));
    self.time.advance(Duration.ofMinutes(1));

    assertThat(self.stateOf("m2")).isEqualTo("alive@2");
  }

  @Test
  void anAccuserGetsTheEarlierRefutationDirectly() {
    self.receive(new Message.Suspect(1, "self", "m3"));
    self.sent.clear();
    self.receive(new Message.Suspect(1, "self", "m4"));
    self.receive(new Message.Dead(1, "self", "m5"));

    assertThat(sentDirectly(3)).isEmpty();
    assertThat(sentDirectly(4)).singleElement().matches(SuspectNotificationTest::isRefutation);
    assertThat(sentDirectly(5)).singleElement().matches(SuspectNotificationTest::isRefutation);
    assertThat(self.stateOf("self"))
        .as("no need to announce a higher one again")
        .isEqualTo("alive@2");
  }

  private static boolean isRefutation(Message message) {
    return message instanceof Message.Alive alive
        && alive.node().equals("self")
        && alive.incarnation() == 2;
  }

  @Test
  void aLateAccusationByAnUnknownMemberIsNotAnswered() {
    self.receive(new Message.Suspect(0, "self", "m77"));
    self.receive(new Message.Suspect(0, "self", "self"));
    self.receive(suspect(2, 0, "m3"));

    assertThat(self.sent).isEmpty();
  }

  @Test
  void aFloodOfLateAccusationsIsAnsweredWithinABudget() {
    for (int i = 0; i < 10_000; i++) {
      self.receive(new Message.Suspect(0, "self", "m3"));
    }

    assertThat(self.sent).hasSize(100);
  }

  @Test
  void withSerfsPacingNoMemberIsNotifiedDirectly() {
    self = startedWith(Pacing.SERF);
    self.receive(new Message.Suspect(0, "self", "m4"));
    confirmedLate();
    self.time.advanceMillis(0);

    assertThat(sentDirectly(2)).isEmpty();
    assertThat(sentDirectly(4)).isEmpty();
    assertThat(self.stateOf("m2")).isEqualTo("dead@1");
  }

  @Test
  void aKnownMemberThatAnswersKeepsItsName() {
    self.receive(Instance.alive("m2", address(22), 1, Instance.META));
    self.receive(alive(2, 2));
    self.time.advance(Duration.ofSeconds(2));

    assertThat(self.stateOf("m2")).isEqualTo("alive@2");
    assertThat(self.swim.member("m2").address()).isEqualTo(address(2));
  }
}
