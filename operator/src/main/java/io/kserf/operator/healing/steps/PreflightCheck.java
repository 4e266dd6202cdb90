package io.kserf.operator.healing.steps;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kserf.api.v1alpha1.healing.Fence;
import io.kserf.api.v1alpha1.healing.HealingJob;
import io.kserf.api.v1alpha1.healing.HealingStep;
import io.kserf.api.v1alpha1.healing.HealingWebhook;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.operator.apiserver.ApiServerErrors;
import io.kserf.operator.leadership.Leadership;
import java.net.HttpURLConnection;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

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

  /**
   * One line for each step or method that would fail. Blocks.
   *
   * @param example a healing as the policy would create it
   */
  public static List<String> problems(SerfHealing example, KubernetesClient client) {
    var problems = new ArrayList<String>();
    var steps = example.getSpec().steps();
    for (int i = 0; i < steps.size(); i++) {
      int lastMethod =
          steps.get(i).action() instanceof Fence fence ? fence.methods().size() - 1 : 0;
      new StepRequest(
              example,
              i,
              0,
              Instant.EPOCH,
              () -> Instant.EPOCH,
              Leadership.SOLE,
              InstantSource.system())
          .methodsUpTo(lastMethod)
          .forEach(
              request -> {
                try {
                  check(request, client);
                } catch (StepException e) {
                  problems.add("step %d: %s".formatted(request.index() + 1, e.getMessage()));
                }
              });
    }
    return problems;
  }

  private static void check(StepRequest request, KubernetesClient client) {
    try {
      switch (request.step().action() instanceof Fence fence
          ? fence.methods().get(request.method()).method()
          : request.step().action()) {
        case HealingJob job -> client.resource(JobFactory.of(job, request)).dryRun().create();
        case HealingWebhook webhook ->
            new WebhookExecutor(webhook, new HttpClients(), client).check(request);
        case HealingStep.Machine _ when !MachineExecutor.isClusterApiInstalled(client) ->
            throw new StepException(MachineExecutor.NO_CLUSTER_API);
        default -> {}
      }
    } catch (KubernetesClientException e) {
      if (REFUSALS.contains(e.getCode())) {
        throw new StepException(ApiServerErrors.of(e));
      }
    }
  }
}
