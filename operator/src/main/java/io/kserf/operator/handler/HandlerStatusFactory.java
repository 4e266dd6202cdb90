package io.kserf.operator.handler;

import io.kserf.api.v1alpha1.handler.SerfHandler;
import io.kserf.api.v1alpha1.handler.SerfHandlerStatus;
import io.kserf.operator.common.resources.Conditions;
import io.kserf.operator.common.resources.Problem;
import io.kserf.operator.handler.ClusterHandlers.PodState;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Computes the status of a SerfHandler. Pure. */
final class HandlerStatusFactory {
  static final String HANDLER_FAILED = "HandlerFailed";
  static final String REFRESHABLE = "ConfigRefreshable";
  private static final String ANNOUNCED = "ConfigAnnounced";

  private final Long generation;
  private final Conditions conditions;
  private SerfHandlerStatus.@Nullable Config config;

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

  /**
   * Adds the announcement of the ConfigMaps.
   *
   * @param missing the ConfigMaps that do not exist
   * @param refreshProblem why the pods could not be annotated the last time
   */
  void addConfig(
      SerfHandlerStatus.Config announced,
      List<PodState> selected,
      List<String> missing,
      Optional<Problem> refreshProblem) {
    config = announced;
    var results = announced.results();
    var message =
        "%d of %d ready pods have accepted a call for %s"
                .formatted(results.accepted(), results.expected(), announced.version())
            + (results.notReady() == 0
                ? ""
                : ", and %d more are called when they are ready".formatted(results.notReady()));
    if (!results.failures().isEmpty()) {
      var first = results.failures().getFirst();
      conditions.setFalse(
          ANNOUNCED,
          HANDLER_FAILED,
          "%s; pod %s: %s".formatted(message, first.pod(), first.message()));
    } else if (results.accepted() < Math.max(1, results.expected())) {
      conditions.setFalse(ANNOUNCED, "Announcing", message);
    } else {
      conditions.setTrue(
          ANNOUNCED,
          "Accepted",
          message
              + "; the call will be repeated, because Kubernetes does not report when the files arrive");
    }
    missing.stream()
        .findFirst()
        .map(
            name ->
                Problem.temporary(
                    "ConfigMapNotFound",
                    "there is no ConfigMap %s in this namespace: create it, or correct spec.configMaps"
                        .formatted(name)))
        .or(() -> mountProblem(selected))
        .or(() -> refreshProblem)
        .ifPresentOrElse(
            problem -> conditions.setFalse(REFRESHABLE, problem.reason(), problem.message()),
            () ->
                conditions.setTrue(
                    REFRESHABLE,
                    "Mounted",
                    "the selected pods mount the ConfigMaps as whole volumes"));
  }

  private static Optional<Problem> mountProblem(List<PodState> selected) {
    Function<PodState, Optional<Problem>> problemOf = pod -> pod.receiver().pod().configProblem();
    return selected.stream()
        .map(problemOf)
        .flatMap(Optional::stream)
        .findFirst()
        .flatMap(
            first ->
                describe(
                    first.reason(), selected, pod -> problemOf.apply(pod).map(Problem::message)));
  }

  /** The status of a handler whose pods are registered. */
  SerfHandlerStatus registered(List<PodState> selected) {
    var ready = selected.stream().filter(pod -> pod.receiver().pod().isReady()).toList();
    var counts =
        new SerfHandlerStatus.Pods(
            selected.size(),
            ready.size(),
            (int) ready.stream().filter(PodState::isReachable).count(),
            (int) ready.stream().filter(pod -> pod.lastFailure().isPresent()).count());
    problem(selected, ready)
        .ifPresentOrElse(
            conditions::setNotReady,
            () ->
                conditions.setReady(
                    "AgentsReady", "the agents deliver to %d ready pods".formatted(ready.size())));
    return new SerfHandlerStatus(generation, counts, config, conditions.list());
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
