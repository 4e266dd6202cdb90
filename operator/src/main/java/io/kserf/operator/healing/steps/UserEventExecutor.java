package io.kserf.operator.healing.steps;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.kserf.api.v1alpha1.common.Condition;
import io.kserf.api.v1alpha1.healing.HealingStep;
import io.kserf.api.v1alpha1.healing.StepPhase;
import io.kserf.api.v1alpha1.messages.MessagePhase;
import io.kserf.api.v1alpha1.messages.SerfEvent;
import io.kserf.api.v1alpha1.messages.SerfEventStatus;
import io.kserf.healing.actions.steps.StepOutcome;
import io.kserf.healing.actions.steps.StepRequest;
import io.kserf.operator.common.resources.Conditions;
import java.util.Objects;

/**
 * Sends a user event to the cluster. If the step has an {@code undoName}, a second event reports
 * the node's return.
 */
final class UserEventExecutor implements StepExecutor {
  private static final String RESOURCE_PREFIX = "heal-";

  private final HealingStep.UserEventStep event;
  private final KubernetesClient client;

  UserEventExecutor(HealingStep.UserEventStep event, KubernetesClient client) {
    this.event = event;
    this.client = client;
  }

  @Override
  public StepOutcome execute(StepRequest request) {
    return send(event.name(), request, StepPhase.DONE);
  }

  @Override
  public StepOutcome undo(StepRequest request) {
    return event.undoName() == null || !request.isNodeBack()
        ? new StepOutcome.Completed(StepPhase.REVERTED, "an event that was sent cannot be undone")
        : send(event.undoName(), request, StepPhase.REVERTED);
  }

  private StepOutcome send(String name, StepRequest request, StepPhase newState) {
    var payload =
        request.expandVariables(Objects.requireNonNullElse(event.payload(), "$(KSERF_NODE)"));
    var sent =
        new SerfEventClient(request.healing().getSpec().clusterRef(), client)
            .send(RESOURCE_PREFIX + request.key(), name, payload);
    var status = Objects.requireNonNullElse(sent.getStatus(), SerfEventStatus.empty());
    // Healing does not wait for pods and scripts: some of them are on the lost node.
    if (status.sendTime() != null || status.phase() == MessagePhase.SKIPPED) {
      return StepOutcome.completed(newState);
    }
    var message =
        status
            .condition(Conditions.READY)
            .map(Condition::message)
            .orElse("the event is waiting to be sent");
    return status.phase() == MessagePhase.FAILED
        ? new StepOutcome.Completed(
            newState == StepPhase.DONE ? StepPhase.FAILED : newState, message)
        : new StepOutcome.Running("SerfEvent %s: %s".formatted(nameOf(sent), message));
  }

  private static String nameOf(SerfEvent event) {
    return event.getMetadata().getName();
  }
}
