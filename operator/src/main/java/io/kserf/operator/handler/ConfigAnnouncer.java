package io.kserf.operator.handler;

import io.kserf.api.v1alpha1.handler.SerfHandlerStatus;
import io.kserf.api.v1alpha1.messages.HandlerResults;
import io.kserf.operator.handler.ClusterHandlers.PodState;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Announces the ConfigMaps of one SerfHandler to its pods. Not thread-safe.
 *
 * <ol>
 *   <li>The pod is annotated, which makes its kubelet refresh the volumes now instead of within 90
 *       s.
 *   <li>After {@link #REFRESH_TIME}, the pod is called.
 *   <li>Nothing reports that the files have arrived, and a kubelet can be late by any time. So both
 *       steps are repeated after 4 s, and then at intervals that grow by a factor of four: ten
 *       times in the first 17 days. So no ready pod keeps an old configuration for good.
 * </ol>
 *
 * <p>Each pod has at most one announcement in progress, and its next one is for the newest version.
 * So quick changes are coalesced, and a slow pod delays no other. An announcement that is due waits
 * until the pod is reachable.
 */
final class ConfigAnnouncer implements AutoCloseable {
  /** A kubelet that is not overloaded writes the files in about 0.3 s. */
  static final Duration REFRESH_TIME = Duration.ofSeconds(1);

  private static final Duration FIRST_REPEAT = Duration.ofSeconds(4);
  private static final int REPEAT_FACTOR = 4;

  /** Further pods are annotated in the next pass, so that the first pods are called on time. */
  private static final int MAX_REFRESHES = 64;

  private final Effects effects;
  private final InstantSource clock;

  /** By the ID of the receiver. */
  private final Map<String, Announcement> running = new HashMap<>();

  private final Map<String, Outcome> outcomes = new HashMap<>();
  private final Set<Call> calls = new HashSet<>();

  /** The status that a previous operator has left, until the first pass has used it. */
  private Optional<SerfHandlerStatus.Config> inherited;

  private String version;
  private Instant changeTime;

  interface Effects {
    /** Makes the kubelets refresh the volumes of these pods, if it can. Blocks. */
    void refresh(List<SelectedPod> pods);

    /** Starts to call these pods. */
    Call call(List<Receiver> receivers, String version);
  }

  /** The requests to several pods. */
  interface Call {
    boolean hasFinished(Delivery.Target target, Instant now);

    /** Why a request that has finished was not accepted. */
    Optional<HandlerResults.Failure> failureOf(Delivery.Target target);

    void close();
  }

  /**
   * @param call null while the kubelet gets time to write the files
   */
  private record Announcement(String version, Instant refreshedAt, @Nullable Call call) {}

  /** The result of a pod's latest announcement of the current version. */
  private record Outcome(
      Instant refreshedAt, Duration repeatAfter, Optional<HandlerResults.Failure> failure) {}

  ConfigAnnouncer(
      Optional<SerfHandlerStatus.Config> inherited, Effects effects, InstantSource clock) {
    this.inherited = inherited;
    this.effects = effects;
    this.clock = clock;
    version = inherited.map(SerfHandlerStatus.Config::version).orElse("");
    changeTime = inherited.map(SerfHandlerStatus.Config::changeTime).orElseGet(this::now);
  }

  /** Does what is due, and returns the time until more is due. */
  Duration advance(String currentVersion, List<PodState> pods) {
    inherit(pods);
    if (!currentVersion.equals(version)) {
      version = currentVersion;
      changeTime = now();
      outcomes.clear();
    }
    var ids = pods.stream().map(pod -> pod.receiver().id()).collect(Collectors.toSet());
    running.keySet().retainAll(ids);
    outcomes.keySet().retainAll(ids);

    collectOutcomes(pods);
    callRefreshedPods(pods);
    refreshDuePods(pods);

    var next =
        pods.stream().flatMap(pod -> nextStepAt(pod).stream()).min(Comparator.naturalOrder());
    return next.map(time -> Duration.between(now(), time)).orElse(FIRST_REPEAT);
  }

  /** A new operator does not call the pods that have accepted this version. */
  private void inherit(List<PodState> pods) {
    if (inherited.map(SerfHandlerStatus.Config::announceTime).orElse(null)
        instanceof Instant time) {
      pods.stream()
          .map(PodState::receiver)
          .filter(receiver -> receiver.pod().createdAt().isBefore(time))
          .forEach(
              receiver ->
                  outcomes.put(
                      receiver.id(),
                      new Outcome(
                          time,
                          Duration.between(changeTime, time)
                              .multipliedBy(REPEAT_FACTOR - 1)
                              .plus(FIRST_REPEAT),
                          Optional.empty())));
    }
    inherited = Optional.empty();
  }

  private void collectOutcomes(List<PodState> pods) {
    var finished = new HashSet<>(calls);
    for (var pod : pods) {
      var receiver = pod.receiver();
      if (running.get(receiver.id()) instanceof Announcement it && it.call() instanceof Call call) {
        if (!call.hasFinished(receiver.target(), now())) {
          finished.remove(call);
          continue;
        }
        running.remove(receiver.id());
        if (it.version().equals(version)) {
          var interval =
              outcomes.get(receiver.id()) instanceof Outcome last
                  ? last.repeatAfter().multipliedBy(REPEAT_FACTOR)
                  : FIRST_REPEAT;
          outcomes.put(
              receiver.id(),
              new Outcome(it.refreshedAt(), interval, call.failureOf(receiver.target())));
        }
      }
    }
    finished.forEach(Call::close);
    calls.removeAll(finished);
  }

  private void callRefreshedPods(List<PodState> pods) {
    var byAnnouncement = new HashMap<Announcement, List<Receiver>>();
    for (var pod : pods) {
      if (running.get(pod.receiver().id()) instanceof Announcement it
          && it.call() == null
          && isDue(pod)) {
        byAnnouncement.computeIfAbsent(it, _ -> new ArrayList<>()).add(pod.receiver());
      }
    }
    byAnnouncement.forEach(
        (it, receivers) -> {
          var call = effects.call(receivers, it.version());
          calls.add(call);
          receivers.forEach(
              receiver ->
                  running.put(
                      receiver.id(), new Announcement(it.version(), it.refreshedAt(), call)));
        });
  }

  /** A repeat for one pod must not delay the first announcement to another. */
  private void refreshDuePods(List<PodState> pods) {
    var due =
        pods.stream()
            .filter(pod -> !running.containsKey(pod.receiver().id()) && isDue(pod))
            .map(PodState::receiver)
            .sorted(Comparator.comparing(receiver -> outcomes.containsKey(receiver.id())))
            .limit(MAX_REFRESHES)
            .toList();
    if (!due.isEmpty()) {
      effects.refresh(due.stream().map(Receiver::pod).toList());
      var announcement = new Announcement(version, now(), null);
      due.forEach(receiver -> running.put(receiver.id(), announcement));
    }
  }

  private boolean isDue(PodState pod) {
    return nextStepAt(pod).filter(time -> !time.isAfter(now())).isPresent();
  }

  /** Empty while the pod is not reachable. */
  private Optional<Instant> nextStepAt(PodState pod) {
    var id = pod.receiver().id();
    if (running.get(id) instanceof Announcement it) {
      return Optional.of((it.call() == null ? it.refreshedAt() : now()).plus(REFRESH_TIME));
    }
    var time =
        outcomes.get(id) instanceof Outcome last
            ? last.refreshedAt().plus(last.repeatAfter())
            : changeTime;
    return Optional.of(time).filter(_ -> pod.isReachable());
  }

  /** The status after {@link #advance} for the same pods. */
  SerfHandlerStatus.Config status(List<PodState> pods) {
    var ready = pods.stream().filter(pod -> pod.receiver().pod().isReady()).toList();
    var acceptedAt = new ArrayList<Instant>();
    var failures = new ArrayList<HandlerResults.Failure>();
    for (var pod : ready) {
      var target = pod.receiver().target();
      if (outcomes.get(target.endpoint()) instanceof Outcome outcome) {
        outcome
            .failure()
            .ifPresentOrElse(failures::add, () -> acceptedAt.add(outcome.refreshedAt()));
      } else {
        pod.obstacle().ifPresent(why -> failures.add(target.failure(null, why)));
      }
    }
    int accepted = acceptedAt.size();
    return new SerfHandlerStatus.Config(
        version,
        changeTime,
        accepted > 0 && accepted == pods.size() ? Collections.min(acceptedAt) : null,
        new HandlerResults(
            ready.size(),
            accepted,
            pods.size() - ready.size(),
            accepted + "/" + ready.size(),
            failures.stream().limit(HandlerResults.MAX_FAILURES).toList()));
  }

  private Instant now() {
    return clock.instant().truncatedTo(ChronoUnit.MILLIS);
  }

  @Override
  public void close() {
    calls.forEach(Call::close);
  }
}
