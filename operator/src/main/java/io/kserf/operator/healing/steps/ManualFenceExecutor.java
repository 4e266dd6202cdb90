package io.kserf.operator.healing.steps;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.api.v1alpha1.healing.StepState;
import io.kserf.operator.cluster.workload.ClusterNode;

/**
 * Waits until a person confirms that the machine is off. The confirmation is an annotation on the
 * SerfHealing rather than the Node, whose annotations its own kubelet can write. It names the boot
 * ID, so it no longer counts once the machine has booted again.
 */
public final class ManualFenceExecutor implements StepExecutor {
  private final KubernetesClient client;

  ManualFenceExecutor(KubernetesClient client) {
    this.client = client;
  }

  @Override
  public StepOutcome execute(StepRequest request) {
    return outcomeFor(request, request.readNode(client).map(ClusterNode::bootId).orElse(""));
  }

  /** Returns the outcome for a node that reports this boot ID. Pure. */
  public static StepOutcome outcomeFor(StepRequest request, String bootId) {
    if (bootId.isEmpty()) {
      return new StepOutcome.Retry("the Node reports no boot ID");
    }
    var confirmed =
        request.healing().getMetadata().getAnnotations().get(SerfHealing.OFF_ANNOTATION);
    if (bootId.equals(confirmed)) {
      return new StepOutcome.Completed(
          StepState.DONE, "a user has confirmed that the machine is off");
    }
    return new StepOutcome.Postponed(
        "%sturn the machine off, and then annotate this SerfHealing with %s=%s"
            .formatted(
                confirmed == null ? "" : "the annotation has the wrong boot ID: ",
                SerfHealing.OFF_ANNOTATION,
                bootId));
  }

  @Override
  public StepOutcome undo(StepRequest request) {
    return StepOutcome.completed(StepState.REVERTED);
  }
}
