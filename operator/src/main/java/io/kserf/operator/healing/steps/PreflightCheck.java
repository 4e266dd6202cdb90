package io.kserf.operator.healing.steps;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kserf.api.v1alpha1.healing.HealingJob;
import io.kserf.api.v1alpha1.healing.HealingStep;
import io.kserf.api.v1alpha1.healing.HealingWebhook;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.operator.apiserver.ApiServerErrors;
import io.kserf.operator.kubernetes.WebhookSecret;
import io.kserf.operator.leadership.Leadership;
import java.net.HttpURLConnection;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Checks in advance, without effect, what steps will need when a node has failed: that the API
 * server accepts their Jobs and has Cluster API, and that their Secrets exist.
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
          steps.get(i).action() instanceof HealingStep.Fence fence ? fence.methods().size() - 1 : 0;
      new StepRequest(
              example, i, 0, Instant.EPOCH, Instant.EPOCH, Leadership.SOLE, InstantSource.system())
          .methodsUpTo(lastMethod)
          .forEach(
              request ->
                  problem(request, client)
                      .ifPresent(
                          why -> problems.add("step %d: %s".formatted(request.index() + 1, why))));
    }
    return problems;
  }

  private static Optional<String> problem(StepRequest request, KubernetesClient client) {
    try {
      return switch (request.action()) {
        case HealingJob job -> {
          Objects.requireNonNull(client.resource(JobFactory.of(job, request)).dryRun().create());
          yield Optional.empty();
        }
        case HealingWebhook webhook ->
            WebhookExecutor.urlProblem(webhook)
                .or(
                    () ->
                        WebhookSecret.read(webhook.secretRef(), request.namespace(), client)
                            .problem());
        case HealingStep.Machine _ when !MachineExecutor.isClusterApiInstalled(client) ->
            Optional.of(MachineExecutor.NO_CLUSTER_API);
        default -> Optional.empty();
      };
    } catch (KubernetesClientException e) {
      return REFUSALS.contains(e.getCode()) ? Optional.of(ApiServerErrors.of(e)) : Optional.empty();
    }
  }
}
