package io.kserf.operator.handler;

import io.kserf.api.v1alpha1.handler.ReloadStatus;
import io.kserf.api.v1alpha1.handler.SerfHandler;
import io.kserf.api.v1alpha1.handler.SerfHandlerStatus;
import io.kserf.operator.common.resources.Conditions;
import io.kserf.operator.common.resources.Problem;
import io.kserf.operator.handler.ClusterHandlers.PodState;
import io.kserf.operator.handler.reload.ReloadProgress;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Computes the status of a SerfHandler. Pure. */
final class HandlerStatusFactory {
  static final String HANDLER_FAILED = "HandlerFailed";
  static final String RELOADED = "Reloaded";

  private final Long generation;
  private final Conditions conditions;
  private final List<Problem> problems = new ArrayList<>();
  private SerfHandlerStatus.@Nullable Pods counts;
  private @Nullable ReloadStatus reload;

  HandlerStatusFactory(SerfHandler handler, Instant now) {
    generation = handler.getMetadata().getGeneration();
    conditions =
        new Conditions(
            statusOf(handler).conditions(), generation, now.truncatedTo(ChronoUnit.SECONDS));
  }

  static SerfHandlerStatus statusOf(SerfHandler handler) {
    return Objects.requireNonNullElse(handler.getStatus(), SerfHandlerStatus.empty());
  }

  /** The status of a handler whose pods get nothing. */
  SerfHandlerStatus disabled(Problem problem) {
    return new SerfHandlerStatus(generation, null, null, conditions.setNotReady(problem).list());
  }

  /** Adds the pods that receive events. */
  void addReceivers(List<PodState> selected) {
    var ready = selected.stream().filter(pod -> pod.receiver().pod().isReady()).toList();
    counts =
        new SerfHandlerStatus.Pods(
            selected.size(),
            ready.size(),
            (int) ready.stream().filter(PodState::isReachable).count(),
            (int) ready.stream().filter(pod -> pod.lastFailure().isPresent()).count());
    problem(selected, ready).ifPresent(problems::add);
  }

  void addReloads(ReloadProgress progress) {
    reload = progress.status();
    conditions.set(
        RELOADED,
        progress.reason().equals(ReloadProgress.UP_TO_DATE),
        progress.reason(),
        progress.message());
    progress.problem().ifPresent(problems::add);
  }

  /** Returns the status with the parts that were added. */
  SerfHandlerStatus build() {
    if (!problems.isEmpty()) {
      conditions.setNotReady(problems.getFirst());
    } else if (counts != null) {
      conditions.setReady(
          "AgentsReady", "the agents deliver to %d ready pods".formatted(counts.ready()));
    } else {
      conditions.setReady("Watching", "the reloaders watch the volumes of all selected pods");
    }
    return new SerfHandlerStatus(generation, counts, reload, conditions.list());
  }

  /** The most important reason why events do not reach all ready pods. */
  private static Optional<Problem> problem(List<PodState> selected, List<PodState> ready) {
    if (selected.isEmpty()) {
      return Optional.of(
          Problem.temporary("NoMatchingPods", "no pod in this namespace matches spec.podSelector"));
    }
    var portNotFound =
        describe(
            "PortNotFound",
            selected,
            pod -> pod.obstacle().filter(_ -> pod.receiver().port().isEmpty()));
    if (portNotFound.isEmpty() && ready.isEmpty()) {
      var message = "none of the %d selected pods is ready".formatted(selected.size());
      return Optional.of(Problem.temporary("NoReadyPods", message));
    }
    var verifying = Optional.of("the node's agent is verifying the pod's address");
    return portNotFound
        .or(() -> describe(HANDLER_FAILED, ready, PodState::lastFailure))
        .or(() -> describe("PodsUnreachable", ready, PodState::obstacle))
        .or(() -> describe("Connecting", ready, pod -> verifying.filter(_ -> !pod.isReachable())));
  }

  /** Counts the pods that have a problem, and names the first. */
  private static Optional<Problem> describe(
      String reason, List<PodState> pods, Function<PodState, Optional<String>> problemOf) {
    var affected = pods.stream().filter(pod -> problemOf.apply(pod).isPresent()).toList();
    if (affected.isEmpty()) {
      return Optional.empty();
    }
    var first = affected.getFirst();
    var example = first.receiver().pod().name() + ": " + problemOf.apply(first).orElseThrow();
    var message =
        "%d of %d pods are affected, such as %s".formatted(affected.size(), pods.size(), example);
    return Optional.of(Problem.temporary(reason, message));
  }
}
