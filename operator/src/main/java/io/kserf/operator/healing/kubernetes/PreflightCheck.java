package io.kserf.operator.healing.kubernetes;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kserf.api.v1alpha1.HealingJob;
import io.kserf.api.v1alpha1.HealingStep;
import io.kserf.api.v1alpha1.HealingWebhook;
import io.kserf.api.v1alpha1.SerfHealingPolicy;
import io.kserf.operator.ApiServerErrors;
import io.kserf.operator.WebhookSecret;
import java.net.HttpURLConnection;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/**
 * Checks in advance, without effect, what steps will need when a node has failed: that the API
 * server accepts their Jobs and has Cluster API, and that their Secrets exist. While it does not
 * answer, the last result counts. Thread-safe.
 */
final class PreflightCheck {
  private static final Duration REPEAT_INTERVAL = Duration.ofMinutes(1);

  /**
   * The API server's status codes for a Job that cannot be parsed, is invalid, or whose admission
   * webhook cannot be reached. Missing rights are reported by {@link HealingPermissions}.
   */
  private static final Set<Integer> REFUSALS =
      Set.of(HttpURLConnection.HTTP_BAD_REQUEST, 422, HttpURLConnection.HTTP_INTERNAL_ERROR);

  private final Clock clock;
  private final Map<String, Result> results = new ConcurrentHashMap<>();
  private final BackgroundRequests<String, Result> running = new BackgroundRequests<>();

  private record Result(List<HealingStep> steps, List<String> problems, Instant at) {
    boolean isFresh(SerfHealingPolicy policy, Instant now) {
      return steps.equals(policy.getSpec().steps()) && now.isBefore(at.plus(REPEAT_INTERVAL));
    }
  }

  PreflightCheck(Clock clock) {
    this.clock = clock;
  }

  /**
   * One line for each step that would fail. The steps are checked again from time to time.
   *
   * @return empty until there is a result
   */
  Optional<List<String>> problems(SerfHealingPolicy policy, KubernetesClient client) {
    var id = policy.getMetadata().getUid();
    var now = clock.instant();
    var last = results.get(id);
    if (last == null || !last.isFresh(policy, now)) {
      running
          .result(id, () -> run(policy, BackgroundRequests.withLongTimeout(client)))
          .ifPresent(result -> results.put(id, result));
    }
    return Optional.ofNullable(results.get(id))
        .filter(result -> result.steps().equals(policy.getSpec().steps()))
        .map(Result::problems);
  }

  private Result run(SerfHealingPolicy policy, KubernetesClient client) {
    var steps = policy.getSpec().steps();
    var problems =
        IntStream.range(0, steps.size())
            .mapToObj(
                i -> problem(policy, i, client).map(why -> "step %d: %s".formatted(i + 1, why)))
            .flatMap(Optional::stream)
            .toList();
    return new Result(steps, problems, clock.instant());
  }

  void forget(SerfHealingPolicy policy) {
    results.remove(policy.getMetadata().getUid());
  }

  private Optional<String> problem(SerfHealingPolicy policy, int index, KubernetesClient client) {
    var step = policy.getSpec().steps().get(index);
    return switch (step.action()) {
      case HealingJob job -> refusal(job, requestFor(policy, step, index), client);
      case HealingWebhook webhook ->
          WebhookExecutor.urlProblem(webhook)
              .or(() -> problem(webhook, policy.getSpec().clusterRef().namespace(), client));
      case HealingStep.Machine _ when !MachineExecutor.isClusterApiInstalled(client) ->
          Optional.of(MachineExecutor.NO_CLUSTER_API);
      default -> Optional.empty();
    };
  }

  /** Also empty if the Secret cannot be read now: healing must not wait for that. */
  private static Optional<String> problem(
      HealingWebhook webhook, String namespace, KubernetesClient client) {
    try {
      return WebhookSecret.read(webhook.secretRef(), namespace, client).problem();
    } catch (KubernetesClientException e) {
      return Optional.empty();
    }
  }

  private StepRequest requestFor(SerfHealingPolicy policy, HealingStep step, int index) {
    var now = clock.instant();
    return new StepRequest(policy, "node", "", "", step, index, now, now, clock);
  }

  private static Optional<String> refusal(
      HealingJob job, StepRequest request, KubernetesClient client) {
    try {
      Objects.requireNonNull(client.resource(JobFactory.of(job, request)).dryRun().create());
      return Optional.empty();
    } catch (KubernetesClientException e) {
      return REFUSALS.contains(e.getCode()) ? Optional.of(ApiServerErrors.of(e)) : Optional.empty();
    }
  }
}
