package io.kserf.operator.healing;

import io.kserf.api.v1alpha1.healing.BlockedBy;
import io.kserf.api.v1alpha1.healing.HealingOutcome;
import io.kserf.api.v1alpha1.healing.SerfFence;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicySpec;
import io.kserf.operator.healing.HealingBudget.Blocker;
import io.kserf.operator.healing.HealingPlanner.Diagnosed;
import io.kserf.operator.healing.HealingPlanner.Ended;
import io.kserf.operator.healing.HealingPlanner.Unknown;
import io.kserf.operator.healing.HealingPlanner.Verdict;
import io.kserf.operator.healing.PolicyController.Report;
import io.kserf.operator.healing.fence.FenceEvidence;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What one pass over the policies means for their healings. Diagnoses change too often and expire
 * too fast to be written to the API server. Immutable.
 *
 * @param reports by the UID of the policy
 */
record Verdicts(Map<String, Report> reports) {
  /**
   * Returns the verdict for a healing. {@link HealingOutcome#RELEASED} may also mean that the Node
   * was deleted or that a watch is late, which the caller must check.
   */
  Verdict of(SerfHealing healing) {
    var released = new Ended(HealingOutcome.RELEASED);
    if (!(reportFor(healing).orElse(null) instanceof Report report)) {
      return released;
    }

    if (report.result().map(it -> it.verdicts().get(HealingKey.of(healing))).orElse(null)
        instanceof Diagnosed found) {
      return found;
    }
    boolean isUndecided = report.coversNodes() && report.result().isEmpty();
    return isUndecided || report.policy().getSpec().suspend() ? new Unknown() : released;
  }

  /**
   * Whether the API server has reported that the SerfCluster of the healing's policy is missing.
   */
  boolean lacksCluster(SerfHealing healing) {
    return reportFor(healing).filter(report -> !report.coversNodes()).isPresent();
  }

  private Optional<Report> reportFor(SerfHealing healing) {
    return Optional.ofNullable(reports.get(healing.getSpec().policy().uid()))
        .filter(it -> HealingPlanner.belongsTo(healing, it.policy()))
        .filter(it -> !it.policy().isMarkedForDeletion());
  }

  /** Whether a healing must react, because more than the age of its evidence has changed. */
  boolean differ(Verdicts earlier, SerfHealing healing) {
    return healing.hasFinalizer(HealingFactory.FINALIZER)
        && !essence(of(healing)).equals(essence(earlier.of(healing)));
  }

  private static Object essence(Verdict verdict) {
    return verdict
            instanceof
            Diagnosed(var policy, var health, var blocker, var waitingSince, _, _, var unmarked)
        ? List.of(
            policy,
            blocker,
            health.diagnosis(),
            health.finding().isLeaseOverdue(),
            health.awaySince(),
            waitingSince.filter(_ -> blocker.isEmpty()),
            health.upSince(),
            unmarked,
            health.node().getSpec())
        : verdict;
  }

  /** Returns what a fence needs to know about its node; empty if its policy has no diagnosis. */
  Optional<FenceEvidence> of(SerfFence fence) {
    var spec = fence.getSpec();
    return Optional.ofNullable(reports.get(spec.policy().uid()))
        .filter(report -> !report.policy().isMarkedForDeletion())
        .flatMap(
            report ->
                report
                    .result()
                    .map(result -> result.verdicts().get(HealingKey.down(spec.node().uid())))
                    .map(verdict -> evidenceOf(verdict, report.policy())));
  }

  private static FenceEvidence evidenceOf(Diagnosed verdict, SerfHealingPolicy policy) {
    var blocker =
        verdict.policy().mode() == SerfHealingPolicySpec.Mode.OBSERVE
            ? Optional.of(Blocker.OBSERVING)
            : verdict.blocker();
    return new FenceEvidence(
        verdict.node(),
        verdict.observedAt(),
        verdict.waitingSince(),
        blocker.map(Blocker::message),
        blocker.filter(it -> it.rule() != BlockedBy.COOLDOWN).isEmpty(),
        verdict.policy(),
        PolicyStatusFactory.statusOf(policy).verifiedSecrets());
  }

  /**
   * Returns when an earlier verdict was last confirmed, so that a step which waits for a slow BMC
   * or API server can still act. If the verdict has changed since, the result is {@link
   * Instant#EPOCH}.
   */
  Instant confirmedAt(SerfHealing healing, Diagnosed verdict) {
    return of(healing) instanceof Diagnosed latest
            && latest.policy().equals(verdict.policy())
            && latest.blocker().map(Blocker::rule).equals(verdict.blocker().map(Blocker::rule))
            && latest.node().diagnosis() == healing.getSpec().diagnosis()
            && latest.node().awaySince().equals(verdict.node().awaySince())
        ? latest.observedAt()
        : Instant.EPOCH;
  }
}
