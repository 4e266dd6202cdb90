package io.kserf.healing.actions.steps;

import io.kserf.api.v1alpha1.healing.HealingStep;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.api.v1alpha1.healing.SerfHealingStatus;
import io.kserf.api.v1alpha1.healing.SerfHealingStatus.StepStatus;
import io.kserf.api.v1alpha1.healing.StepPhase;
import io.kserf.healing.permission.StepDelays;
import io.kserf.healing.permission.Verdict;
import io.kserf.healing.permission.Verdict.Diagnosed;
import io.kserf.operator.common.resources.Conditions;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.common.util.Enums;
import io.kserf.operator.common.util.Instants;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Set;
import org.slf4j.Logger;

/**
 * Logs the result of each step of a healing, and each new reason to wait. The limits of a policy
 * bound the number of its healings, and so the number of these lines.
 *
 * @param healing with the status that has just been written
 * @param wasRefused whether an attempt of this pass has failed
 */
record HealingLog(
    Logger log, SerfHealing healing, Verdict verdict, boolean wasRefused, Instant now) {
  /** The reasons of the condition Ready that only repeat the state of a step. */
  private static final Set<String> IN_PROGRESS = Set.of("Running", "Undoing");

  /** A step that succeeds within this time gets only the line with its result. */
  private static final Duration QUICK_STEP = Duration.ofSeconds(2);

  /**
   * @param atStart the status before this pass. A healing that yields to another starts and
   *     withdraws a step in each pass
   */
  void logChangesSince(SerfHealingStatus before, SerfHealingStatus atStart) {
    var after = healing.getStatus();
    for (int i = 0; i < after.steps().size(); i++) {
      var step = healing.getSpec().steps().get(i);
      logStep(
          step,
          before.steps().isEmpty() ? StepSequence.pending(step) : before.steps().get(i),
          after.steps().get(i));
    }
    var ready = after.condition(Conditions.READY).orElse(null);
    if (ready == null
        || IN_PROGRESS.contains(ready.reason())
        || waitOf(after).equals(waitOf(before))
        || waitOf(after).equals(waitOf(atStart))) {
      return;
    }
    if (after.currentStep() == null || ready.reason().equals("Recovering")) {
      log.info("{}: {}: {}", subject(), ready.reason(), ready.message());
    } else {
      log.info(
          "{}: step {} is held ({}): {}",
          subject(),
          after.currentStep(),
          ready.reason(),
          ready.reason().equals("Waiting") ? ready.message() + describeRestart() : ready.message());
    }
  }

  private String describeRestart() {
    var steps = healing.getSpec().steps();
    int index =
        (int)
            healing.getStatus().steps().stream()
                .takeWhile(step -> !StepSequence.isToBeDone(step))
                .count();
    if (verdict instanceof Diagnosed diagnosed && StepDelays.isHarmful(steps.get(index))) {
      return StepDelays.describeRestart(diagnosed, StepDelays.of(steps, index), now);
    }
    return "";
  }

  /**
   * Identifies what a healing waits for. The numbers in the message of a storm change all the time.
   */
  private static String waitOf(SerfHealingStatus status) {
    var ready = status.condition(Conditions.READY).orElse(null);
    if (ready == null) {
      return "";
    }
    return ready.reason().equals("Waiting") ? ready.message() : ready.reason();
  }

  private void logStep(HealingStep step, StepStatus before, StepStatus after) {
    var detail = Objects.toString(after.message(), "");
    if (step.fence() != null && !healing.isDryRun() && !wasRefused) {
      return; // A SerfFence logs its own progress, once it has been created.
    }
    boolean isSlow =
        step.job() != null || Instants.isOlder(after.operationStartTime(), QUICK_STEP, now);
    boolean hasNews =
        (isSlow || wasRefused) && !detail.isEmpty() && !detail.equals(before.message());
    boolean hasEnded =
        after.phase() != before.phase()
            && after.phase() != StepPhase.PENDING
            && !StepSequence.isUnderWay(after);
    if (!hasNews && !hasEnded) {
      return;
    }
    var line = "%s: step %s is %s".formatted(subject(), after.name(), Enums.nameOf(after.phase()));
    if (!detail.isEmpty()) {
      line += " (" + detail + ")";
    }
    if (verdict instanceof Diagnosed diagnosed) {
      line +=
          "; the node is %s: %s"
              .formatted(
                  Enums.nameOf(diagnosed.node().diagnosis()),
                  diagnosed.node().finding().evidence());
    }
    if (after.phase() == StepPhase.FAILED) {
      log.warn("{}", line);
    } else {
      log.info("{}", line);
    }
  }

  private String subject() {
    return "SerfHealing %s: node %s"
        .formatted(ResourceNames.nameOf(healing), healing.getSpec().node().name());
  }
}
