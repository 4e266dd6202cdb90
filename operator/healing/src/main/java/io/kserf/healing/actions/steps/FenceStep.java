package io.kserf.healing.actions.steps;

import io.kserf.api.v1alpha1.common.Condition;
import io.kserf.api.v1alpha1.healing.SerfFence;
import io.kserf.api.v1alpha1.healing.SerfFenceSpec;
import io.kserf.api.v1alpha1.healing.SerfFenceStatus.WaitingFor;
import io.kserf.api.v1alpha1.healing.SerfHealingSpec.ObjectRef;
import io.kserf.api.v1alpha1.healing.StepPhase;
import io.kserf.healing.permission.StepDelays;
import io.kserf.operator.common.resources.Conditions;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.common.util.Digest;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The step {@code fence}, which only creates a SerfFence and follows it. If the Node has an
 * unfinished SerfFence, even one of another policy, the step follows that one. Pure.
 */
public final class FenceStep {
  private FenceStep() {}

  /**
   * Returns the outcome of an attempt; empty if a SerfFence has to be created.
   *
   * @param fences all fences of Nodes with this name, from the API server
   */
  public static Optional<StepOutcome> outcomeOf(StepRequest request, List<SerfFence> fences) {
    return fences.stream()
        .filter(fence -> fence.getSpec().node().equals(request.healing().getSpec().node()))
        .filter(fence -> !fence.isFinished())
        .findFirst()
        .map(FenceStep::outcomeOf);
  }

  private static StepOutcome outcomeOf(SerfFence fence) {
    var status = fence.statusOrEmpty();
    if (status.releaseTime() != null && status.waitingFor() != WaitingFor.POWER) {
      return new StepOutcome.Completed(StepPhase.DONE, nameOf(fence) + " has released the node");
    }
    return fence.isTakenOver()
        ? new StepOutcome.Completed(StepPhase.FAILED, "a user has taken over " + nameOf(fence))
        : waitFor(fence);
  }

  /** Returns the outcome for a fence that has not released its node yet. */
  public static StepOutcome waitFor(SerfFence fence) {
    var message = fence.statusOrEmpty().condition(Conditions.READY).map(Condition::message);
    return new StepOutcome.Postponed(
        nameOf(fence) + ": " + message.orElse("the fence has started"));
  }

  /**
   * The name follows from the existing fences. So two policies or operators that act at the same
   * time choose the same name, and only one of them succeeds.
   *
   * @param fences all fences of Nodes with this name, from the API server
   */
  public static SerfFence newFence(StepRequest request, List<SerfFence> fences) {
    var healing = request.healing();
    var spec = healing.getSpec();
    long last =
        fences.stream()
            .map(fence -> ResourceNames.nameOf(fence).replaceFirst(".*-", ""))
            .filter(suffix -> suffix.matches("\\d{1,9}"))
            .mapToLong(Long::parseLong)
            .max()
            .orElse(0);
    var node = request.node();
    var prefix = node.length() <= 200 ? node : Digest.of(node);
    var fence = new SerfFence();
    fence.getMetadata().setName(prefix + "-fence-" + (last + 1));
    fence.setSpec(
        new SerfFenceSpec(
            spec.node(),
            ObjectRef.to(healing),
            spec.policy(),
            spec.clusterRef(),
            spec.evidence(),
            request.clock().instant(),
            healing.getStatus().steps().get(request.index()).attempted(),
            StepDelays.of(spec.steps(), request.index()).toMillis() + "ms",
            request.step().timeout(),
            Objects.requireNonNull(request.step().fence())));
    return fence;
  }

  private static String nameOf(SerfFence fence) {
    return "SerfFence " + ResourceNames.nameOf(fence);
  }
}
