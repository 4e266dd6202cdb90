package io.kserf.operator.healing;

import io.fabric8.kubernetes.api.model.Node;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.api.v1alpha1.healing.SerfHealingStatus;
import io.kserf.operator.healing.steps.StepOutcome;
import io.kserf.operator.healing.steps.StepRequest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * What a {@link HealingController} asks its runner to do next. The runner performs the effect, and
 * passes its result to {@code then}, which returns the next effect. If a request fails, the runner
 * abandons the pass and starts a new one later.
 */
sealed interface HealingEffect {
  /** Ends the pass. The next pass is due after the pause, or when the verdict changes. */
  record Wait(Duration pause) implements HealingEffect {}

  /**
   * Removes the finalizer, and labels the healing as finished unless it is being deleted. No
   * further pass follows.
   */
  record Archive() implements HealingEffect {}

  /** Corrects the record of applied steps and the taints after others have changed the Node. */
  record FollowNodeChanges(Node node, Supplier<HealingEffect> then) implements HealingEffect {}

  /** Reads a Node from the API server. */
  record ReadNode(String name, Function<Optional<Node>, HealingEffect> then)
      implements HealingEffect {}

  /** Reads a policy from the API server. */
  record ReadPolicy(String name, Function<Optional<SerfHealingPolicy>, HealingEffect> then)
      implements HealingEffect {}

  /** Lists the healings that are not archived, of all policies, from the API server. */
  record ListHealings(Function<List<SerfHealing>, HealingEffect> then) implements HealingEffect {}

  /**
   * Writes the status. The request fails if the stored status is no longer that of {@code healing},
   * which means that another operator works on it.
   */
  record WriteStatus(
      SerfHealing healing, SerfHealingStatus status, Function<SerfHealing, HealingEffect> then)
      implements HealingEffect {}

  /** Makes one attempt at a step. A refused request is an outcome, not a failure of the pass. */
  record Attempt(
      HealingPlanner.Operation operation,
      StepRequest request,
      Function<StepOutcome, HealingEffect> then)
      implements HealingEffect {}
}
