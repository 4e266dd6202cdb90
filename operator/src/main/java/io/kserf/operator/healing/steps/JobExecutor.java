package io.kserf.operator.healing.steps;

import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobCondition;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.kserf.api.v1alpha1.healing.StepPhase;
import io.kserf.healing.actions.steps.HookRequest;
import io.kserf.healing.actions.steps.StepOutcome;
import io.kserf.healing.actions.steps.StepRequest;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Runs a Job and waits for it to finish. The Job's name is derived from the step and its start
 * time, so a repeated attempt never creates a second Job.
 */
public final class JobExecutor {
  private final KubernetesClient client;

  public JobExecutor(KubernetesClient client) {
    this.client = client;
  }

  /** Creates the Job, or checks on it. */
  public StepOutcome execute(Job desired, HookRequest request) {
    return execute(desired, request, _ -> {});
  }

  /**
   * @param beforeCreation adds fields that need requests, which checks on the Job should not repeat
   */
  public StepOutcome execute(Job desired, HookRequest request, Consumer<Job> beforeCreation) {
    var existing = Optional.ofNullable(client.resource(desired).get());
    if (existing.isEmpty()) {
      beforeCreation.accept(desired);
      if (!request.mayAct().getAsBoolean()) {
        return StepRequest.OUTDATED;
      }
      client.resource(desired).create();
      return new StepOutcome.Running(describeRunning(desired));
    }
    if (conditionOf(existing.get(), "Complete").isPresent() || hasPodSucceeded(existing.get())) {
      return StepOutcome.completed(StepPhase.DONE);
    }
    return conditionOf(existing.get(), "Failed")
        .<StepOutcome>map(
            failed ->
                new StepOutcome.Completed(
                    StepPhase.FAILED, nameOf(desired) + ": " + describe(failed)))
        .orElseGet(() -> new StepOutcome.Running(describeRunning(desired)));
  }

  /**
   * The Job needs one successful pod. Kubernetes sets the Job's conditions a few seconds after that
   * pod has succeeded.
   */
  private boolean hasPodSucceeded(Job job) {
    return client
        .pods()
        .inNamespace(job.getMetadata().getNamespace())
        .withLabel("batch.kubernetes.io/controller-uid", job.getMetadata().getUid())
        .list()
        .getItems()
        .stream()
        .anyMatch(JobExecutor::hasSucceeded);
  }

  /**
   * A kubelet reports that the containers have exited one or two seconds before it sets the pod's
   * phase. The containers of a Job's pod are never restarted after a successful exit.
   */
  private static boolean hasSucceeded(Pod pod) {
    var containers = pod.getStatus().getContainerStatuses();
    return "Succeeded".equals(pod.getStatus().getPhase())
        || containers.size() == pod.getSpec().getContainers().size()
            && containers.stream()
                .map(container -> container.getState().getTerminated())
                .allMatch(end -> end != null && end.getExitCode() == 0);
  }

  /** Returns the state of a container that has failed with a termination message. */
  public Optional<ContainerStateTerminated> failedContainer(Job job) {
    return client
        .pods()
        .inNamespace(job.getMetadata().getNamespace())
        .withLabel("batch.kubernetes.io/job-name", job.getMetadata().getName())
        .list()
        .getItems()
        .stream()
        .flatMap(pod -> pod.getStatus().getContainerStatuses().stream())
        .map(container -> container.getState().getTerminated())
        .filter(end -> end != null && end.getExitCode() != 0 && end.getMessage() != null)
        .findFirst();
  }

  private static String describeRunning(Job job) {
    return nameOf(job) + " has not finished";
  }

  private static String nameOf(Job job) {
    return "Job " + job.getMetadata().getName();
  }

  private static String describe(JobCondition condition) {
    return Objects.requireNonNullElse(condition.getMessage(), "the Job has failed");
  }

  private static Optional<JobCondition> conditionOf(Job job, String type) {
    return Optional.ofNullable(job.getStatus()).stream()
        .flatMap(status -> Optional.ofNullable(status.getConditions()).orElse(List.of()).stream())
        .filter(condition -> type.equals(condition.getType()))
        .filter(condition -> "True".equals(condition.getStatus()))
        .findFirst();
  }

  /** Deletes the Jobs that are still running, because they must not act on a node that is back. */
  public StepOutcome cancel(HookRequest request) {
    client
        .batch()
        .v1()
        .jobs()
        .inNamespace(request.namespace())
        .withLabel(JobFactory.STEP_LABEL, request.owner())
        .list()
        .getItems()
        .stream()
        .filter(existing -> conditionOf(existing, "Complete").isEmpty())
        .filter(existing -> conditionOf(existing, "Failed").isEmpty())
        .forEach(
            existing ->
                client
                    .resource(existing)
                    .withPropagationPolicy(DeletionPropagation.BACKGROUND)
                    .delete());
    return new StepOutcome.Completed(StepPhase.REVERTED, "the effects of the Job are not undone");
  }
}
