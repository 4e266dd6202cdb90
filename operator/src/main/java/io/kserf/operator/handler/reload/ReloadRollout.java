package io.kserf.operator.handler.reload;

import io.kserf.api.v1alpha1.handler.Reload;
import io.kserf.operator.common.util.Durations;
import io.kserf.operator.handler.reload.ReloadRecord.Stage;
import io.kserf.rpc.protocol.ReloadRpc.Result;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides when each pod of a SerfHandler is told to reload. It does no I/O. Not thread-safe.
 *
 * <ol>
 *   <li>After a change, the kubelets are prompted to refresh the volumes.
 *   <li>A pod is <em>pending</em> if it has files that it has neither started with nor been told
 *       of.
 *   <li>One pending pod goes first. It must accept, and stay ready for {@code minReadyTime}.
 *   <li>The pods that have the same files by then are told. Of the pods that get the files later,
 *       one goes first again.
 *   <li>If the first pod fails, the rollout halts. The same pod goes first with the next change, so
 *       that several invalid changes still break only one pod.
 * </ol>
 */
final class ReloadRollout {
  private static final int MAX_CALLS = 32;

  /**
   * A kubelet may see the annotation before the change, so a pod without the change is refreshed
   * once more.
   */
  private static final Duration SECOND_REFRESH = Duration.ofSeconds(3);

  /**
   * The version of a mixed volume can be ahead of its files, so its kubelet gets this time after a
   * refresh.
   */
  static final Duration SETTLE_TIME = Duration.ofSeconds(2);

  /**
   * A server that is still starting may exit on the signal, so a pod that is not ready waits this
   * long after its start.
   */
  private static final Duration STARTUP_TIME = Duration.ofSeconds(30);

  /** If a correction has not reached the failed pod within this time, another pod goes first. */
  private static final Duration CORRECTION_TIME = Duration.ofSeconds(10);

  private static final Duration FIRST_RETRY = Duration.ofMillis(250);
  private static final Duration LONGEST_RETRY = Duration.ofSeconds(16);

  private final Reload spec;
  private final Calls calls;
  private final InstantSource clock;
  private final Map<String, PodState> pods = new LinkedHashMap<>();
  private LatestChange change = LatestChange.NONE;
  private String settings = "";
  private Instant now = Instant.EPOCH;
  private Instant nextPass = Instant.MAX;

  /** The requests to the reloaders. They do not block, and their futures do not fail. */
  interface Calls {
    Future<Result> reload(ReloadablePod pod, PodFiles files);

    Future<Result> check(ReloadablePod pod);
  }

  /**
   * @param files empty if the node's reloader does not report them at present
   */
  record Observation(ReloadablePod pod, Optional<PodFiles> files, boolean isNodeReady) {}

  /**
   * @param onSuccess the pod's record if the call succeeds
   */
  private record Call(Future<Result> result, ReloadRecord onSuccess, boolean isFirst) {}

  ReloadRollout(Reload spec, Calls calls, InstantSource clock) {
    this.spec = spec;
    this.calls = calls;
    this.clock = clock;
  }

  void onChange(LatestChange newer) {
    change = change.merge(newer);
  }

  LatestChange change() {
    return change;
  }

  /** The pods of the last pass. */
  Collection<PodState> pods() {
    return pods.values();
  }

  /**
   * Runs one pass.
   *
   * @param settingsVersion pods that have failed are told again when this version changes
   */
  void advance(List<Observation> observations, String settingsVersion) {
    now = clock.instant();
    nextPass = Instant.MAX;
    settings = settingsVersion;
    pods.keySet()
        .retainAll(observations.stream().map(it -> it.pod().uid()).collect(Collectors.toSet()));
    observations.forEach(this::observe);
    for (var pod : pods()) {
      haltIfHarmed(pod);
      collectResult(pod);
      recordStart(pod);
      checkIfDue(pod);
    }
    chooseFirst().ifPresent(pod -> tell(pod, true));
    tellOthers();
  }

  /** When time alone makes another pass necessary. */
  Instant nextPass() {
    return nextPass;
  }

  private boolean hasPassed(Instant time) {
    if (time.isAfter(now) && time.isBefore(nextPass)) {
      nextPass = time;
    }
    return !time.isAfter(now);
  }

  private void observe(Observation seen) {
    var pod = pods.computeIfAbsent(seen.pod().uid(), _ -> new PodState(seen));
    pod.seen = seen;
    if (seen.files().isEmpty()) {
      return;
    }
    var previous = pod.lastFiles;
    pod.lastFiles = pod.files();
    if (previous != null && previous.version().equals(pod.files().version())) {
      return;
    }
    pod.resetRetries();
    pod.isApproved = false;
    pod.settlesAt = pod.files().isMixed() && !pod.isRecorded() ? Instant.MAX : Instant.MIN;
    // Secrets are not watched. New files of a pod that had the latest change reveal a newer one.
    boolean isUnexpected =
        previous == null
            || (change.isIn(previous, seen.isNodeReady(), now)
                && !previous.secretLinks().equals(pod.files().secretLinks()));
    if (!spec.secrets().isEmpty() && isUnexpected && pod.isPending()) {
      onChange(LatestChange.revealedBy(pod.files(), previous != null, now));
    }
  }

  /**
   * If the first pod restarts with a correction, it has to stay ready as after a reload. A mixed
   * volume needs a record of any start, because its next swap hides the start.
   */
  private void recordStart(PodState pod) {
    if (pod.call != null
        || !pod.hasFiles()
        || !pod.files().isFromStart()
        || !pod.isReady()
        || !hasPassed(pod.settlesAt)) {
      return;
    }
    boolean needsRecord = pod.files().isMixed() || pod.record != null;
    if (needsRecord && (!pod.isRecorded() || pod.is(Stage.REFUSED))) {
      pod.record = pod.newRecord(pod.isFirst() ? Stage.VERIFYING : Stage.STARTED);
      pod.readySince = now;
    }
  }

  private void haltIfHarmed(PodState pod) {
    if (!pod.isBeingVerified()) {
      return;
    }
    if (pod.hasRestarted()) {
      halt(pod, pod.lastReload(), "a container has exited after the reload");
    } else if (!pod.isReady() && pod.is(Stage.VERIFYING)) {
      halt(pod, pod.lastReload(), "the pod has stopped being ready after the reload");
    }
  }

  private void halt(PodState first, ReloadRecord reload, String why) {
    first.record = reload.with(Stage.HALTED, why);
    first.call = null;
    pods().forEach(pod -> pod.isApproved = false);
  }

  private void collectResult(PodState pod) {
    if (!(pod.call instanceof Call call) || !call.result().isDone()) {
      return;
    }
    pod.call = null;
    nextPass = now; // The next pass compares the pod with its new record.
    var result = call.result().resultNow();
    pod.obstacle = "";
    switch (result.outcome()) {
      case SUCCEEDED -> {
        pod.record = call.onSuccess();
        pod.readySince = now;
        pod.resetRetries();
        if (call.isFirst() && pod.is(Stage.TOLD)) {
          approveOthers(pod);
        }
      }
      case FAILED -> {
        if (call.isFirst()) {
          halt(pod, call.onSuccess(), result.message());
        } else {
          pod.record = call.onSuccess().with(Stage.REFUSED, result.message());
        }
      }
      case TRY_AGAIN -> pod.backOff(result.message());
      case UNKNOWN -> {
        pod.backOff(result.message());
        // The pod may have been told, so no other pod may go first.
        if (call.onSuccess().isOfFirstPod()) {
          pod.record = call.onSuccess().withoutVersion();
        }
      }
    }
  }

  private void checkIfDue(PodState pod) {
    if (!pod.isBeingVerified() || !pod.isReady()) {
      pod.readySince = null;
      return;
    }
    if (pod.readySince == null) {
      pod.readySince = now;
    }
    if (pod.hasFiles()
        && !pod.hasNewFiles()
        && pod.mayBeCalled()
        && hasPassed(change.settledAt())
        && hasPassed(pod.readySince.plus(Durations.parse(spec.minReadyTime())))) {
      pod.call = new Call(calls.check(pod.pod()), pod.lastReload().with(Stage.TOLD, ""), true);
    }
  }

  /** The first pod proves nothing about a change that was made after it got its files. */
  private void approveOthers(PodState first) {
    if (!first.isRecorded() || !first.hasLatestFiles()) {
      return;
    }
    for (var pod : pods()) {
      if (pod.isPending()
          && pod.hasLatestFiles()
          && pod.files().layout().equals(first.files().layout())
          && (first.isReady() || !pod.isReady())) {
        pod.isApproved = true;
      }
    }
  }

  private Optional<PodState> chooseFirst() {
    if (pods().stream().anyMatch(pod -> pod.call != null && pod.call.isFirst())) {
      return Optional.empty();
    }
    var refusedLayouts = new HashSet<String>();
    for (var pod : pods()) {
      boolean hasCorrection = pod.is(Stage.HALTED) && pod.hasNewFiles();
      if (pod.seen.isNodeReady() && (pod.isBeingVerified() || hasCorrection)) {
        return pod.mayBeTold() ? Optional.of(pod) : Optional.empty();
      }
      if (pod.is(Stage.HALTED) && pod.hasLatestFiles()) {
        return Optional.empty();
      }
      if (pod.is(Stage.HALTED)) {
        refusedLayouts.add(pod.lastReload().layout());
      }
    }
    // A pod that is not ready cannot show that a change is harmless to one that is.
    boolean needsReadyPod = pods().stream().anyMatch(PodState::isReadyAndOutdated);
    for (var pod : pods()) {
      if (pod.isApproved
          || !pod.seen.isNodeReady()
          || (needsReadyPod && !pod.isReady())
          || !pod.mayBeTold()) {
        continue;
      }
      if (refusedLayouts.isEmpty()
          || (!refusedLayouts.contains(pod.files().layout())
              && hasPassed(pod.files().arrivedAt().plus(CORRECTION_TIME)))) {
        return Optional.of(pod);
      }
    }
    return Optional.empty();
  }

  private void tellOthers() {
    long running = pods().stream().filter(pod -> pod.call != null).count();
    for (var pod : pods()) {
      if (running < MAX_CALLS && pod.isApproved && pod.mayBeTold()) {
        tell(pod, false);
        running++;
      }
    }
  }

  private void tell(PodState pod, boolean isFirst) {
    pod.call =
        new Call(
            calls.reload(pod.pod(), pod.files()),
            pod.newRecord(isFirst ? stageOfFirst(pod) : Stage.TOLD),
            isFirst);
  }

  /** Kubernetes may report the harm of the previous files only after their correction. */
  private static Stage stageOfFirst(PodState pod) {
    if (pod.isFirst()) {
      return pod.isReady() && pod.obstacle.isEmpty() ? Stage.VERIFYING : Stage.RECOVERING;
    }
    return pod.isReady() ? Stage.VERIFYING : Stage.TOLD;
  }

  /**
   * Returns at most {@code limit} pods whose kubelets have to be prompted now, and counts them as
   * refreshed.
   */
  List<ReloadablePod> takeRefreshes(int limit) {
    var due = pods().stream().filter(this::needsRefresh).limit(limit).toList();
    for (var pod : due) {
      pod.secondRefreshAt =
          pod.refreshedFor.equals(change) ? Instant.MAX : now.plus(SECOND_REFRESH);
      pod.refreshedFor = change;
      if (pod.settlesAt.equals(Instant.MAX)) {
        pod.settlesAt = now.plus(SETTLE_TIME);
      }
      nextPass = now;
    }
    return due.stream().map(PodState::pod).toList();
  }

  private boolean needsRefresh(PodState pod) {
    if (pod.settlesAt.equals(Instant.MAX)) {
      return true;
    }
    if (pod.pod().mounts().volumes().isEmpty() || hasPassed(change.syncedAt())) {
      return false;
    }
    return !pod.refreshedFor.equals(change)
        || (!pod.hasLatestFiles() && hasPassed(pod.secondRefreshAt));
  }

  /** One pod's progress. Only its record has to survive a restart of the operator. */
  final class PodState {
    private Observation seen;
    private @Nullable PodFiles lastFiles;
    private @Nullable ReloadRecord record;
    private @Nullable Call call;

    /** Whether another pod has gone first with the pod's present files. */
    private boolean isApproved;

    private @Nullable Instant readySince;

    /** Why the last call has to be repeated; empty if it does not. */
    private String obstacle = "";

    private Instant retryAt = Instant.MIN;
    private Duration nextRetry = FIRST_RETRY;
    private LatestChange refreshedFor = LatestChange.NONE;
    private Instant secondRefreshAt = Instant.MAX;

    /**
     * When the files can be taken to match their version; {@link Instant#MAX} until the refresh.
     */
    private Instant settlesAt = Instant.MIN;

    private PodState(Observation seen) {
      this.seen = seen;
      record = seen.pod().lastReload().orElse(null);
    }

    ReloadablePod pod() {
      return seen.pod();
    }

    Optional<ReloadRecord> record() {
      return Optional.ofNullable(record);
    }

    String obstacle() {
      return obstacle;
    }

    boolean is(Stage stage) {
      return record != null && record.stage() == stage;
    }

    boolean isFirst() {
      return record != null && record.isOfFirstPod();
    }

    private boolean isBeingVerified() {
      return is(Stage.VERIFYING) || is(Stage.RECOVERING);
    }

    boolean hasFiles() {
      return seen.files().isPresent();
    }

    boolean hasLatestFiles() {
      return hasFiles() && change.isIn(files(), seen.isNodeReady(), now);
    }

    boolean isPending() {
      return hasFiles() && !files().isFromStart() && !isRecorded();
    }

    boolean isRecorded() {
      return hasFiles() && record != null && record.covers(files(), settings);
    }

    /** Whether several attempts to tell a ready pod have failed. */
    boolean isBlocked() {
      return isPending() && isReady() && nextRetry.toSeconds() > 1;
    }

    private boolean isReady() {
      return pod().isReady();
    }

    private boolean isReadyAndOutdated() {
      return isReady()
          && hasFiles()
          && seen.isNodeReady()
          && !isApproved
          && (isPending() || !hasLatestFiles());
    }

    private boolean hasRestarted() {
      return !lastReload().containers().equals(pod().containersVersion());
    }

    private boolean mayBeCalled() {
      return call == null && pod().isStarted() && hasPassed(retryAt);
    }

    /**
     * Files that are known to be outdated may be the invalid ones that the latest change corrects.
     */
    private boolean hasNewFiles() {
      return hasFiles() && !isRecorded() && change.mayBeIn(files(), seen.isNodeReady(), now);
    }

    private boolean mayBeTold() {
      boolean wasToldBefore = record != null && !hasRestarted();
      return isPending()
          && mayBeCalled()
          && hasNewFiles()
          && hasPassed(settlesAt)
          && (isReady() || wasToldBefore || hasPassed(pod().startedAt().plus(STARTUP_TIME)));
    }

    PodFiles files() {
      return seen.files().orElseThrow();
    }

    private ReloadRecord lastReload() {
      return Objects.requireNonNull(record);
    }

    private ReloadRecord newRecord(Stage stage) {
      return new ReloadRecord(
          stage, now, files().version(), files().layout(), pod().containersVersion(), settings, "");
    }

    private void backOff(String why) {
      obstacle = why;
      retryAt = now.plus(nextRetry);
      nextRetry = Collections.min(List.of(nextRetry.multipliedBy(2), LONGEST_RETRY));
    }

    private void resetRetries() {
      retryAt = Instant.MIN;
      nextRetry = FIRST_RETRY;
    }
  }
}
