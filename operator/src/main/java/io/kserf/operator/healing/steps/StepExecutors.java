package io.kserf.operator.healing.steps;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kserf.api.v1alpha1.healing.Fence;
import io.kserf.api.v1alpha1.healing.HealingJob;
import io.kserf.api.v1alpha1.healing.HealingStep;
import io.kserf.api.v1alpha1.healing.HealingWebhook;
import io.kserf.api.v1alpha1.healing.SerfFence;
import io.kserf.api.v1alpha1.healing.StepPhase;
import io.kserf.healing.actions.steps.FenceStep;
import io.kserf.healing.actions.steps.StepOutcome;
import io.kserf.healing.actions.steps.StepRequest;
import io.kserf.operator.kubernetes.apiserver.ApiServerErrors;
import io.kserf.operator.kubernetes.apiserver.UrgentRequests;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.function.Supplier;

/** Dispatches each step to its executor. All methods block. Thread-safe. */
public final class StepExecutors {
  /** How long a pass waits for {@code replacePods} before it checks the step's timeout. */
  private static final Duration REPLACEMENT_PATIENCE = Duration.ofSeconds(1);

  private static final Duration RETRY_PATIENCE = Duration.ofMillis(100);

  /** A request that is still running could repeat what has been undone. */
  private static final StepOutcome STILL_RUNNING =
      new StepOutcome.Postponed("an earlier attempt has not finished yet");

  private final HttpClients httpClients = new HttpClients();
  private final PodRequests podRequests = new PodRequests();
  private final BackgroundAttempts background = new BackgroundAttempts();

  public StepOutcome execute(StepRequest request, KubernetesClient client) {
    return request.step().replacePods() == null
        ? attempt(request, client)
        : background.run(request, () -> attempt(request, client), REPLACEMENT_PATIENCE);
  }

  /** Executes a step that has timed out. A later call returns the outcome of a slow attempt. */
  public StepOutcome retry(StepRequest request, KubernetesClient client) {
    return background.run(request, () -> attempt(request, client), RETRY_PATIENCE);
  }

  private StepOutcome attempt(StepRequest request, KubernetesClient client) {
    return retryIfRefused(
        () -> {
          var executor = executorOf(request, client);
          // NodeMarkExecutor makes both of the following checks itself.
          if (executor instanceof NodeMarkExecutor) {
            return executor.execute(request);
          }
          if (NodeMarkExecutor.readNode(request, client).isEmpty()) {
            return new StepOutcome.Postponed("the node is gone");
          }
          return request.isOutdated() ? StepRequest.OUTDATED : executor.execute(request);
        });
  }

  public StepOutcome undo(StepRequest request, KubernetesClient client) {
    if (!background.discard(request)) {
      return STILL_RUNNING;
    }
    return retryIfRefused(() -> executorOf(request, client).undo(request));
  }

  /** Executes the step {@code replacePods} again. Its detached pods need no evidence. */
  public StepOutcome followUp(StepRequest request, KubernetesClient client) {
    return background.run(
        request,
        () -> retryIfRefused(() -> executorOf(request, client).execute(request)),
        REPLACEMENT_PATIENCE);
  }

  /**
   * Undoes what outlasts a deleted Node: a Job, which might hit a machine that is in use again, and
   * detached pods.
   */
  public StepOutcome cancel(StepRequest request, KubernetesClient client) {
    if (!background.discard(request)) {
      return STILL_RUNNING;
    }
    return request.step().job() != null || request.step().replacePods() != null
        ? undo(request, client)
        : new StepOutcome.Completed(StepPhase.REVERTED, "the node is gone");
  }

  /** Returns the outcome of an attempt, or {@link StepOutcome.Retry} if a request has failed. */
  public static StepOutcome retryIfRefused(Supplier<StepOutcome> attempt) {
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
      case HealingStep.Cordon _ -> new CordonExecutor(client);
      case HealingStep.UserEventStep event -> new UserEventExecutor(event, client);
      case HealingStep.ReplacePods _ -> new PodReplacementExecutor(client, podRequests);
      case HealingStep.Eviction eviction -> new EvictionExecutor(eviction, client);
      case HealingStep.DeleteMachine _ -> new MachineExecutor(client);
      case HealingJob job -> new JobStep(job, new JobExecutor(client));
      case HealingWebhook webhook ->
          new WebhookStep(new WebhookExecutor(webhook, httpClients, client));
      case Fence _ -> new FenceCreator(client);
    };
  }

  private record JobStep(HealingJob job, JobExecutor jobs) implements StepExecutor {
    @Override
    public StepOutcome execute(StepRequest request) {
      return jobs.execute(JobFactory.of(job, request.toHook()), request.toHook());
    }

    @Override
    public StepOutcome undo(StepRequest request) {
      return jobs.cancel(request.toHook());
    }
  }

  private record WebhookStep(WebhookExecutor webhook) implements StepExecutor {
    @Override
    public StepOutcome execute(StepRequest request) {
      return webhook.send("io.kserf.node.lost", request.toHook());
    }

    @Override
    public StepOutcome undo(StepRequest request) {
      var type = request.isNodeBack() ? "io.kserf.node.back" : "io.kserf.healing.cancelled";
      var outcome = webhook.send(type, request.toHook().unconditional());
      return outcome instanceof StepOutcome.Completed
          ? StepOutcome.completed(StepPhase.REVERTED)
          : outcome;
    }
  }

  /** Performs a {@link FenceStep}. */
  private record FenceCreator(KubernetesClient client) implements StepExecutor {
    @Override
    public StepOutcome execute(StepRequest request) {
      var ofNode = client.resources(SerfFence.class).withField("spec.node.name", request.node());
      var fences = UrgentRequests.send(() -> ofNode.list().getItems());
      return FenceStep.outcomeOf(request, fences)
          .orElseGet(() -> create(FenceStep.newFence(request, fences)));
    }

    private StepOutcome create(SerfFence fence) {
      try {
        UrgentRequests.send(() -> client.resource(fence).create());
      } catch (KubernetesClientException e) {
        if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
          throw e;
        }
      }
      return FenceStep.waitFor(fence);
    }

    /** A SerfFence ends by itself when its node is back or its healing has ended. */
    @Override
    public StepOutcome undo(StepRequest request) {
      return StepOutcome.completed(StepPhase.REVERTED);
    }
  }
}
