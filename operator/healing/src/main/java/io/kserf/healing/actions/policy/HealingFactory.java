package io.kserf.healing.actions.policy;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.kserf.api.v1alpha1.healing.Diagnosis;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicySpec.Mode;
import io.kserf.api.v1alpha1.healing.SerfHealingSpec;
import io.kserf.api.v1alpha1.healing.SerfHealingSpec.ObjectRef;
import io.kserf.healing.diagnosis.NodeHealth;
import io.kserf.healing.permission.HealingKey;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.common.util.Digest;
import io.kserf.operator.common.util.Enums;
import java.time.Instant;
import java.util.List;

/** Builds the SerfHealing of a node from its policy and its diagnosis. Pure. */
public final class HealingFactory {

  private HealingFactory() {}

  /**
   * The name depends only on the node's earlier healings. So neither a repeated request nor a new
   * leader whose watch is late creates a duplicate.
   */
  public static SerfHealing newHealing(
      SerfHealingPolicy policy,
      NodeHealth node,
      Mode mode,
      List<SerfHealing> watched,
      Instant now) {
    var awaySince = node.awaySince().orElse(now);
    var uid = policy.getMetadata().getUid();
    var earlier =
        watched.stream()
            .filter(
                it ->
                    it.getSpec().policy().uid().equals(uid)
                        && HealingKey.of(it).equals(new HealingKey(node.uid(), node.diagnosis())))
            .map(ResourceNames::nameOf)
            .sorted()
            .toList();
    var suffix =
        Digest.of(
                uid,
                node.uid(),
                mode + (node.diagnosis() == Diagnosis.DEGRADED ? " degraded " : " ") + earlier)
            .substring(0, 6);
    var prefix =
        node.name().substring(0, Math.min(node.name().length(), 200)).replaceFirst("[-.]+$", "");

    var spec = policy.getSpec();
    var healing = new SerfHealing();
    healing.setMetadata(
        new ObjectMetaBuilder()
            .withName(prefix + "-" + suffix)
            .withOwnerReferences(ResourceNames.ownerReferenceTo(policy))
            .withFinalizers(SerfHealing.FINALIZER)
            .build());
    healing.setSpec(
        new SerfHealingSpec(
            ObjectRef.to(policy),
            spec.clusterRef(),
            ObjectRef.to(node.node()),
            node.address(),
            node.isControlPlane(),
            node.lastHeartbeat().orElse(null),
            awaySince,
            now,
            node.diagnosis(),
            node.degradation().map(failure -> Enums.nameOf(failure.kind())).orElse(null),
            node.finding().evidence(),
            mode,
            spec.announce(),
            spec.stepsFor(node.diagnosis())));
    return healing;
  }
}
