package io.kserf.operator.cluster.encryption;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.api.v1alpha1.cluster.EncryptionStatus.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

class MigrationPlanTest {
  private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");
  private static final Duration MOUNT_DELAY = Duration.ofMinutes(2);
  private static final ManagedKeyring KEYS =
      ManagedKeyring.first(new GossipKeyring(List.of("AAAAAAAAAAAAAAAAAAAAAA==")), "", NOON);

  private Instant now = NOON;
  private KeyringContent content = KeyringContent.clear(NOON.minusSeconds(3600));
  private Step goal = Step.ENCRYPTED;
  private Map<String, Instant> confirmed = Map.of();
  private List<String> refusals = List.of();
  private List<String> outsiders = List.of();
  private boolean updating;

  @Property(tries = 300)
  void allAgentsCanAlwaysReadEachOtherAndInTheEndReachTheGoal(@ForAll long seed) {
    var world = new MigrationSimulation(seed);
    for (int i = 0; i < 300; i++) {
      world.step();
      assertThat(world.flaw()).isEmpty();
    }
    world.settle();
    assertThat(world.flaw()).isEmpty();
    assertThat(world.isDone()).isTrue();
  }

  @Test
  void atTheGoalThereIsNothingToDo() {
    goal = Step.CLEAR;
    assertThat(plan()).isEmpty();
  }

  @Test
  void eachStepIsWrittenAndSentAndConfirmedByAllBeforeTheNext() {
    assertThat(plan().orElseThrow().event().orElseThrow().reason())
        .isEqualTo("EncryptionChangeStarted");
    write();
    assertThat(content.stage().step()).isEqualTo(Step.ACCEPTS_BOTH);
    assertThat(content.keys()).contains(KEYS);
    assertThat(plan().orElseThrow().sendToAgents()).isTrue();

    now = now.plus(MOUNT_DELAY);
    confirmed = Map.of("a", now, "b", NOON);
    assertThat(plan().orElseThrow().message())
        .isEqualTo(
            "1 of 2 agents have confirmed that they accept both encrypted and unencrypted gossip, and send it unencrypted; waiting for b");

    confirmed = Map.of("a", now, "b", now);
    write();
    assertThat(content.stage().step()).isEqualTo(Step.SENDS_ENCRYPTED);
  }

  @Test
  void confirmationsBeforeTheSecretIsMountedEverywhereDoNotCount() {
    write();
    now = now.plusSeconds(30);
    confirmed = Map.of("a", now, "b", now);

    var plan = plan().orElseThrow();
    assertThat(plan.newContent()).isEmpty();
    assertThat(plan.sendToAgents()).isTrue();
    assertThat(plan.message()).contains("2m after the Secret changed");
  }

  @Test
  void theChangeCanBeRevertedAtAnyStepAndTheLastStepRemovesTheKeys() {
    write();
    goal = Step.CLEAR;
    now = now.plus(MOUNT_DELAY);
    confirmed = Map.of("a", now, "b", now);
    write();

    assertThat(content.stage().step()).isEqualTo(Step.CLEAR);
    assertThat(content.stage().settled()).isFalse();
    assertThat(content.keys()).isEmpty();
  }

  @Test
  void externalMembersBlockOnlyStepsThatChangeWhatIsSent() {
    outsiders = List.of("vm-1");
    write();
    now = now.plus(MOUNT_DELAY);
    confirmed = Map.of("a", now, "b", now);

    var plan = plan().orElseThrow();
    assertThat(plan.newContent()).isEmpty();
    assertThat(plan.reason()).isEqualTo("WaitingForMembers");
    assertThat(plan.message())
        .contains(
            "cannot make vm-1 encrypt",
            "remove it from the cluster",
            "with the key",
            "SendsEncrypted");

    outsiders = List.of();
    write();
    outsiders = List.of("vm-1");
    now = now.plus(MOUNT_DELAY);
    confirmed = Map.of("a", now, "b", now);
    write();
    assertThat(content.stage().step()).isEqualTo(Step.ENCRYPTED);
  }

  @Test
  void anAgentThatRefusesIsInstructedAgainAndReportedWithItsMessage() {
    write();
    now = now.plus(MOUNT_DELAY);
    confirmed = Map.of("a", now);
    refusals = List.of("b reports: Unsupported command");

    var plan = plan().orElseThrow();
    assertThat(plan.sendToAgents()).isTrue();
    assertThat(plan.reason()).isEqualTo("AgentsCannotFollow");
    assertThat(plan.message())
        .contains("1 of 2", "b reports: Unsupported command", "encryption.mode can be reverted");
  }

  @Test
  void theChangeWaitsForAgentsThatAreBeingReplaced() {
    updating = true;
    assertThat(plan().orElseThrow().newContent()).isEmpty();
  }

  @Test
  void theAnnotationOfPodsIsReadBack() {
    var stage = content.stage().next(Step.ENCRYPTED, NOON);

    assertThat(EncryptionStage.parse(stage.toAnnotation())).contains(stage);
    assertThat(EncryptionStage.parse("nonsense")).isEmpty();
    assertThat(stage.toFile())
        .contains("\"encrypt_accept_clear\" : true", "\"encrypt_send_clear\" : true");
  }

  private void write() {
    content = plan().orElseThrow().newContent().orElseThrow();
    confirmed = Map.of();
  }

  private Optional<MigrationPlan> plan() {
    return MigrationPlan.of(
        new MigrationPlan.Situation(
            content,
            goal,
            Optional.of(KEYS),
            new TreeSet<>(List.of("a", "b")),
            new TreeMap<>(confirmed),
            refusals,
            outsiders,
            updating,
            now,
            MOUNT_DELAY));
  }
}
