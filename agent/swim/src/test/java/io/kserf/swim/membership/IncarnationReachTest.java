package io.kserf.swim.membership;

import static io.kserf.swim.Instance.ADDRESS;
import static io.kserf.swim.Instance.META;
import static io.kserf.swim.Instance.alive;
import static io.kserf.swim.Instance.dead;
import static io.kserf.swim.Instance.left;
import static io.kserf.swim.Instance.suspect;
import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.swim.Instance;
import io.kserf.swim.Outcome;
import io.kserf.swim.runtime.InputErrors;
import io.kserf.swim.table.Member;
import io.kserf.swim.table.MemberState;
import io.kserf.swim.wire.Message;
import io.kserf.swim.wire.Message.NodeState;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Whatever incarnation a message claims for a member, the member can still refute it. */
class IncarnationReachTest {
  private static final Duration SECOND = Duration.ofSeconds(1);

  private final Instance self = Instance.started().withHealthyPeers();
  private final long limit = Incarnation.limit(self.time);

  @AfterEach
  void noInternalErrors() {
    assertThat(self.telemetry.count(InputErrors.INTERNAL_ERROR)).isZero();
  }

  static Stream<Message> beyondTheLimitAboutSelf() {
    return Stream.of(
        new Message.Suspect(Member.MAX_INCARNATION, "self", "m2"),
        new Message.Dead(Member.MAX_INCARNATION, "self", "m2"),
        new Message.Dead(Member.MAX_INCARNATION, "self", "self"),
        new Message.Suspect(1L << 31, "self", "m2"),
        alive("self", ADDRESS, Member.MAX_INCARNATION, new byte[] {1}));
  }

  @ParameterizedTest
  @MethodSource("beyondTheLimitAboutSelf")
  void anImplausibleAccusationRaisesNoIncarnation(Message forged) {
    self.receive(forged);

    assertThat(self.stateOf("self")).isEqualTo("alive@1");
    assertThat(self.telemetry.count("memberlist.dropped.malformed")).isEqualTo(1);
    assertThat(self.logged("'self' cannot be at incarnation")).hasSize(1);

    self.receive(new Message.Suspect(1, "self", "m2"));
    assertThat(self.stateOf("self")).as("an honest accusation").isEqualTo("alive@2");
  }

  @Test
  void membersThatAcceptAnyIncarnationGetAHigherOne() {
    self.addMembers(2);
    self.receive(new Message.Suspect(3_000_000_000L, "self", "m2"));

    assertThat(self.gossiped())
        .usingRecursiveFieldByFieldElementComparator()
        .contains(alive("self", ADDRESS, 3_000_000_001L, META));
    assertThat(self.stateOf("self")).isEqualTo("alive@1");
  }

  @Test
  void membersThatAcceptAnyIncarnationAlsoGetNewTagsAndTheLeave() {
    self.addMembers(2);
    self.receive(new Message.Suspect(3_000_000_000L, "self", "m2"));

    self.delegate.meta = new byte[] {7};
    self.swim.updateMeta(Duration.ZERO, new Outcome<>());
    assertThat(self.gossiped())
        .usingRecursiveFieldByFieldElementComparator()
        .contains(
            alive("self", ADDRESS, 2, new byte[] {7}),
            alive("self", ADDRESS, 3_000_000_002L, new byte[] {7}));

    self.swim.leave(Duration.ZERO, new Outcome<>());
    assertThat(self.gossiped())
        .contains(
            new Message.Dead(2, "self", "self"), new Message.Dead(3_000_000_002L, "self", "self"));
  }

  static Stream<Message> beyondTheLimitAboutOthers() {
    return Stream.of(
        suspect(2, Member.MAX_INCARNATION, "m3"),
        dead(2, Member.MAX_INCARNATION),
        left(2, Member.MAX_INCARNATION),
        alive(2, Member.MAX_INCARNATION),
        suspect(2, 1L << 31, "m3"));
  }

  @ParameterizedTest
  @MethodSource("beyondTheLimitAboutOthers")
  void aMessageBeyondTheLimitIsIgnored(Message forged) {
    self.addMembers(2);
    self.receive(forged);

    assertThat(self.stateOf("m2")).isEqualTo("alive@1");
    assertThat(self.gossiped()).doesNotContain(forged);
    self.receive(alive(2, 2));
    assertThat(self.stateOf("m2")).as("its own message").isEqualTo("alive@2");
  }

  @Test
  void aPushPullEntryBeyondTheLimitDoesNotAffectTheOthers() {
    self.addMembers(2);
    var forged =
        new NodeState(
            "m2",
            Instance.address(2).ip(),
            7946,
            META,
            Member.MAX_INCARNATION,
            MemberState.DEAD.ordinal(),
            Instance.VERSIONS);
    var honest =
        new NodeState(
            "m3",
            Instance.address(3).ip(),
            7946,
            META,
            1,
            MemberState.ALIVE.ordinal(),
            Instance.VERSIONS);
    self.receiveStream(new Message.PushPull(false, List.of(forged, honest), new byte[0]));

    assertThat(self.stateOf("m2")).isEqualTo("alive@1");
    assertThat(self.stateOf("m3")).isEqualTo("alive@1");
  }

  @Test
  void anAccusationBelowTheLimitIsRefutedAtOnce() {
    self.receive(new Message.Suspect(limit - 1, "self", "m2"));

    assertThat(self.stateOf("self")).isEqualTo("alive@" + limit);
  }

  @Test
  void anAccusationAtTheLimitIsRefutedWhenTheLimitHasGrown() {
    self.receive(new Message.Suspect(limit, "self", "m2"));
    assertThat(self.stateOf("self")).isEqualTo("alive@1");

    self.time.advance(SECOND);

    assertThat(self.stateOf("self")).isEqualTo("alive@" + (limit + 1));
  }

  @Test
  void newTagsOfAMemberAtTheLimitWaitUntilTheLimitHasGrown() {
    self.addMembers(2);
    self.receive(new Message.Suspect(limit - 1, "self", "m2"));
    self.delegate.meta = new byte[] {7};
    self.swim.updateMeta(Duration.ZERO, new Outcome<>());

    self.time.advance(SECOND);

    assertThat(self.gossiped())
        .usingRecursiveFieldByFieldElementComparator()
        .contains(alive("self", ADDRESS, limit + 1, new byte[] {7}));
  }

  @Test
  void aLeaveOverridesAnAccusationThatIsNotRefutedYet() {
    self.addMembers(2);
    self.receive(new Message.Suspect(limit, "self", "m2"));
    self.swim.leave(Duration.ZERO, new Outcome<>());

    assertThat(self.gossiped()).contains(new Message.Dead(limit, "self", "self"));
  }

  @Test
  void theRefutationOfAnAcceptedAccusationIsAccepted() {
    self.addMembers(2);
    self.receive(suspect(2, limit - 1, "m3"));
    assertThat(self.stateOf("m2")).isEqualTo("suspect@" + (limit - 1));
    self.receive(alive(2, limit));

    assertThat(self.stateOf("m2")).isEqualTo("alive@" + limit);
  }

  /** Otherwise a forged message could claim any incarnation for an unknown member. */
  @Test
  void theLimitHoldsForUnknownMembers() {
    self.receive(alive(2, limit + 1));
    assertThat(self.stateOf("m2")).isEqualTo("unknown");

    self.receive(alive(2, limit));
    assertThat(self.stateOf("m2")).isEqualTo("alive@" + limit);
  }

  @Test
  void aKnownIncarnationStaysValidWhenTheClockIsSetBack() {
    self.receive(alive(2, limit));
    self.time.setEpochMicros(0);
    self.receive(suspect(2, limit, "m3"));

    assertThat(self.stateOf("m2")).isEqualTo("suspect@" + limit);
  }

  @Test
  void tagsThatHadToWaitDoNotReplaceNewerOnes() {
    self.receive(new Message.Suspect(limit - 1, "self", "m2"));
    self.time.advanceMillis(500);
    self.delegate.meta = new byte[] {7};
    self.swim.updateMeta(Duration.ZERO, new Outcome<>());
    self.time.advanceMillis(500);
    self.delegate.meta = new byte[] {8};
    self.swim.updateMeta(Duration.ZERO, new Outcome<>());

    self.time.advanceMillis(3_000);

    assertThat(self.swim.self().meta()).containsExactly(8);
  }
}
