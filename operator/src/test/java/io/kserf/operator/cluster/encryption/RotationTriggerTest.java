package io.kserf.operator.cluster.encryption;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RotationTriggerTest {
  private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");

  private static final GossipKeyring OLD = new GossipKeyring(List.of("AAAAAAAAAAAAAAAAAAAAAA=="));
  private static final GossipKeyring NEW = new GossipKeyring(List.of("AAAAAAAAAAAAAAAAAAAAAQ=="));
  private static final GossipKeyring NEWEST =
      new GossipKeyring(List.of("AAAAAAAAAAAAAAAAAAAAAg=="));
  private static final Optional<Duration> DAILY = Optional.of(Duration.ofDays(1));

  private final ManagedKeyring first = ManagedKeyring.first(OLD, "", NOON);

  @Test
  void aRotationIsDueAnIntervalAfterTheLastOneBegan() {
    var tomorrow = NOON.plus(Duration.ofDays(1));

    assertThat(rotated(first, "", tomorrow.minusSeconds(1))).isEmpty();
    var begun = rotated(first, "", tomorrow).orElseThrow();

    assertThat(begun.keyring()).isEqualTo(OLD.plus(NEW.keys()));
    assertThat(begun.target()).isEqualTo(NEW);
    var done = begun.withPrimary(tomorrow).finished(tomorrow).withoutRetired();
    assertThat(rotated(done, "", tomorrow.plus(Duration.ofHours(23)))).isEmpty();
    assertThat(rotated(done, "", tomorrow.plus(Duration.ofHours(24)))).isPresent();
  }

  @Test
  void aClusterFromBeforeThereWereJournalsCountsFromItsSecretsCreation() {
    var old = new ManagedKeyring(OLD, List.of(), KeyRotationState.empty());

    assertThat(rotated(old, "", NOON.plus(Duration.ofHours(23)))).isEmpty();
    assertThat(rotated(old, "", NOON.plus(Duration.ofHours(24)))).isPresent();
  }

  @Test
  void aRequestIsHeededOnceAndNotBeforeTheLastRotationIsOver() {
    var begun = rotated(first, "now", NOON).orElseThrow();

    assertThat(rotated(begun, "again", NOON)).isEmpty();
    var done = begun.withPrimary(NOON).finished(NOON);
    assertThat(rotated(done, "now", NOON)).isEmpty();
    assertThat(rotated(done, "again", NOON)).isPresent();
  }

  @Test
  void aRequestThatWasThereBeforeTheFirstKeyIsNotHeededAgain() {
    assertThat(rotated(ManagedKeyring.first(OLD, "now", NOON), "now", NOON)).isEmpty();
  }

  @Test
  void aUsersKeysAreFollowedAndAnotherOrderOfTheOldOnesIsNoChange() {
    var two = ManagedKeyring.first(OLD.plus(NEW.keys()).plus(NEWEST.keys()), "", NOON);

    assertThat(
            RotationTrigger.followUserKeys(two, OLD.plus(NEWEST.keys()).plus(NEW.keys()), "", NOON))
        .isEmpty();
    assertThat(RotationTrigger.followUserKeys(first, OLD, "", NOON)).isEmpty();
    assertThat(RotationTrigger.followUserKeys(first, NEW, "", NOON).orElseThrow().target())
        .isEqualTo(NEW);
  }

  @Test
  void keysThatAreEditedAgainBeforeAMemberUsesThemAreForgotten() {
    var begun = RotationTrigger.followUserKeys(first, NEW, "", NOON).orElseThrow();

    var again = RotationTrigger.followUserKeys(begun, NEWEST, "", NOON).orElseThrow();

    assertThat(again.keyring()).isEqualTo(OLD.plus(NEWEST.keys()));
    assertThat(again.retired()).isEqualTo(NEW.keys());
    assertThat(again.rotationState().before()).isEqualTo(OLD.fingerprints());
  }

  @Test
  void aKeyThatMembersMayUseIsKeptHoweverOftenTheUserEditsTheKeys() {
    var used = RotationTrigger.followUserKeys(first, NEW, "", NOON).orElseThrow().withPrimary(NOON);

    var back = RotationTrigger.followUserKeys(used, OLD, "", NOON).orElseThrow().withPrimary(NOON);
    var again = RotationTrigger.followUserKeys(back, NEWEST, "", NOON).orElseThrow();

    assertThat(again.keyring().keys()).containsAll(NEW.keys());
    assertThat(again.withPrimary(NOON).finished(NOON).retired())
        .containsExactlyInAnyOrder(OLD.primary(), NEW.primary());
  }

  @Test
  void keysThatWereRolledBackAreTriedAgainOnlyIfEditedOrRequested() {
    var back =
        RotationTrigger.followUserKeys(first, NEW, "", NOON).orElseThrow().rolledBack("why", NOON);
    assertThat(RotationTrigger.followUserKeys(back, NEW, "", NOON)).isEmpty();

    var over = back.finished(NOON);

    assertThat(RotationTrigger.followUserKeys(over, NEW, "", NOON)).isEmpty();
    assertThat(RotationTrigger.followUserKeys(over, NEW, "please", NOON)).isPresent();
    assertThat(RotationTrigger.followUserKeys(over, NEWEST, "", NOON)).isPresent();
    var excused = RotationTrigger.followUserKeys(over, OLD, "", NOON).orElseThrow();
    assertThat(excused.rotationState().refusal()).isEmpty();
    assertThat(excused.isSettled()).isTrue();
    assertThat(RotationTrigger.followUserKeys(excused, OLD, "", NOON)).isEmpty();
  }

  @Test
  void aRequestForTheKeysThatTheUserWroteIsCarriedOutWhenAllUseThem() {
    var begun = RotationTrigger.followUserKeys(first, NEW, "", NOON).orElseThrow();
    assertThat(RotationTrigger.followUserKeys(begun, NEW, "now", NOON)).isEmpty();

    var finished = begun.withPrimary(NOON).finished(NOON);
    var done = RotationTrigger.followUserKeys(finished, NEW, "now", NOON).orElseThrow();

    assertThat(done.rotationState().request()).isEqualTo("now");
    assertThat(done.keyring()).isEqualTo(NEW);
    assertThat(RotationTrigger.followUserKeys(done, NEW, "now", NOON)).isEmpty();
  }

  @Test
  void theJournalIsReadBackAsItIsAndHoldsNoKey() {
    var begun = rotated(first, "now", NOON).orElseThrow();
    var text = begun.rotationState().toJson();

    assertThat(KeyRotationState.parse(text)).isEqualTo(begun.rotationState());
    assertThat(text).doesNotContain(OLD.primary(), NEW.primary()).contains("2026-01-01T12:00:00Z");
    assertThat(KeyRotationState.parse("[")).isEqualTo(KeyRotationState.empty());
    assertThat(begun.toString()).doesNotContain(OLD.primary(), NEW.primary());
  }

  private static Optional<ManagedKeyring> rotated(
      ManagedKeyring managed, String request, Instant now) {
    return RotationTrigger.rotateGenerated(managed, DAILY, request, NOON, now, () -> NEW);
  }
}
