package io.kserf.operator.cluster.encryption;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.api.v1alpha1.cluster.KeyRotation.Phase;
import io.kserf.api.v1alpha1.common.Condition;
import io.kserf.operator.agents.KeyOperation;
import io.kserf.operator.agents.KeyOperationResult;
import io.kserf.operator.agents.KeyringObservation;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

class KeyringPlanTest {
  private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");

  private static final String OLD = "AAAAAAAAAAAAAAAAAAAAAA==";
  private static final String NEW = "AAAAAAAAAAAAAAAAAAAAAQ==";
  private static final String OTHER = "AAAAAAAAAAAAAAAAAAAAAg==";
  private static final Duration MOUNT_DELAY = Duration.ofMinutes(2);
  private static final Duration STEP_TIMEOUT = Duration.ofMinutes(10);

  private Instant now = NOON;
  private ManagedKeyring managed =
      ManagedKeyring.first(new GossipKeyring(List.of(OLD)), "", NOON.minusSeconds(3600));
  private KeyringObservation observation = KeyringObservation.unknown(NOON, "not asked yet");
  private List<String> failedExternalMembers = List.of();
  private Instant changed = NOON.minusSeconds(60);

  @Test
  void aKeyringThatAllHoldAndUseIsLeftAlone() {
    keyUsage(Map.of(OLD, 3));

    var plan = plan();

    assertThat(plan.operation()).isEmpty();
    assertThat(plan.newKeyring()).isEmpty();
    assertThat(plan.phase()).isEqualTo(Phase.IDLE);
    assertThat(plan.synced()).isEqualTo(Condition.Status.TRUE);
    assertThat(plan.message())
        .isEqualTo("all 3 members encrypt with " + GossipKeyring.fingerprint(OLD));
  }

  @Test
  void aNewKeyGoesThroughTheSecretToTheMembersIsUsedAndTheOldOneIsRemoved() {
    managed = managed.begin(new GossipKeyring(List.of(NEW)), "", now);
    assertThat(managed.keyring()).isEqualTo(new GossipKeyring(List.of(OLD, NEW)));

    keyUsage(Map.of(OLD, 3, NEW, 1));
    assertThat(plan().operation()).contains(new KeyOperation(KeyOperation.Type.INSTALL, NEW));

    keyUsage(Map.of(OLD, 3, NEW, 3));
    assertThat(plan().reason()).isEqualTo("Mounting");

    now = now.plus(MOUNT_DELAY);
    keyUsage(Map.of(OLD, 3, NEW, 3));
    write();
    assertThat(managed.keyring()).isEqualTo(new GossipKeyring(List.of(NEW, OLD)));
    assertThat(plan().operation()).contains(new KeyOperation(KeyOperation.Type.USE, NEW));
    assertThat(plan().phase()).isEqualTo(Phase.USING);

    keyUsage(Map.of(OLD, 3, NEW, 3), Map.of(NEW, 3));
    assertThat(plan().reason()).isEqualTo("Mounting");

    now = now.plus(MOUNT_DELAY);
    // One has started meanwhile, with the Secret as it was before.
    keyUsage(Map.of(OLD, 3, NEW, 3), Map.of(NEW, 2, OLD, 1));
    assertThat(plan().operation()).contains(new KeyOperation(KeyOperation.Type.USE, NEW));

    keyUsage(Map.of(OLD, 3, NEW, 3), Map.of(NEW, 3));
    assertThat(plan().event().orElseThrow().reason()).isEqualTo("KeyRotationFinished");
    write();
    assertThat(managed.keyring()).isEqualTo(new GossipKeyring(List.of(NEW)));
    assertThat(managed.retired()).containsExactly(OLD);
    assertThat(managed.rotationState().rotated()).isEqualTo(now);
    assertThat(plan().operation()).contains(new KeyOperation(KeyOperation.Type.REMOVE, OLD));

    now = now.plus(MOUNT_DELAY);
    keyUsage(Map.of(NEW, 3), Map.of(NEW, 3));
    write();
    assertThat(managed.retired()).isEmpty();
    assertThat(plan().synced()).isEqualTo(Condition.Status.TRUE);
  }

  @Test
  void aMemberThatDoesNotAnswerIsNoProof() {
    managed = managed.begin(new GossipKeyring(List.of(NEW)), "", now);
    now = now.plus(MOUNT_DELAY);
    observation =
        observation.withKeyUsage(
            new KeyOperationResult(
                now,
                3,
                2,
                0,
                new TreeMap<>(Map.of(OLD, 3, NEW, 3)),
                new TreeMap<>(Map.of(OLD, 3)),
                new TreeMap<>()));

    assertThat(plan().operation()).contains(new KeyOperation(KeyOperation.Type.INSTALL, NEW));
    assertThat(plan().message()).contains("1 of 3 members did not answer");
  }

  @Test
  void anAgentThatSeesFewerMembersThanThereAreProvesNothing() {
    managed = managed.begin(new GossipKeyring(List.of(NEW)), "", now);
    now = now.plus(MOUNT_DELAY);
    keyUsage(1, Map.of(OLD, 1, NEW, 1), Map.of(OLD, 1));

    assertThat(plan().newKeyring()).isEmpty();
    assertThat(plan().operation()).contains(new KeyOperation(KeyOperation.Type.INSTALL, NEW));
  }

  @Test
  void noMemberUsesANewKeyWhileAMemberOutsideKubernetesHasFailed() {
    managed = managed.begin(new GossipKeyring(List.of(NEW)), "", now);
    now = now.plus(Duration.ofHours(1));
    keyUsage(Map.of(OLD, 3, NEW, 3));
    failedExternalMembers = List.of("vm");

    assertThat(plan().newKeyring()).isEmpty();
    assertThat(plan().operation()).isEmpty();
    assertThat(plan().message()).contains("vm failed", "remove it from the cluster");
  }

  @Test
  void aKeyThatMembersRefuseIsRolledBackWithTheirMessageAndRemoved() {
    managed = managed.begin(new GossipKeyring(List.of(NEW)), "", now);
    keyUsage(Map.of(OLD, 3, NEW, 2));
    observation =
        observation.withOutcome(
            outcome(new KeyOperation(KeyOperation.Type.INSTALL, NEW), Map.of("c", "no room")));
    now = now.plus(STEP_TIMEOUT);

    assertThat(plan().event().orElseThrow().text()).contains("c reports: no room");
    assertThat(plan().event().orElseThrow().text()).doesNotContain(OLD, NEW);
    write();
    assertThat(plan().phase()).isEqualTo(Phase.ROLLING_BACK);
    assertThat(plan().operation()).isEmpty();

    now = now.plus(MOUNT_DELAY);
    keyUsage(Map.of(OLD, 3, NEW, 2));
    write();
    assertThat(managed.retired()).containsExactly(NEW);
    assertThat(managed.rotationState().rotated()).isNull();
    assertThat(plan().operation()).contains(new KeyOperation(KeyOperation.Type.REMOVE, NEW));

    now = now.plus(MOUNT_DELAY);
    keyUsage(Map.of(OLD, 3));
    write();
    assertThat(plan().synced()).isEqualTo(Condition.Status.FALSE);
    assertThat(plan().reason()).isEqualTo("RolledBack");
    assertThat(plan().message()).contains("c reports: no room");
  }

  @Test
  void anOperatorThatHasJustStartedDoesNotTakeItsAbsenceForAFailureOfMembers() {
    managed = managed.begin(new GossipKeyring(List.of(NEW)), "", now);
    now = now.plus(Duration.ofHours(5));
    keyUsage(Map.of(OLD, 3));

    assertThat(plan().operation()).contains(new KeyOperation(KeyOperation.Type.INSTALL, NEW));
  }

  /**
   * The operator may have been starved of CPU in the meantime, and could not tell which keys
   * members lack.
   */
  @Test
  void aKeyIsNotGivenUpBeforeMembersWereAskedToInstallIt() {
    managed = managed.begin(new GossipKeyring(List.of(NEW)), "", now);
    keyUsage(Map.of(OLD, 3));
    now = now.plus(STEP_TIMEOUT);

    assertThat(plan().newKeyring()).isEmpty();
    assertThat(plan().operation()).contains(new KeyOperation(KeyOperation.Type.INSTALL, NEW));
  }

  @Test
  void keysOfOthersAreLeftAloneAndReported() {
    keyUsage(Map.of(OLD, 3, OTHER, 1));

    assertThat(plan().operation()).isEmpty();
    assertThat(plan().synced()).isEqualTo(Condition.Status.TRUE);
    assertThat(plan().message()).contains("does not manage: " + GossipKeyring.fingerprint(OTHER));
  }

  @Test
  void aMemberThatJoinsGetsTheKeyOnlyIfItLacksIt() {
    keyUsage(Map.of(OLD, 3));
    now = now.plusSeconds(1);
    changed = now;
    assertThat(plan().operation()).isEmpty();
    assertThat(plan().synced()).isEqualTo(Condition.Status.TRUE);

    now = now.plusSeconds(1);
    keyUsage(4, Map.of(OLD, 4), Map.of(OLD, 4));
    assertThat(plan().operation()).isEmpty();

    keyUsage(4, Map.of(OLD, 3, OTHER, 1), Map.of(OLD, 3, OTHER, 1));
    assertThat(plan().operation()).contains(new KeyOperation(KeyOperation.Type.INSTALL, OLD));

    keyUsage(4, Map.of(OLD, 4, OTHER, 1), Map.of(OLD, 3, OTHER, 1));
    assertThat(plan().operation()).contains(new KeyOperation(KeyOperation.Type.USE, OLD));
    assertThat(plan().message()).startsWith("3 of 4 members use key");
  }

  @Test
  void aMemberThatDoesNotAnswerIsReportedAndGetsNoKey() {
    observation =
        observation.withKeyUsage(
            new KeyOperationResult(
                now,
                3,
                2,
                0,
                new TreeMap<>(Map.of(OLD, 2)),
                new TreeMap<>(Map.of(OLD, 2)),
                new TreeMap<>()));

    assertThat(plan().operation()).isEmpty();
    assertThat(plan().synced()).isEqualTo(Condition.Status.FALSE);
    assertThat(plan().message()).contains("1 of 3 members did not answer");
  }

  @Test
  void anOldKeyIsNotRemovedBeforeMembersThatHaveChangedWereAsked() {
    managed = managed.begin(new GossipKeyring(List.of(NEW)), "", now).finished(now);
    keyUsage(Map.of(OLD, 3, NEW, 3), Map.of(NEW, 3));
    changed = now;
    assertThat(plan().operation()).isEmpty();

    now = now.plusSeconds(1);
    keyUsage(Map.of(OLD, 3, NEW, 3), Map.of(NEW, 3));
    assertThat(plan().operation()).contains(new KeyOperation(KeyOperation.Type.REMOVE, OLD));
  }

  @Test
  void withoutAnyAnswerNothingIsDone() {
    managed = managed.begin(new GossipKeyring(List.of(NEW)), "", now);
    now = now.plus(Duration.ofDays(1));

    assertThat(plan().operation()).isEmpty();
    assertThat(plan().newKeyring()).isEmpty();
    assertThat(plan().synced()).isEqualTo(Condition.Status.UNKNOWN);
  }

  /**
   * No matter how operators die, members restart and responses are lost, every member can always
   * read what any other sends, and in the end all members have the desired keys.
   */
  @Property(tries = 100)
  void allMembersCanAlwaysReadEachOtherAndInTheEndHaveTheWantedKeys(@ForAll long seed) {
    var world = new KeySimulation(seed);
    for (int i = 0; i < 400; i++) {
      world.step();
      assertThat(world.flaw()).isEmpty();
    }
    world.settle();
    assertThat(world.flaw()).isEmpty();
    assertThat(world.isDone())
        .withFailMessage(() -> "not done: %s %s".formatted(world.plan(), world.store()))
        .isTrue();
  }

  private KeyringPlan plan() {
    return KeyringPlan.of(
        new KeyringPlan.Situation(
            managed,
            observation,
            3,
            changed,
            failedExternalMembers,
            now,
            MOUNT_DELAY,
            STEP_TIMEOUT));
  }

  private void write() {
    managed = plan().newKeyring().orElseThrow();
  }

  /** All three members encrypt with the old key. */
  private void keyUsage(Map<String, Integer> holders) {
    keyUsage(holders, Map.of(OLD, 3));
  }

  private void keyUsage(Map<String, Integer> holders, Map<String, Integer> users) {
    keyUsage(3, holders, users);
  }

  private void keyUsage(int nodes, Map<String, Integer> holders, Map<String, Integer> users) {
    observation =
        observation.withKeyUsage(
            new KeyOperationResult(
                now,
                nodes,
                nodes,
                0,
                new TreeMap<>(holders),
                new TreeMap<>(users),
                new TreeMap<>()));
  }

  private KeyringObservation.Outcome outcome(KeyOperation operation, Map<String, String> words) {
    return new KeyringObservation.Outcome(
        operation,
        new KeyOperationResult(
            now, 3, 3, words.size(), new TreeMap<>(), new TreeMap<>(), new TreeMap<>(words)));
  }
}
