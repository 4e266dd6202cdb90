package io.kserf.healing.actions.steps;

import io.kserf.api.v1alpha1.healing.HealingOutcome;
import io.kserf.api.v1alpha1.healing.SerfFence;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.healing.permission.HealingKey;
import io.kserf.healing.permission.Permission.Held;
import io.kserf.healing.permission.Verdict;
import io.kserf.healing.permission.Verdict.Diagnosed;
import io.kserf.healing.permission.Verdict.Ended;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What one pass over the policies means for their healings and fences. Diagnoses change too often
 * and expire too fast to be written to the API server. Immutable.
 *
 * @param policies by the UID of the policy
 */
public record Verdicts(Map<String, OfPolicy> policies) {
  /**
   * The verdicts of one policy.
   *
   * @param otherwise the verdict for a healing whose node is not listed
   * @param lacksCluster whether the API server has reported that the policy's SerfCluster is
   *     missing
   */
  public record OfPolicy(
      SerfHealingPolicy policy,
      Map<HealingKey, Diagnosed> nodes,
      Verdict otherwise,
      boolean lacksCluster) {}

  /**
   * Returns the verdict for a healing. {@link HealingOutcome#RELEASED} may also mean that the Node
   * was deleted or that a watch is late, which the caller must check.
   */
  public Verdict of(SerfHealing healing) {
    var verdicts = policyOf(healing);
    if (verdicts == null) {
      return new Ended(HealingOutcome.RELEASED);
    }
    var diagnosed = verdicts.nodes().get(HealingKey.of(healing));
    return diagnosed != null ? diagnosed : verdicts.otherwise();
  }

  /** Returns the verdict for a fence; empty if its policy has no diagnosis of its node. */
  public Optional<Diagnosed> of(SerfFence fence) {
    var verdicts = policies.get(fence.getSpec().policy().uid());
    if (verdicts == null || verdicts.policy().isMarkedForDeletion()) {
      return Optional.empty();
    }
    return Optional.ofNullable(verdicts.nodes().get(HealingKey.down(fence.getSpec().node().uid())));
  }

  boolean lacksCluster(SerfHealing healing) {
    var verdicts = policyOf(healing);
    return verdicts != null && verdicts.lacksCluster();
  }

  private @Nullable OfPolicy policyOf(SerfHealing healing) {
    var verdicts = policies.get(healing.getSpec().policy().uid());
    if (verdicts == null
        || !healing.belongsTo(verdicts.policy())
        || verdicts.policy().isMarkedForDeletion()) {
      return null;
    }
    return verdicts;
  }

  /** Whether a healing must react, because more than the age of its evidence has changed. */
  public boolean differ(Verdicts earlier, SerfHealing healing) {
    return healing.hasFinalizer(SerfHealing.FINALIZER)
        && !essence(of(healing)).equals(essence(earlier.of(healing)));
  }

  private static Object essence(Verdict verdict) {
    if (!(verdict instanceof Diagnosed diagnosed)) {
      return verdict;
    }
    var health = diagnosed.node();
    // Under a block, the start of the delay moves with every pass.
    Object blockOrDelay = diagnosed.limits() instanceof Held held ? held : diagnosed.waitingSince();
    return List.of(
        diagnosed.policy().getSpec(),
        blockOrDelay,
        health.diagnosis(),
        health.finding().isLeaseOverdue(),
        health.awaySince(),
        health.upSince(),
        diagnosed.unmarked(),
        health.node().getSpec());
  }
}
