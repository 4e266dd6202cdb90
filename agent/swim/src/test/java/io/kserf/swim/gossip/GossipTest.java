package io.kserf.swim.gossip;

import static io.kserf.swim.Instance.META;
import static io.kserf.swim.Instance.address;
import static io.kserf.swim.Instance.alive;
import static io.kserf.swim.Instance.dead;
import static io.kserf.swim.Instance.left;
import static io.kserf.swim.Instance.suspect;
import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.swim.Instance;
import io.kserf.swim.runtime.InputErrors;
import io.kserf.swim.wire.Message;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class GossipTest {
  private final Instance self =
      Instance.started(settings -> settings.probeInterval = Duration.ZERO);

  @AfterEach
  void noInternalErrors() {
    assertThat(self.telemetry.count(InputErrors.INTERNAL_ERROR)).isZero();
  }

  @Test
  void aTickSendsToAsManyPeersAsConfigured() {
    self.addMembers(2, 3, 4, 5, 6);
    self.time.advanceMillis(200);

    assertThat(self.sent)
        .hasSize(3)
        .extracting(Instance.Sent::to)
        .doesNotHaveDuplicates()
        .doesNotContain(Instance.ADDRESS);
  }

  @Test
  void aMessageIsSentAsOftenAsTheSizeOfTheClusterRequires() {
    self.addMembers(2, 3);
    self.time.advance(Duration.ofSeconds(10));

    assertThat(self.sent)
        .filteredOn(packet -> packet.to().equals(address(2)))
        .flatExtracting(Instance.Sent::messages)
        .filteredOn(message -> message instanceof Message.Alive alive && alive.node().equals("m3"))
        .hasSize(4);
  }

  @Test
  void eachPeerOfANewClusterGetsGossipAtEachTickEvenBeforeAllHaveAnsweredAProbe() {
    Instance member =
        Instance.started(settings -> settings.probeInterval = Duration.ofSeconds(10))
            .withHealthyPeers();
    member.addMembers(2, 3);
    member.time.advance(Duration.ofSeconds(11));

    for (int incarnation = 2; incarnation < 12; incarnation++) {
      member.receive(alive(2, incarnation));
      member.sent.clear();
      member.time.advanceMillis(200);

      assertThat(member.sent)
          .extracting(Instance.Sent::to)
          .containsExactlyInAnyOrder(address(2), address(3));
    }
  }

  @Test
  void packetsToANewMemberDoNotUseUpItsAliveMessage() {
    self.addMembers(2, 3);
    for (int i = 1; i <= 10; i++) {
      self.receive(address(3), new Message.Ping(i, "", address(3).ip(), address(3).port(), "m3"));
    }
    self.sent.clear();
    self.time.advanceMillis(200);

    assertThat(self.sent)
        .filteredOn(packet -> packet.to().equals(address(2)))
        .flatExtracting(Instance.Sent::messages)
        .anyMatch(message -> message instanceof Message.Alive alive && alive.node().equals("m3"));
  }

  @Test
  void withoutMessagesNothingIsSent() {
    self.addMembers(2, 3);
    self.time.advance(Duration.ofSeconds(10));
    self.sent.clear();
    self.time.advance(Duration.ofSeconds(10));

    assertThat(self.sent).isEmpty();
  }

  @Test
  void withoutMessagesTheTickEndsAfterTheFirstPeer() {
    self.addMembers(2, 3, 4);
    self.time.advance(Duration.ofSeconds(10));
    int before = self.delegate.broadcastsCalls;
    self.time.advanceMillis(200);

    assertThat(self.delegate.broadcastsCalls).isEqualTo(before + 1);
  }

  /** Advances time until well after all messages have been sent. */
  private void sendAllMessages() {
    self.delegate.reportsEmptyQueue = true;
    self.addMembers(2, 3, 4);
    self.time.advance(Duration.ofSeconds(10));
    self.sent.clear();
  }

  @Test
  void withoutMessagesTheGossipTicksPause() {
    sendAllMessages();
    int before = self.delegate.broadcastsCalls;
    self.time.advance(Duration.ofSeconds(10));

    assertThat(self.delegate.broadcastsCalls).isEqualTo(before);
  }

  @Test
  void aMessageAfterAPauseIsSentAtTheTickThatWouldHaveComeWithoutThePause() {
    sendAllMessages();
    self.receive(suspect(2, 1, "m9"));
    long first = millisUntilAPacket();
    self.time.advance(Duration.ofSeconds(10));
    self.time.advanceMillis(73);
    self.sent.clear();
    self.receive(suspect(3, 1, "m9"));
    long second = millisUntilAPacket();

    assertThat(first).isBetween(1L, 200L);
    assertThat((10_073 + second) % 200).isZero();
  }

  private long millisUntilAPacket() {
    long waited = 0;
    while (self.sent.isEmpty()) {
      self.time.advanceMillis(1);
      waited++;
    }
    return waited;
  }

  @Test
  void aLeaveAfterAPauseIsSent() {
    sendAllMessages();
    self.receive(left(2, 1));
    self.time.advanceMillis(200);

    assertThat(self.sent(Message.Dead.class)).isNotEmpty();
  }

  @Test
  void theDelegatesMessageAfterAPauseIsSent() {
    sendAllMessages();
    self.delegate.outgoing.add(new byte[] {1});
    self.swim.scheduleEagerGossip();
    self.time.advanceMillis(200);

    assertThat(self.sent(Message.User.class)).hasSize(1);
  }

  @Test
  void suspectsGetGossip() {
    self.addMembers(2);
    self.receive(suspect(2, 1, "m9"));
    self.time.advanceMillis(200);

    assertThat(self.sent).extracting(Instance.Sent::to).containsExactly(address(2));
  }

  @Test
  void deadMembersGetGossipForAWhile() {
    self.addMembers(2);
    self.receive(dead(2, 1));
    self.time.advance(Duration.ofMillis(29_700));
    self.sent.clear();
    self.receive(alive(3, 1));
    self.receive(left(3, 1));
    self.time.advanceMillis(200);
    assertThat(self.sent).extracting(Instance.Sent::to).containsExactly(address(2));

    self.time.advanceMillis(200);
    self.sent.clear();
    self.time.advance(Duration.ofSeconds(5));
    assertThat(self.sent).isEmpty();
  }

  @Test
  void membersThatHaveLeftGetNoGossip() {
    self.addMembers(2);
    self.receive(left(2, 1));
    self.time.advance(Duration.ofSeconds(5));

    assertThat(self.sent).isEmpty();
  }

  @Test
  void onePacketHoldsOneMessageBareOrSeveralAsACompound() {
    self.addMembers(2);
    self.time.advance(Duration.ofSeconds(10));
    self.sent.clear();
    self.delegate.outgoing.add(new byte[] {42});
    self.time.advanceMillis(200);
    assertThat(self.sent).singleElement().returns(8, packet -> (int) packet.datagram()[5]);

    self.sent.clear();
    self.delegate.outgoing.add(new byte[] {42});
    self.delegate.outgoing.add(new byte[] {43});
    self.time.advanceMillis(200);
    assertThat(self.sent).singleElement().returns(7, packet -> (int) packet.datagram()[5]);
  }

  @Test
  void aMemberThatSupportsChecksumsGetsOne() {
    self.addMembers(2);
    self.time.advanceMillis(200);

    assertThat(self.sent.getLast().datagram()[0]).isEqualTo((byte) 0x0c);
  }

  @Test
  void aMemberThatIsTooOldForChecksumsGetsNone() {
    self.receive(
        new Message.Alive(1, "m2", address(2).ip(), 7946, META, new byte[] {1, 4, 2, 2, 5, 5}));
    self.time.advanceMillis(200);

    assertThat(self.sent.getLast().datagram()[0]).isEqualTo((byte) 7);
  }

  @Test
  void membershipGoesFirstAndTheDelegateFillsTheRest() {
    self.addMembers(2);
    self.delegate.outgoing.add(new byte[] {42});
    self.time.advanceMillis(200);

    assertThat(self.sent.getFirst().messages()).hasSize(3).last().isInstanceOf(Message.User.class);
  }

  @Test
  void ticksComeInTheGossipInterval() {
    self.addMembers(2);
    var times = new HashSet<Long>();
    for (int i = 0; i < 1000; i++) {
      int before = self.sent.size();
      self.time.advanceMillis(1);
      self.delegate.outgoing.add(new byte[] {1});
      if (self.sent.size() > before) {
        times.add(self.time.nowNanos() / 1_000_000);
      }
    }
    List<Long> sorted = times.stream().sorted().toList();
    assertThat(sorted).hasSize(5);
    for (int i = 1; i < sorted.size(); i++) {
      assertThat(sorted.get(i) - sorted.get(i - 1)).isEqualTo(200);
    }
  }
}
