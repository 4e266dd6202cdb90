package io.kserf.operator.healing.steps;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kserf.api.v1alpha1.healing.Fence;
import io.kserf.api.v1alpha1.healing.HealingJob;
import io.kserf.api.v1alpha1.healing.HealingStep;
import io.kserf.api.v1alpha1.healing.HealingWebhook;
import io.kserf.api.v1alpha1.healing.StepState;
import io.kserf.operator.apiserver.ApiServerErrors;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Dispatches each step to its executor. All methods block until their requests have finished.
 * Thread-safe.
 */
public final class StepExecutors {
  private final HttpClients httpClients = new HttpClients();
  private final PodRequests podRequests = new PodRequests();

  private final String agentImage;

  /**
   * @param agentImage the default image of Serf agents
   */
  public StepExecutors(String agentImage) {
    this.agentImage = agentImage;
  }

  public StepOutcome execute(StepRequest request, KubernetesClient client) {
    return retryIfRefused(
        () -> {
          if (request.readNode(client).isEmpty()) {
            return new StepOutcome.Postponed("the node is gone");
          }
          return request.isOutdated()
              ? StepRequest.OUTDATED
              : executorOf(request, client).execute(request);
        });
  }

  /** Undoes a step; for a fence, each method that was tried. */
  public StepOutcome undo(StepRequest request, KubernetesClient client) {
    return undo(request, _ -> true, client);
  }

  /**
   * Stops the Jobs of a step that is abandoned, because they might hit a machine that is in use
   * again.
   */
  public StepOutcome cancel(StepRequest request, KubernetesClient client) {
    return undo(
        request,
        executor -> executor instanceof JobExecutor || executor instanceof FenceAgentExecutor,
        client);
  }

  private StepOutcome undo(
      StepRequest request, Predicate<StepExecutor> applies, KubernetesClient client) {
    var outcomes =
        request
            .methodsUpTo(request.method())
            .map(
                method -> {
                  var executor = executorOf(method, client);
                  return applies.test(executor)
                      ? retryIfRefused(() -> executor.undo(method))
                      : new StepOutcome.Completed(StepState.REVERTED, "the node is gone");
                })
            .toList();
    return outcomes.stream()
        .filter(outcome -> !(outcome instanceof StepOutcome.Completed))
        .findFirst()
        .orElse(outcomes.getLast());
  }

  /**
   * Makes one attempt to read the power state with the request's fence method, which must be {@code
   * redfish} or {@code agent}. The outcome is {@link StepState#DONE} if the machine is on, and
   * {@link StepState#ALREADY_PRESENT} if it is off.
   */
  public StepOutcome checkPower(StepRequest request, KubernetesClient client) {
    var method =
        Objects.requireNonNull(request.step().fence()).methods().get(request.method()).method();
    return retryIfRefused(() -> executorOf(method, PowerAction.STATUS, client).execute(request));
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

  private StepExecutor executorOf(StepRequest request, KubernetesClient client) {
    return switch (request.step().action()) {
      case HealingStep.NodeTaint _ -> new NodeMarkExecutor(client);
      case HealingStep.OutOfService _ -> new OutOfServiceExecutor(client, podRequests);
      case HealingStep.Cordon _ -> new CordonExecutor(client);
      case HealingStep.UserEventStep event -> new UserEventExecutor(event, client);
      case HealingStep.Eviction _ -> new EvictionExecutor(client);
      case HealingStep.Machine _ -> new MachineExecutor(client);
      case HealingStep.ReleaseLeases leases -> new LeaseReleaseExecutor(leases, client);
      case HealingJob job -> new JobExecutor(step -> JobFactory.of(job, step), client);
      case HealingWebhook webhook -> new WebhookExecutor(webhook, httpClients, client);
      case Fence fence ->
          executorOf(fence.methods().get(request.method()).method(), PowerAction.OFF, client);
      case HealingStep.PowerOn _ ->
          request
              .provenFenceMethod()
              .filter(Fence.Method::controlsPower)
              .map(method -> executorOf(method, PowerAction.ON, client))
              .orElseGet(StaysOff::new);
    };
  }

  private StepExecutor executorOf(
      Fence.Method method, PowerAction action, KubernetesClient client) {
    return switch (method) {
      case Fence.Redfish redfish -> new RedfishExecutor(redfish, action, client);
      case Fence.Agent agent -> new FenceAgentExecutor(agent, action, agentImage, client);
      case Fence.Manual _ -> new ManualFenceExecutor(client);
      case HealingJob job -> new JobExecutor(step -> JobFactory.of(job, step), client);
      case HealingWebhook webhook -> new WebhookExecutor(webhook, httpClients, client);
    };
  }

  /** The step {@code powerOn} after a fence method that cannot turn a machine on. */
  private static final class StaysOff implements StepExecutor {
    @Override
    public StepOutcome execute(StepRequest request) {
      return new StepOutcome.Completed(
          StepState.FAILED,
          "turn the machine on by hand: only the redfish and agent methods can do that");
    }

    @Override
    public StepOutcome undo(StepRequest request) {
      return StepOutcome.completed(StepState.REVERTED);
    }
  }
}
