package io.kserf.swim.gossip;

import static io.kserf.swim.Instance.alive;
import static io.kserf.swim.Instance.dead;
import static io.kserf.swim.Instance.left;
import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.swim.Instance;
import io.kserf.swim.Pacing;
import io.kserf.swim.SwimSettings;
import io.kserf.swim.runtime.InputErrors;
import io.kserf.swim.wire.Message;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Eager gossip: messages that are sent ahead of the gossip tick. */
class EagerGossipTest {
  private static final int COPIES = Pacing.EAGER.eagerFanout();

  /** How long the first message waits for others. */
  private static final long FIRST_MILLIS = 2;

  private static final long DELAY_MILLIS = Pacing.EAGER.eagerDelay().toMillis();

  /**
   * Without extended failure detection: these tests gossip deaths that must not be verified first.
   */
  private static final Pacing WITHOUT_VERIFICATION =
      new Pacing(
          Pacing.EAGER.eagerDelay(),
          COPIES,
          Pacing.EAGER.packetsPerPeer(),
          Pacing.EXTRA_BYTES_PER_SECOND,
          true,
          true,
          false,
          0);

  private Instance self = startedWith(WITHOUT_VERIFICATION);

  private static Instance startedWith(Pacing pacing) {
    Consumer<SwimSettings> settings =
        changed -> {
          changed.probeInterval = Duration.ZERO;
          changed.pacing = pacing;
        };
    return Instance.started(settings);
  }

  @AfterEach
  void noInternalErrors() {
    assertThat(self.telemetry.count(InputErrors.INTERNAL_ERROR)).isZero();
  }

  /** Adds seven members, sends all of their messages, and stops just after a tick. */
  private void settle() {
    self.addMembers(2, 3, 4, 5, 6, 7, 8);
    self.time.advance(Duration.ofSeconds(10));
    self.sent.clear();
    self.delegate.outgoing.add(new byte[1]);
    while (self.sent.isEmpty()) {
      self.time.advanceMillis(1);
    }
    self.sent.clear();
  }

  @Test
  void aMessageIsSentToAsManyPeersAsAtATickWithoutWaitingForIt() {
    settle();
    self.receive(dead(2, 1));
    self.time.advanceMillis(FIRST_MILLIS);

    assertThat(self.sent).hasSize(3).extracting(Instance.Sent::to).doesNotHaveDuplicates();
    assertThat(self.sent(Message.Dead.class)).hasSize(3);
  }

  @Test
  void messagesThatFollowALittleLaterShareAPacket() {
    settle();
    self.receive(dead(2, 1));
    self.time.advanceMillis(FIRST_MILLIS);
    self.sent.clear();
    self.receive(dead(3, 1));
    self.time.advanceMillis(1);
    self.receive(dead(4, 1));
    self.time.advanceMillis(DELAY_MILLIS - 2);
    assertThat(self.sent).isEmpty();

    self.time.advanceMillis(1);
    assertThat(self.sent).hasSize(3).allSatisfy(p -> assertThat(p.messages()).hasSize(2));
  }

  @Test
  void aMessageIsStillSentAsOftenAsTheSizeOfTheClusterRequires() {
    settle();
    self.receive(dead(2, 1));
    self.time.advance(Duration.ofSeconds(3));

    assertThat(self.sent(Message.Dead.class)).hasSize(4);
  }

  @Test
  void theLastCopyIsLeftToATick() {
    settle();
    self.receive(dead(2, 1));
    self.time.advanceMillis(100);
    assertThat(self.sent(Message.Dead.class)).hasSize(3);

    self.time.advanceMillis(100);
    assertThat(self.sent(Message.Dead.class)).hasSize(4);
  }

  @Test
  void messagesThatWereSentBeforeAreLeftToTheTicks() {
    settle();
    self.receive(dead(2, 1));
    self.time.advanceMillis(DELAY_MILLIS);
    self.sent.clear();
    self.receive(dead(3, 1));
    self.time.advanceMillis(DELAY_MILLIS);

    assertThat(self.sent(Message.Dead.class))
        .hasSize(3)
        .allSatisfy(dead -> assertThat(dead.node()).isEqualTo("m3"));
  }

  @Test
  void duringABurstEagerRoundsBecomeLessFrequent() {
    settle();
    burst();

    assertThat(self.sent).as("after 2, 22, 62 and 112 ms").hasSize(3 * 4);
  }

  @Test
  void afterABurstMessagesAreSentAtOnceAgain() {
    settle();
    burst();
    self.time.advance(Duration.ofSeconds(3));
    self.sent.clear();
    self.receive(alive(2, 200));
    self.time.advanceMillis(FIRST_MILLIS);
    self.receive(alive(2, 201));
    self.time.advanceMillis(DELAY_MILLIS);

    assertThat(self.sent).hasSize(3 * 2);
  }

  /** Queues a new message every millisecond until shortly before a tick. */
  private void burst() {
    for (int step = 1; step <= 8 * DELAY_MILLIS; step++) {
      self.receive(alive(2, 1 + step));
      self.time.advanceMillis(1);
    }
  }

  @Test
  void aBurstThatDoesNotFitIntoAPacketGoesOutAtOnce() {
    settle();
    for (int number = 10; number < 60; number++) {
      self.receive(alive(number, 1));
    }
    self.time.advanceMillis(FIRST_MILLIS);

    assertThat(self.sent).hasSizeGreaterThan(3);
    assertThat(self.sent(Message.Alive.class).stream().map(Message.Alive::node).distinct())
        .hasSize(50);
  }

  @Test
  void messagesWithMoreCopiesAreSentEagerlyToMorePeers() {
    self = startedWith(Pacing.EAGER);
    for (int number = 2; number <= 20; number++) {
      self.addMembers(number);
    }
    self.time.advance(Duration.ofSeconds(30));
    self.sent.clear();
    self.delegate.outgoing.add(new byte[1]);
    while (self.sent.isEmpty()) {
      self.time.advanceMillis(1);
    }
    self.sent.clear();
    self.receive(alive(2, 2));
    self.time.advanceMillis(100);

    assertThat(self.sent)
        .hasSize(Pacing.EAGER.eagerFanout())
        .extracting(Instance.Sent::to)
        .doesNotHaveDuplicates();
  }

  @Test
  void aDeathIsSentEagerlyAndALeaveWaits() {
    settle();
    self.receive(left(2, 1));
    self.time.advanceMillis(20);
    assertThat(self.sent).isEmpty();

    self.receive(dead(3, 1));
    self.time.advanceMillis(5);
    assertThat(self.sent).isNotEmpty();
  }

  @Test
  void theDelegatesMessagesAreSentEagerlyAsWell() {
    settle();
    self.delegate.outgoing.add(new byte[] {42});
    self.swim.scheduleEagerGossip();
    self.time.advanceMillis(5);

    assertThat(self.sent(Message.User.class)).hasSize(1);
  }

  @Test
  void withSerfsPacingEverythingWaits() {
    self = startedWith(Pacing.SERF);
    settle();
    self.receive(dead(2, 1));
    self.swim.scheduleEagerGossip();
    self.time.advanceMillis(190);
    assertThat(self.sent).isEmpty();

    self.time.advanceMillis(10);
    assertThat(self.sent).hasSize(3);
  }

  @Test
  void withNoMoreCopiesThanPeersEverythingWaits() {
    self =
        Instance.started(
            settings -> {
              settings.probeInterval = Duration.ZERO;
              settings.pacing = WITHOUT_VERIFICATION;
              settings.gossipNodes = 4;
            });
    settle();
    self.receive(dead(2, 1));
    self.time.advanceMillis(190);

    assertThat(self.sent).isEmpty();
  }

  @Test
  void withoutGossipNothingIsSentEagerlyEither() {
    self =
        Instance.started(
            settings -> {
              settings.probeInterval = Duration.ZERO;
              settings.pacing = WITHOUT_VERIFICATION;
              settings.gossipNodes = 0;
            });
    self.addMembers(2, 3);
    self.time.advance(Duration.ofSeconds(1));

    assertThat(List.copyOf(self.sent)).isEmpty();
  }
}
