package io.kserf.operator.healing.kubernetes;

import io.kserf.api.v1alpha1.HealingEvidence;
import io.kserf.api.v1alpha1.HealingStep;
import io.kserf.api.v1alpha1.NamespacedClusterRef;
import io.kserf.api.v1alpha1.SerfHealingPolicy;
import io.kserf.api.v1alpha1.SerfHealingPolicySpec;
import io.kserf.api.v1alpha1.SerfHealingPolicySpecBuilder;
import io.kserf.api.v1alpha1.Toleration;
import java.util.List;
import java.util.function.Consumer;

/** SerfHealingPolicies for simulations. */
final class Policies {
  /** Number of steps of each policy. */
  static final int STEPS = 3;

  /** The node's Lease has to be overdue as well. */
  static final HealingEvidence WITH_LEASE =
      new HealingEvidence(2, HealingEvidence.Lease.STALE, HealingEvidence.Ready.IGNORE, null, null);

  private Policies() {}

  /**
   * A policy with the steps of the documentation's first example, and defaults for all else.
   *
   * @param changes to its spec
   */
  static SerfHealingPolicy with(Consumer<SerfHealingPolicySpecBuilder> changes) {
    var spec =
        SerfHealingPolicySpecBuilder.builder()
            .clusterRef(new NamespacedClusterRef("kserf-system", "fleet"))
            .mode(SerfHealingPolicySpec.Mode.ENFORCE)
            .steps(
                List.of(
                    HealingStep.of(
                        new HealingStep.NodeTaint(
                            "kserf.io/unreachable", null, Toleration.Effect.NO_EXECUTE)),
                    HealingStep.of(new HealingStep.Cordon()),
                    HealingStep.of(new HealingStep.UserEventStep("node-lost", null, null))));
    changes.accept(spec);
    var policy = new SerfHealingPolicy();
    policy.getMetadata().setName("heal");
    policy.getMetadata().setGeneration(1L);
    policy.getMetadata().setUid("heal");
    policy.setSpec(spec.build());
    return policy;
  }
}
