package io.kserf.operator.healing.steps;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kserf.api.v1alpha1.healing.HealingJob;
import io.kserf.api.v1alpha1.healing.HealingStep;
import io.kserf.api.v1alpha1.healing.HealingWebhook;
import io.kserf.api.v1alpha1.healing.StepState;
import io.kserf.operator.apiserver.ApiServerErrors;
import java.util.function.Supplier;

/**
 * Dispatches each step to its executor. All methods block until their requests have finished.
 * Thread-safe.
 */
public final class StepExecutors {
  private final HttpClients httpClients = new HttpClients();
  private final PodRequests podRequests = new PodRequests();

  public StepOutcome execute(StepRequest request, KubernetesClient client) {
    return retryIfRefused(
        () -> {
          if (request.readNode(client).isEmpty()) {
            return new StepOutcome.Postponed("the node is gone");
          }
          return request.isOutdated()
              ? StepRequest.OUTDATED
              : executorOf(request.action(), client).execute(request);
        });
  }

  /** Undoes a step; for a fence, each method that was tried. */
  public StepOutcome undo(StepRequest request, KubernetesClient client) {
    var outcomes =
        request
            .methodsUpTo(request.method())
            .map(method -> retryIfRefused(() -> executorOf(method.action(), client).undo(method)))
            .toList();
    return outcomes.stream()
        .filter(outcome -> !(outcome instanceof StepOutcome.Completed))
        .findFirst()
        .orElse(outcomes.getLast());
  }

  /**
   * Stops the Jobs of a step whose Node is gone. They might otherwise hit a new machine of the same
   * name.
   */
  public StepOutcome cancel(StepRequest request, KubernetesClient client) {
    boolean hasJobs =
        request
            .methodsUpTo(request.method())
            .anyMatch(method -> method.action() instanceof HealingJob);
    return hasJobs
        ? retryIfRefused(() -> new JobExecutor(client).undo(request))
        : new StepOutcome.Completed(StepState.REVERTED, "the node is gone");
  }

  private static StepOutcome retryIfRefused(Supplier<StepOutcome> attempt) {
    try {
      return attempt.get();
    } catch (KubernetesClientException e) {
      return new StepOutcome.Retry(ApiServerErrors.of(e));
    } catch (StepException e) {
      return new StepOutcome.Retry(String.valueOf(e.getMessage()));
    }
  }

  private StepExecutor executorOf(HealingStep.Action action, KubernetesClient client) {
    return switch (action) {
      case HealingStep.NodeTaint _ -> new NodeMarkExecutor(client);
      case HealingStep.OutOfService _ -> new OutOfServiceExecutor(client, podRequests);
      case HealingStep.Cordon _ -> new CordonExecutor(client);
      case HealingStep.UserEventStep event -> new UserEventExecutor(event, client);
      case HealingStep.Eviction _ -> new EvictionExecutor(client);
      case HealingStep.Machine _ -> new MachineExecutor(client);
      case HealingJob _ -> new JobExecutor(client);
      case HealingWebhook webhook -> new WebhookExecutor(webhook, httpClients, client);
      case HealingStep.Fence _ ->
          throw new IllegalArgumentException("a fence runs as one of its methods");
    };
  }
}
