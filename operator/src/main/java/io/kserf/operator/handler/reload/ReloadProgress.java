package io.kserf.operator.handler.reload;

import io.kserf.api.v1alpha1.handler.Reload;
import io.kserf.api.v1alpha1.handler.ReloadStatus;
import io.kserf.api.v1alpha1.handler.ReloadStatus.PodEntry;
import io.kserf.api.v1alpha1.handler.ReloadStatus.State;
import io.kserf.operator.common.resources.Problem;
import io.kserf.operator.handler.reload.ReloadRecord.Stage;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What a SerfHandler's status says about its reloads. Pure.
 *
 * @param reason of the condition {@code Reloaded}
 * @param message of that condition
 * @param problem what prevents reloads, for the condition {@code Ready}
 */
public record ReloadProgress(
    @Nullable ReloadStatus status, String reason, String message, Optional<Problem> problem) {
  public static final String UP_TO_DATE = "UpToDate";
  public static final String FIRST_POD_FAILED = "FirstPodFailed";
  public static final String PODS_FAILED = "PodsFailed";

  private static final Set<State> DONE =
      Set.of(State.FILES_UNCHANGED, State.ACCEPTED, State.SIGNALLED, State.STARTED_WITH_FILES);

  /** The progress while no pod can be reloaded. */
  static ReloadProgress blocked(Problem problem) {
    return new ReloadProgress(null, problem.reason(), problem.message(), Optional.of(problem));
  }

  /**
   * @param podProblems by the pod's name
   * @param problem a problem of the SerfHandler as a whole
   */
  static ReloadProgress of(
      Reload spec,
      ReloadRollout rollout,
      String configMapVersions,
      SortedMap<String, Problem> podProblems,
      Optional<Problem> problem) {
    var entries =
        rollout.pods().stream()
            .map(pod -> entryOf(pod, spec, rollout.change(), podProblems.get(pod.pod().name())))
            .sorted(Comparator.comparing(PodEntry::state).thenComparing(PodEntry::name))
            .toList();
    if (entries.isEmpty()) {
      return blocked(
          problem.orElse(
              Problem.temporary(
                  "NoMatchingPods", "no running pod in this namespace matches spec.podSelector")));
    }
    long done = entries.stream().filter(entry -> DONE.contains(entry.state())).count();
    var change = rollout.change();
    var status =
        new ReloadStatus(
            configMapVersions.isEmpty() ? null : configMapVersions,
            change.time().equals(Instant.EPOCH)
                ? null
                : change.time().truncatedTo(ChronoUnit.MILLIS),
            done + "/" + entries.size(),
            entries.stream().limit(ReloadStatus.MAX_PODS).toList());
    var urgent = entries.getFirst();
    var message =
        "%d of %d pods have started with their files, or were told to reload them"
            .formatted(done, entries.size());
    if (urgent.message() != null) {
      message += "; pod %s: %s".formatted(urgent.name(), urgent.message());
    }
    var failure = failureOf(rollout);
    if (failure.isEmpty() && urgent.state() == State.FAILED) {
      failure = Optional.of(Problem.temporary(PODS_FAILED, message));
    }
    var obstacle = problem.or(() -> summarize(podProblems, entries.size()));
    if (failure.isPresent()) {
      return new ReloadProgress(
          status,
          failure.get().reason(),
          failure.get().message(),
          obstacle.isPresent() ? obstacle : failure);
    }
    return new ReloadProgress(
        status, done == entries.size() ? UP_TO_DATE : "Reloading", message, obstacle);
  }

  private static Optional<Problem> failureOf(ReloadRollout rollout) {
    for (var pod : rollout.pods()) {
      if (pod.is(Stage.HALTED) || pod.is(Stage.RECOVERING)) {
        var why =
            pod.is(Stage.HALTED)
                ? pod.record().orElseThrow().message()
                : obstacleOr(pod, "the pod was told of newer files, and has not recovered yet");
        return Optional.of(
            Problem.temporary(
                FIRST_POD_FAILED,
                "pod %s went first and has failed, so the other pods are not told; correct the files or spec.reload, or delete the pod to try another: %s"
                    .formatted(pod.pod().name(), why)));
      }
    }
    return rollout.pods().stream()
        .filter(ReloadRollout.PodState::isBlocked)
        .findFirst()
        .map(
            pod ->
                Problem.temporary(
                    PODS_FAILED,
                    "pod %s cannot be told to reload: %s"
                        .formatted(pod.pod().name(), pod.obstacle())));
  }

  private static PodEntry entryOf(
      ReloadRollout.PodState pod, Reload spec, LatestChange change, @Nullable Problem problem) {
    var name = pod.pod().name();
    if ((pod.is(Stage.HALTED) || pod.is(Stage.REFUSED)) && (pod.isRecorded() || !pod.hasFiles())) {
      return new PodEntry(name, State.FAILED, pod.record().orElseThrow().message());
    }
    if (pod.isFirst()) {
      return new PodEntry(
          name,
          State.VERIFYING,
          obstacleOr(
              pod,
              "the pod goes first, and the others wait until it has been ready for spec.reload.minReadyTime"));
    }
    if (problem != null && !pod.hasFiles()) {
      return new PodEntry(name, State.UNKNOWN, problem.message());
    }
    if (!pod.hasLatestFiles()) {
      return new PodEntry(
          name,
          State.WAITING_FOR_FILES,
          "the kubelet has not written the files since the latest change");
    }
    if (pod.isPending()) {
      return new PodEntry(
          name,
          State.PENDING,
          obstacleOr(
              pod,
              pod.pod().isStarted()
                  ? "the pod has the files, and waits for its turn"
                  : "a container of the pod has not started"));
    }
    if (pod.files().arrivedAt().isBefore(change.time())) {
      return new PodEntry(
          name,
          State.FILES_UNCHANGED,
          "the files are older than the latest change, so either it does not affect them, or the pod has FailedMount events");
    }
    if (!pod.files().isFromStart() && pod.is(Stage.TOLD)) {
      return new PodEntry(name, spec.signal() == null ? State.ACCEPTED : State.SIGNALLED, null);
    }
    return new PodEntry(name, State.STARTED_WITH_FILES, null);
  }

  private static String obstacleOr(ReloadRollout.PodState pod, String otherwise) {
    return pod.obstacle().isEmpty() ? otherwise : pod.obstacle();
  }

  private static Optional<Problem> summarize(SortedMap<String, Problem> problems, int pods) {
    var lasting = new TreeMap<>(problems);
    lasting.values().removeIf(problem -> problem.reason().equals(ReloaderConnection.CONNECTING));
    if (lasting.isEmpty()) {
      return Optional.empty();
    }
    var first = lasting.firstEntry();
    return Optional.of(
        Problem.temporary(
            first.getValue().reason(),
            "%d of %d pods are affected, such as %s: %s"
                .formatted(lasting.size(), pods, first.getKey(), first.getValue().message())));
  }
}
