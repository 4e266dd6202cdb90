package io.kserf.operator.healing.steps;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kserf.api.v1alpha1.healing.Fence;
import io.kserf.api.v1alpha1.healing.HealingJob;
import io.kserf.api.v1alpha1.healing.HealingStep;
import io.kserf.api.v1alpha1.healing.HealingWebhook;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.healing.actions.steps.HookRequest;
import io.kserf.operator.kubernetes.apiserver.ApiServerErrors;
import java.net.HttpURLConnection;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks in advance, without side effects, what the steps will need when a node fails: the API
 * server must accept their Jobs and serve Cluster API, and their Secrets must exist.
 */
public final class PreflightCheck {
  /**
   * The API server's status codes for a Job that cannot be parsed, is invalid, or whose admission
   * webhook cannot be reached. Missing permissions are reported elsewhere.
   */
  private static final Set<Integer> REFUSALS =
      Set.of(HttpURLConnection.HTTP_BAD_REQUEST, 422, HttpURLConnection.HTTP_INTERNAL_ERROR);

  private PreflightCheck() {}

  /** One line for each step, fence method or hook that would fail. Blocks. */
  public static List<String> problems(SerfHealingPolicy policy, KubernetesClient client) {
    var problems = new ArrayList<String>();
    var steps = policy.getSpec().allSteps();
    int ordinary = policy.getSpec().steps().size();
    for (int i = 0; i < steps.size(); i++) {
      var request = HookRequest.ofPreflight(policy, steps.get(i), "node", "", Instant.now());
      for (var action : actionsOf(steps.get(i))) {
        try {
          check(action, request, client);
        } catch (StepException e) {
          var name = i < ordinary ? "step " + (i + 1) : "grayFailures step " + (i + 1 - ordinary);
          problems.add(name + ": " + e.getMessage());
        }
      }
    }
    return problems;
  }

  private static List<HealingStep.Action> actionsOf(HealingStep step) {
    if (!(step.action() instanceof Fence fence)) {
      return List.of(step.action());
    }
    var actions = new ArrayList<HealingStep.@Nullable Action>();
    fence.methods().forEach(choice -> Collections.addAll(actions, choice.job(), choice.webhook()));
    if (fence.beforeRelease() instanceof Fence.Hook hook) {
      Collections.addAll(actions, hook.job(), hook.webhook());
    }
    return actions.stream().flatMap(Stream::ofNullable).toList();
  }

  private static void check(
      HealingStep.Action action, HookRequest request, KubernetesClient client) {
    try {
      switch (action) {
        case HealingJob job -> client.resource(JobFactory.of(job, request)).dryRun().create();
        case HealingWebhook webhook ->
            new WebhookExecutor(webhook, new HttpClients(), client).check(request);
        case HealingStep.DeleteMachine _ when !MachineExecutor.isClusterApiInstalled(client) ->
            throw new StepException(MachineExecutor.NO_CLUSTER_API);
        default -> {}
      }
    } catch (KubernetesClientException e) {
      if (REFUSALS.contains(e.getCode())) {
        throw new StepException(ApiServerErrors.of(e));
      }
      if (ApiServerErrors.isTransient(e)) {
        throw new StepException("it could not be checked: " + ApiServerErrors.of(e));
      }
    }
  }
}
