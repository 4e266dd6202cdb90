package io.kserf.swim.membership;

import static io.kserf.swim.Instance.ADDRESS;
import static io.kserf.swim.Instance.META;
import static io.kserf.swim.Instance.alive;
import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.swim.Address;
import io.kserf.swim.Instance;
import io.kserf.swim.Outcome;
import io.kserf.swim.runtime.InputErrors;
import io.kserf.swim.wire.Message;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RefutationTest {
  private final Instance self = Instance.started();

  @AfterEach
  void noInternalErrors() {
    assertThat(self.telemetry.count(InputErrors.INTERNAL_ERROR)).isZero();
  }

  @Test
  void aSuspicionOfThisMemberIsRefutedWithTheNextIncarnation() {
    self.receive(new Message.Suspect(1, "self", "m2"));

    assertRefutedWith(2);
    assertThat(self.logged("Refuting a suspect message (from: m2)")).hasSize(1);
  }

  @Test
  void anAckCarriesTheRefutationOfASuspicionInThePacketOfThePing() {
    self.addMembers(2);
    self.sent.clear();
    Address peer = Instance.address(2);
    self.receive(
        peer,
        new Message.Ping(7, "self", peer.ip(), peer.port(), "m2"),
        new Message.Suspect(1, "self", "m2"));

    assertThat(self.sent.getFirst().messages())
        .usingRecursiveFieldByFieldElementComparator()
        .contains(new Message.Ack(7, null), alive("self", ADDRESS, 2, META));
  }

  @Test
  void aDeathOfThisMemberIsRefuted() {
    self.receive(new Message.Dead(1, "self", "m2"));

    assertRefutedWith(2);
    assertThat(self.delegate.events).containsExactly("join self");
  }

  @Test
  void aLeaveInThisMembersNameIsRefuted() {
    self.receive(new Message.Dead(1, "self", "self"));

    assertRefutedWith(2);
  }

  @Test
  void anAccusationFromBeforeTheRestartIsRefuted() {
    self.receive(new Message.Dead(41, "self", "m2"));

    assertRefutedWith(42);
  }

  @Test
  void anOldAccusationIsNotRefuted() {
    self.receive(new Message.Suspect(0, "self", "m2"));

    assertThat(self.stateOf("self")).isEqualTo("alive@1");
  }

  @Test
  void aClaimOfAnotherMetaIsRefuted() {
    self.receive(alive("self", ADDRESS, 1, new byte[] {1}));

    assertRefutedWith(2);
  }

  @Test
  void aClaimOfOtherVersionsIsRefuted() {
    self.receive(
        new Message.Alive(
            1, "self", ADDRESS.ip(), ADDRESS.port(), META, new byte[] {1, 4, 2, 2, 5, 5}));

    assertRefutedWith(2);
  }

  @Test
  void aClaimOfAHigherIncarnationIsRefuted() {
    self.receive(alive("self", ADDRESS, 7, META));

    assertRefutedWith(8);
  }

  @Test
  void itsOwnAnnouncementIsNotRefuted() {
    self.receive(alive("self", ADDRESS, 1, META));

    assertThat(self.stateOf("self")).isEqualTo("alive@1");
    assertThat(self.swim.healthScore()).isZero();
  }

  @Test
  void anOldAnnouncementIsNotRefuted() {
    self.receive(alive("self", ADDRESS, 7, META));
    self.receive(alive("self", ADDRESS, 6, new byte[] {1}));

    assertThat(self.stateOf("self")).isEqualTo("alive@8");
  }

  @Test
  void eachRefutationHasAHigherIncarnation() {
    self.receive(new Message.Suspect(1, "self", "m2"));
    self.receive(new Message.Suspect(2, "self", "m2"));
    self.receive(new Message.Suspect(2, "self", "m3"));

    assertThat(self.stateOf("self")).isEqualTo("alive@3");
  }

  @Test
  void aRefutationDoesNotReplaceTheFirstAnnouncement() {
    self.receive(new Message.Suspect(1, "self", "m2"));

    assertThat(self.gossiped())
        .extracting(message -> ((Message.Alive) message).incarnation())
        .as("one is queued under the member's name, the other under its address")
        .containsExactlyInAnyOrder(1L, 2L);
  }

  @Test
  void aMemberThatHasLeftRefutesNothing() {
    self.swim.leave(Duration.ZERO, new Outcome<>());
    self.receive(new Message.Suspect(1, "self", "m2"));
    self.receive(new Message.Dead(9, "self", "m2"));
    self.receive(alive("self", ADDRESS, 9, META));

    assertThat(self.stateOf("self")).isEqualTo("left@1");
  }

  private void assertRefutedWith(long incarnation) {
    assertThat(self.stateOf("self")).isEqualTo("alive@" + incarnation);
    assertThat(self.swim.healthScore()).isEqualTo(1);
    var alive =
        new Message.Alive(
            incarnation, "self", ADDRESS.ip(), ADDRESS.port(), META, Instance.VERSIONS);
    assertThat(self.gossiped())
        .anySatisfy(message -> assertThat(message).usingRecursiveComparison().isEqualTo(alive));
  }
}
