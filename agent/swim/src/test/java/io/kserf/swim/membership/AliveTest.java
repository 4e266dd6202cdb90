package io.kserf.swim.membership;

import static io.kserf.swim.Instance.ADDRESS;
import static io.kserf.swim.Instance.META;
import static io.kserf.swim.Instance.address;
import static io.kserf.swim.Instance.alive;
import static io.kserf.swim.Instance.dead;
import static io.kserf.swim.Instance.left;
import static io.kserf.swim.Instance.suspect;
import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.swim.Address;
import io.kserf.swim.Instance;
import io.kserf.swim.runtime.InputErrors;
import io.kserf.swim.wire.Message;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class AliveTest {
  private static final byte[] OTHER_META = {
    (byte) 0xff, (byte) 0x81, (byte) 0xa1, 'k', (byte) 0xa0
  };

  private final Instance self = Instance.started();

  @AfterEach
  void noInternalErrors() {
    assertThat(self.telemetry.count(InputErrors.INTERNAL_ERROR)).isZero();
  }

  @Test
  void thisMemberIsInItsOwnTableFromTheStart() {
    assertThat(self.stateOf("self")).isEqualTo("alive@1");
    assertThat(self.swim.self().address()).isEqualTo(ADDRESS);
    assertThat(self.swim.self().versions()).containsExactly(1, 5, 2, 2, 5, 5);
    assertThat(self.delegate.events).containsExactly("join self");
    assertThat(self.gossiped()).singleElement().isInstanceOf(Message.Alive.class);
  }

  @Test
  void anUnknownMemberIsAddedAndGossiped() {
    self.receive(alive(2, 7));

    assertThat(self.stateOf("m2")).isEqualTo("alive@7");
    assertThat(self.delegate.events).endsWith("join m2");
    assertThat(self.gossiped())
        .anySatisfy(
            message -> assertThat(message).usingRecursiveComparison().isEqualTo(alive(2, 7)));
  }

  @Test
  void anAliveMessageAtTheSameIncarnationIsIgnored() {
    self.receive(alive(2, 7));
    self.receive(suspect(2, 7, "m3"));
    self.receive(alive(2, 7));

    assertThat(self.stateOf("m2")).isEqualTo("suspect@7");
  }

  @Test
  void anAliveMessageAtAHigherIncarnationOverridesASuspicion() {
    self.receive(alive(2, 7));
    self.receive(suspect(2, 7, "m3"));
    self.receive(alive(2, 8));

    assertThat(self.stateOf("m2")).isEqualTo("alive@8");
    self.withHealthyPeers().time.advance(Duration.ofMinutes(1));
    assertThat(self.stateOf("m2")).as("the suspicion was cancelled").isEqualTo("alive@8");
    assertThat(self.delegate.events).as("it was never gone").containsOnlyOnce("join m2");
  }

  @Test
  void anAliveMessageAtAHigherIncarnationOverridesADeath() {
    self.receive(alive(2, 7));
    self.receive(dead(2, 7));
    self.receive(alive(2, 7));
    assertThat(self.stateOf("m2")).isEqualTo("dead@7");

    self.receive(alive(2, 8));
    assertThat(self.stateOf("m2")).isEqualTo("alive@8");
    assertThat(self.delegate.events).endsWith("join m2", "failed m2", "join m2");
  }

  @Test
  void aChangeOfMetaIsAnUpdate() {
    self.receive(alive(2, 1));
    self.receive(alive("m2", address(2), 2, OTHER_META));

    assertThat(self.swim.member("m2").meta()).isEqualTo(OTHER_META);
    assertThat(self.delegate.events).endsWith("join m2", "update m2");
  }

  @Test
  void aNewIncarnationWithNothingNewIsNoUpdate() {
    self.receive(alive(2, 1));
    self.receive(alive(2, 2));

    assertThat(self.delegate.events).endsWith("join m2");
  }

  @Test
  void aMemberThatStaysAliveIsAliveSinceItsFirstMessage() {
    self.receive(alive(2, 1));
    long since = self.swim.member("m2").stateSinceNanos();
    self.withHealthyPeers().time.advanceMillis(700);
    self.receive(alive(2, 2));

    assertThat(self.swim.member("m2").stateSinceNanos()).isEqualTo(since);
  }

  @Test
  void aLivingNameFromAnotherAddressIsAConflict() {
    self.receive(alive(2, 1));
    self.receive(alive("m2", address(22), 9, META));

    assertThat(self.stateOf("m2")).isEqualTo("alive@1");
    assertThat(self.swim.member("m2").address()).isEqualTo(address(2));
    assertThat(self.delegate.events).endsWith("conflict m2 10.0.0.22:7946");
    assertThat(self.logged("Conflicting address for m2")).hasSize(1);
  }

  @Test
  void theTwoFormsOfOneAddressAreAConflict() {
    byte[] mapped = {0, 0, 0, 0, 0, 0, 0, 0, 0, 0, (byte) 0xff, (byte) 0xff, 10, 0, 0, 2};
    self.receive(alive(2, 1));
    self.receive(alive("m2", Address.of(mapped, 7946), 2, META));

    assertThat(self.delegate.events).endsWith("conflict m2 10.0.0.2:7946");
  }

  @Test
  void anotherPortIsAConflictToo() {
    self.receive(alive(2, 1));
    self.receive(alive("m2", address(2).withPort(7947), 2, META));

    assertThat(self.delegate.events).endsWith("conflict m2 10.0.0.2:7947");
  }

  @Test
  void aMemberAtAnotherAddressWithThisMembersNameIsAConflict() {
    self.receive(alive("self", address(66), 50, META));

    assertThat(self.delegate.events).endsWith("conflict self 10.0.0.66:7946");
    assertThat(self.stateOf("self")).isEqualTo("alive@1");
  }

  @Test
  void aNameThatHasLeftMayComeBackFromAnotherAddress() {
    self.receive(alive(2, 5));
    self.receive(left(2, 5));
    self.receive(alive("m2", address(22), 1, META));

    assertThat(self.swim.member("m2").address()).isEqualTo(address(22));
    assertThat(self.stateOf("m2")).as("with its own, lower incarnation").isEqualTo("alive@1");
    assertThat(self.delegate.events).endsWith("left m2", "join m2");
  }

  @Test
  void aNameThatHasDiedMayNotMoveWithItsOldIncarnation() {
    self.receive(alive(2, 1));
    self.receive(dead(2, 1));
    self.receive(alive("m2", address(22), 1, META));

    assertThat(self.stateOf("m2")).isEqualTo("dead@1");
    assertThat(self.delegate.events).endsWith("conflict m2 10.0.0.22:7946");
  }

  @Test
  void aPortOfZeroMeansTheDefaultPort() {
    self.receive(alive("m2", address(2).withPort(0), 1, META));

    assertThat(self.swim.member("m2").address()).isEqualTo(address(2));
  }

  @Test
  void versionBytesThatAreMissingKeepTheOldOnes() {
    self.receive(alive(2, 1));
    self.receive(new Message.Alive(2, "m2", address(2).ip(), 7946, META, new byte[] {1, 4, 2}));

    assertThat(self.stateOf("m2")).isEqualTo("alive@2");
    assertThat(self.swim.member("m2").maxProtocol()).isEqualTo(5);
  }

  @Test
  void anAliveMessageWithInvalidProtocolVersionsIsIgnored() {
    self.receive(
        new Message.Alive(1, "m2", address(2).ip(), 7946, META, new byte[] {0, 5, 2, 2, 5, 5}));
    self.receive(
        new Message.Alive(1, "m3", address(3).ip(), 7946, META, new byte[] {5, 4, 2, 2, 5, 5}));

    assertThat(self.swim.members()).hasSize(1);
    assertThat(self.logged("protocol version(s) are wrong: 0 <= 2 <= 5 should be >0")).hasSize(1);
  }

  @Test
  void anAliveMessageWithImpossibleFieldsIsIgnored() {
    self.receive(new Message.Alive(1, "m2", new byte[] {1, 2, 3}, 7946, META, Instance.VERSIONS));
    self.receive(new Message.Alive(1, "m2", null, 7946, META, Instance.VERSIONS));
    self.receive(alive("", address(2), 1, META));
    self.receive(alive("m2", address(2), 1, new byte[513]));

    assertThat(self.swim.members()).hasSize(1);
    assertThat(self.telemetry.count("memberlist.dropped.malformed")).isEqualTo(4);
  }

  @Test
  void aNameThatIsTooLongToBeGossipedIsRefused() {
    self.receive(alive("x".repeat(512), address(2), 1, META));
    self.receive(alive("y".repeat(513), address(3), 1, META));

    assertThat(self.swim.member("x".repeat(512))).isNotNull();
    assertThat(self.swim.member("y".repeat(513))).isNull();
  }

  @Test
  void aFailedMemberComesBackAtAnotherAddressWithAHigherIncarnation() {
    self.receive(alive(2, 1));
    self.receive(dead(2, 1, "m3"));
    self.receive(dead(2, 1, "m4"));
    assertThat(self.stateOf("m2")).isEqualTo("dead@1");

    self.receive(alive("m2", address(22), 1, META));
    assertThat(self.stateOf("m2")).isEqualTo("dead@1");
    self.receive(alive("m2", address(22), 2, META));

    assertThat(self.stateOf("m2")).isEqualTo("alive@2");
    assertThat(self.swim.member("m2").address()).isEqualTo(address(22));
  }
}
