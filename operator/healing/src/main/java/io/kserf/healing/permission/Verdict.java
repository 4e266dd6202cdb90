package io.kserf.healing.permission;

import io.kserf.api.v1alpha1.healing.HealingOutcome;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.api.v1alpha1.healing.SerfHealingStatus.SkippedPods;
import io.kserf.healing.diagnosis.NodeHealth;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A policy's conclusion about the node of a healing or a fence. Immutable. */
public sealed interface Verdict {
  /** The policy has no recent diagnosis. */
  record Unknown() implements Verdict {}

  /** The healing has to end, whatever the state of the node. */
  record Ended(HealingOutcome outcome) implements Verdict {}

  /**
   * The node has a diagnosis.
   *
   * @param limits the permission to {@linkplain Action.ContinueHealing continue its healing}
   * @param waitingSince since when the node has been away without a block; empty if it is not away
   * @param lostNodes all nodes whose pods cannot be relied on
   * @param unmarked the pods of the node that were not marked not ready
   */
  record Diagnosed(
      SerfHealingPolicy policy,
      NodeHealth node,
      Permission limits,
      Optional<Instant> waitingSince,
      Set<String> lostNodes,
      List<SkippedPods> unmarked)
      implements Verdict {}
}
