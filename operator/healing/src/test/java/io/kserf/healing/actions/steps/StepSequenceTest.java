package io.kserf.healing.actions.steps;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.api.v1alpha1.common.Condition;
import io.kserf.api.v1alpha1.healing.BlockedBy;
import io.kserf.api.v1alpha1.healing.Diagnosis;
import io.kserf.api.v1alpha1.healing.HealingOutcome;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.api.v1alpha1.healing.SerfHealingStatus.StepStatus;
import io.kserf.api.v1alpha1.healing.StepPhase;
import io.kserf.healing.Healings;
import io.kserf.healing.diagnosis.Finding;
import io.kserf.healing.diagnosis.NodeHealth;
import io.kserf.healing.diagnosis.NodeHealthBuilder;
import io.kserf.healing.permission.BlockHistory;
import io.kserf.healing.permission.HoldReason;
import io.kserf.healing.permission.Permission;
import io.kserf.healing.permission.Permission.Held;
import io.kserf.healing.permission.Verdict;
import io.kserf.healing.permission.Verdict.Ended;
import io.kserf.healing.permission.Verdict.Unknown;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StepSequenceTest {
  private static final Instant START = Instant.parse("2026-01-01T12:00:00Z");
  private static final String CORDON_THEN_EVICT =
      "steps: [{cordon: {}}, {after: 30s, evict: {}}, {event: {name: lost}}]";
  private static final String FENCE =
      "steps: [{after: 30s, fence: {}, timeout: 10s}, {event: {name: lost}}]";

  private SerfHealingPolicy policy = Healings.policy(CORDON_THEN_EVICT);
  private SerfHealing healing = Healings.of(policy, "n1", START);
  private Instant now = START;

  /** The outcomes of the next attempts. All further attempts succeed. */
  private final Deque<StepOutcome> outcomes = new ArrayDeque<>();

  private void use(String spec) {
    policy = Healings.policy(spec);
    healing = Healings.of(policy, "n1", START);
  }

  private Verdict diagnosed(NodeHealth node) {
    return Healings.verdict(policy, node, Permission.ALLOWED, node.awaySince(), now);
  }

  private Verdict downSince(Instant since) {
    return diagnosed(Healings.lost("n1", Diagnosis.NODE_DOWN, since));
  }

  private Verdict downWithRecentLease() {
    return diagnosed(
        NodeHealthBuilder.builder(Healings.lost("n1", Diagnosis.NODE_DOWN, START))
            .finding(new Finding(Diagnosis.NODE_DOWN, "", true, false))
            .build());
  }

  /** Decides and acts until the sequence has to wait, and returns the attempts. */
  private List<String> run(Verdict verdict) {
    var attempts = new ArrayList<String>();
    for (int pass = 0; healing.isActive(); pass++) {
      assertThat(pass).as("the sequence waits in the end").isLessThan(100);
      var decision = new StepSequence(healing, Healings.permissionsAt(now), now).decide(verdict);
      healing.setStatus(decision.status());
      if (decision.attempt().isPresent()) {
        var attempt = decision.attempt().get();
        attempts.add(attempt.operation() + " " + decision.status().currentStep());
        var success =
            StepOutcome.completed(
                attempt.operation() == StepSequence.Operation.EXECUTE
                    ? StepPhase.DONE
                    : StepPhase.REVERTED);
        decision =
            new StepSequence(healing, Healings.permissionsAt(now), now)
                .after(attempt, Objects.requireNonNullElse(outcomes.poll(), success));
        healing.setStatus(decision.status());
      }
      if (decision.nextIn().toMillis() > 1) {
        break;
      }
    }
    return attempts;
  }

  private List<StepPhase> states() {
    return healing.getStatus().steps().stream().map(StepStatus::phase).toList();
  }

  @Test
  void furtherPodsAreReplacedOnlyWhileTheStepCouldStart() {
    use("steps: [{after: 10s, replacePods: {}}]");
    now = START.plusSeconds(70);
    var sequence = new StepSequence(healing, Healings.permissionsAt(now), now);
    var node = Healings.lost("n1", Diagnosis.NODE_DOWN, START);
    var blockEnd = Optional.of(START.plusSeconds(50));
    var pause = new Held(HoldReason.PAUSED, "");

    assertThat(sequence.downFor(0, downSince(START))).contains(Duration.ofSeconds(70));
    assertThat(
            sequence.downFor(0, Healings.verdict(policy, node, Permission.ALLOWED, blockEnd, now)))
        .contains(Duration.ofSeconds(20));
    assertThat(sequence.downFor(0, Healings.verdict(policy, node, pause, blockEnd, now))).isEmpty();
    assertThat(sequence.downFor(0, downSince(now.minusSeconds(9)))).isEmpty();
    assertThat(sequence.downFor(0, new Unknown())).isEmpty();
    assertThat(sequence.downFor(0, diagnosed(Healings.lost("n1", Diagnosis.PARTITIONED, START))))
        .isEmpty();
    policy = Healings.policy("mode: Observe");
    assertThat(sequence.downFor(0, downSince(START))).isEmpty();
  }

  @Test
  void aHealingThatLacksEvidenceDoesNotClaimToHaveHealed() {
    use("steps: [{cordon: {}}]");
    run(downSince(START));
    run(diagnosed(Healings.lost("n1", Diagnosis.INSUFFICIENT_DATA, START)));

    assertThat(healing.getStatus().condition("Ready").orElseThrow().reason())
        .isEqualTo("InsufficientData");
  }

  @Test
  void aStepAndAllLaterStepsWaitForAfter() {
    assertThat(run(downSince(START))).containsExactly("EXECUTE cordon");
    now = START.plusSeconds(29);
    assertThat(run(downSince(START))).isEmpty();
    now = START.plusSeconds(30);
    assertThat(run(downSince(START))).containsExactly("EXECUTE evict", "EXECUTE event lost");
  }

  @Test
  void onlyAnOutageThatReachedAStepThatCannotBeUndoneStartsTheCooldown() {
    for (int seconds : List.of(29, 30)) {
      use(CORDON_THEN_EVICT);
      now = START.plusSeconds(seconds);
      run(downSince(START));
      var back = Healings.alive("n1", now);
      now = now.plusSeconds(60);
      run(diagnosed(back));

      assertThat(healing.isActive()).isFalse();
      assertThat(BlockHistory.startsCooldown(healing)).isEqualTo(seconds == 30);
    }
  }

  @Test
  void afterCountsFromTheLatestSignOfLife() {
    now = START.plusSeconds(40);

    assertThat(run(downSince(START.plusSeconds(20)))).containsExactly("EXECUTE cordon");
  }

  @Test
  void evidenceFromBeforeAfterHasPassedDoesNotSuffice() {
    now = START.plusSeconds(29);
    var verdict = downSince(START);
    now = START.plusSeconds(31);

    assertThat(run(verdict)).containsExactly("EXECUTE cordon");
  }

  @Test
  void noStepStartsOnOldEvidence() {
    var verdict = downSince(START);
    now = START.plusSeconds(6);

    assertThat(run(verdict)).isEmpty();
  }

  @Test
  void aStepThatCannotBeUndoneWaitsForAnOverdueLease() {
    now = START.plusSeconds(60);

    assertThat(run(downWithRecentLease())).containsExactly("EXECUTE cordon");
  }

  @Test
  void noStepRunsUnlessTheNodeIsDownAndNoLimitIsReached() {
    var storm = new Held(HoldReason.STORM, "");

    assertThat(run(new Unknown())).isEmpty();
    assertThat(run(diagnosed(Healings.lost("n1", Diagnosis.PARTITIONED, START)))).isEmpty();
    assertThat(
            run(
                Healings.verdict(
                    policy,
                    Healings.lost("n1", Diagnosis.NODE_DOWN, START),
                    storm,
                    Optional.of(START),
                    now)))
        .isEmpty();
    assertThat(healing.getStatus().blockedBy()).isEqualTo(BlockedBy.STORM);
  }

  @Test
  void stepsAreUndoneInReverseOrderOnceTheNodeIsStable() {
    now = START.plusSeconds(30);
    outcomes.add(StepOutcome.completed(StepPhase.ALREADY_PRESENT));
    run(downSince(START));
    var back = Healings.alive("n1", now);

    now = now.plusSeconds(59);
    assertThat(run(diagnosed(back))).isEmpty();
    now = now.plusSeconds(1);
    assertThat(run(diagnosed(back))).containsExactly("UNDO event lost", "UNDO evict");
    assertThat(healing.getStatus().outcome()).isEqualTo(HealingOutcome.RECOVERED);
  }

  @Test
  void aNodeThatIsLostWhileItsStepsAreUndoneGetsThemAgain() {
    use("steps: [{cordon: {}}, {event: {name: lost}}]");
    run(downSince(START));
    now = START.plusSeconds(100);
    outcomes.addAll(
        List.of(StepOutcome.completed(StepPhase.REVERTED), new StepOutcome.Retry("refused")));
    run(diagnosed(Healings.alive("n1", START)));

    assertThat(run(downSince(now))).containsExactly("EXECUTE cordon", "EXECUTE event lost");
  }

  @Test
  void undoingAStepKeepsItsStartTimeAndHasItsOwnTimeout() {
    use("steps: [{cordon: {}, timeout: 10s}]");
    var executedAt = now;
    run(downSince(START));
    now = START.plusSeconds(100);
    outcomes.add(new StepOutcome.Retry("refused"));
    run(diagnosed(Healings.alive("n1", START)));

    assertThat(healing.getStatus().steps().getFirst())
        .extracting(StepStatus::phase, StepStatus::startTime, StepStatus::undoTime)
        .containsExactly(StepPhase.REVERTING, executedAt, now);
  }

  @Test
  void aStepThatKeepsFailingHasFailedAtItsTimeoutAndTheNextStarts() {
    use("steps: [{cordon: {}, timeout: 10s}, {event: {name: lost}}]");
    outcomes.addAll(Collections.nCopies(2, new StepOutcome.Retry("refused")));
    run(downSince(START));
    assertThat(states()).containsExactly(StepPhase.RUNNING, StepPhase.PENDING);

    now = START.plusSeconds(10);
    run(downSince(START));
    assertThat(states()).containsExactly(StepPhase.FAILED, StepPhase.DONE);
    assertThat(healing.getStatus().condition("Ready").orElseThrow())
        .returns(Condition.Status.FALSE, Condition::status)
        .returns("StepsFailed", Condition::reason);
  }

  @Test
  void timeUnderABlockDoesNotCountForAStepThatCannotBeUndone() {
    var node = Healings.lost("n1", Diagnosis.NODE_DOWN, START);
    var blockEnd = Optional.of(START.plusSeconds(100));
    now = START.plusSeconds(129);
    assertThat(run(Healings.verdict(policy, node, Permission.ALLOWED, blockEnd, now)))
        .containsExactly("EXECUTE cordon");
    now = START.plusSeconds(130);
    assertThat(run(Healings.verdict(policy, node, Permission.ALLOWED, blockEnd, now)))
        .contains("EXECUTE evict");
  }

  @Test
  void aFenceStartsAtOnceAndHasNoTimeout() {
    use(FENCE);
    outcomes.addAll(Collections.nCopies(2, new StepOutcome.Retry("refused")));
    assertThat(run(downWithRecentLease())).containsExactly("EXECUTE fence");
    now = START.plusSeconds(600);
    run(downSince(START));

    assertThat(states()).containsExactly(StepPhase.RUNNING, StepPhase.PENDING);
  }

  @Test
  void noStepRunsAfterAFenceThatAUserHasTakenOver() {
    use(FENCE);
    now = START.plusSeconds(60);
    outcomes.add(StepOutcome.completed(StepPhase.FAILED));

    assertThat(run(downSince(START))).containsExactly("EXECUTE fence");
    assertThat(states()).containsOnly(StepPhase.FAILED);
  }

  @Test
  void aStepIsNotGivenUpBecauseOfTheFenceOfAnEarlierAbsence() {
    use(FENCE);
    outcomes.add(StepOutcome.completed(StepPhase.FAILED));
    run(downSince(START));
    now = START.plusSeconds(100);
    outcomes.add(new StepOutcome.Retry("refused"));
    run(diagnosed(Healings.alive("n1", START)));
    run(diagnosed(Healings.lost("n1", Diagnosis.UNREACHABLE, now)));
    now = START.plusSeconds(140);

    assertThat(run(downSince(START.plusSeconds(101))))
        .containsExactly("EXECUTE fence", "EXECUTE event lost");
  }

  @Test
  void aFenceIsDueAgainInTheNextAbsenceAndStartsNoCooldown() {
    use(FENCE);
    run(downSince(START));
    now = START.plusSeconds(20);
    assertThat(run(downSince(now))).containsExactly("EXECUTE fence");

    now = START.plusSeconds(100);
    run(diagnosed(Healings.alive("n1", START.plusSeconds(25))));
    assertThat(BlockHistory.startsCooldown(healing)).isFalse();
  }

  @Test
  void nothingIsUndoneOnANodeThatWasDeleted() {
    run(downSince(START));

    assertThat(run(new Ended(HealingOutcome.NODE_GONE))).isEmpty();
    assertThat(healing.getStatus().outcome()).isEqualTo(HealingOutcome.NODE_GONE);
  }

  @Test
  void modeObserveRecordsTheStepsWhenTheyAreDue() {
    use("mode: Observe\n" + CORDON_THEN_EVICT);

    assertThat(run(downSince(START))).isEmpty();
    assertThat(states()).containsExactly(StepPhase.DRY_RUN, StepPhase.PENDING, StepPhase.PENDING);
  }

  @Test
  void anEvictionThatALimitHasHeldGetsItsFullTimeoutAgain() {
    use("steps: [{after: 5s, evict: {}, timeout: 10s}]");
    outcomes.addAll(Collections.nCopies(3, new StepOutcome.Retry("refused")));
    now = START.plusSeconds(5);
    run(downSince(START));

    var node = Healings.lost("n1", Diagnosis.NODE_DOWN, START);
    var blockEnd = Optional.of(START.plusSeconds(50));
    now = START.plusSeconds(55);
    run(Healings.verdict(policy, node, Permission.ALLOWED, blockEnd, now));
    assertThat(states()).containsExactly(StepPhase.RUNNING);

    now = START.plusSeconds(65);
    run(Healings.verdict(policy, node, Permission.ALLOWED, blockEnd, now));
    assertThat(states()).containsExactly(StepPhase.FAILED);
  }
}
