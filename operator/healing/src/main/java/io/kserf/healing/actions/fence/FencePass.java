package io.kserf.healing.actions.fence;

import io.fabric8.kubernetes.api.model.Node;
import io.kserf.api.v1alpha1.common.Condition;
import io.kserf.api.v1alpha1.healing.SerfFence;
import io.kserf.api.v1alpha1.healing.SerfFenceSpec;
import io.kserf.api.v1alpha1.healing.SerfFenceStatus;
import io.kserf.api.v1alpha1.healing.SerfFenceStatus.Phase;
import io.kserf.api.v1alpha1.healing.SerfFenceStatus.WaitingFor;
import io.kserf.api.v1alpha1.healing.SerfFenceStatusBuilder;
import io.kserf.healing.actions.fence.FenceClient.Observation;
import io.kserf.healing.actions.steps.Environment;
import io.kserf.healing.actions.steps.HookRequest;
import io.kserf.healing.actions.steps.NodeMarks;
import io.kserf.healing.evidence.Timings;
import io.kserf.healing.permission.Action;
import io.kserf.healing.permission.StepDelays;
import io.kserf.operator.common.resources.Conditions;
import io.kserf.operator.common.resources.Problem;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.common.util.Digest;
import io.kserf.operator.common.util.Durations;
import io.kserf.operator.common.util.Enums;
import io.kserf.operator.common.util.Instants;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The state of one pass over a SerfFence, and the writes that record it. {@link FenceController}
 * and {@link TurnOff} have the rules.
 */
final class FencePass {

  private static final Pattern NUMBER = Pattern.compile("[0-9]+");
  private static final Duration SHORTEST_PAUSE = Duration.ofMillis(200);
  private static final Duration WEBHOOK_PAUSE = Duration.ofSeconds(1);
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(10);

  final FenceClient client;
  final Environment environment;
  final SerfFenceSpec spec;
  final Observation seen;
  final FenceMethods methods;

  /** The status to write next, apart from its methods. */
  final SerfFenceStatusBuilder status;

  private final InstantSource clock;
  private final List<String> unsavedLines = new ArrayList<>();
  private SerfFence fence;

  FencePass(SerfFence fence, Observation seen, FenceClient client, Environment environment) {
    this.fence = fence;
    this.seen = seen;
    this.client = client;
    this.environment = environment;
    clock = environment.clock();
    spec = fence.getSpec();
    methods = new FenceMethods(fence, seen.secretVersions(), clock);
    status = SerfFenceStatusBuilder.builder(fence.statusOrEmpty());
  }

  /** Returns the fence as it was last written. */
  SerfFence fence() {
    return fence;
  }

  /** Returns the Node, which must exist. */
  Node node() {
    return seen.node().orElseThrow();
  }

  boolean allows(Action action) {
    return environment.permissions().allows(action);
  }

  /** Whether this operator may switch or release the machine now. */
  boolean mayAct() {
    return allows(new Action.SendRequest()) && !fence().isTakenOver();
  }

  boolean isConfirmed() {
    return Fences.confirmationOf(fence(), status.leaseRenewTime())
        .equals(fence().getMetadata().getAnnotations().get(SerfFence.OFF_ANNOTATION));
  }

  String howToConfirm() {
    var value = Fences.confirmationOf(fence(), status.leaseRenewTime());
    return ". If you have turned the machine off, run: " + command(SerfFence.OFF_ANNOTATION, value);
  }

  /** Whether the kubelet has renewed its Lease since {@link #rememberLease}. */
  boolean hasRenewed() {
    return seen.leaseRenewTime().filter(time -> !time.equals(status.leaseRenewTime())).isPresent();
  }

  /** Whether the policy sees the member, the agent or the kubelet alive. */
  boolean isNodeUp() {
    return client.verdict().filter(it -> it.node().isUp()).isPresent();
  }

  /** Whether the policy diagnoses the node as down, by evidence that has not expired. */
  boolean isNodeDown() {
    return client.verdict().filter(it -> it.node().isDown(clock.instant())).isPresent();
  }

  void rememberLease() {
    status.leaseRenewTime(seen.leaseRenewTime().orElse(null));
  }

  Duration timeInPhase() {
    return Instants.ageOf(
        Objects.requireNonNullElse(status.phaseTime(), spec.startTime()), clock.instant());
  }

  boolean hasTimedOut(@Nullable Instant start) {
    return Instants.isOlder(start, Durations.parse(spec.timeout()), clock.instant());
  }

  void enter(Phase phase, WaitingFor what, String message) {
    if (phase != status.phase()) {
      status.phase(phase).phaseTime(clock.instant());
    }
    describe(what, message);
  }

  private void describe(WaitingFor what, String message) {
    var problem =
        new Problem(
            Enums.nameOf(Objects.requireNonNull(status.phase())), message, what == WaitingFor.USER);
    status.waitingFor(what).conditions(conditions().setNotReady(problem).list());
  }

  /** Removes the taint, and enters the phase Done. */
  Duration finish(String message) {
    if (seen.node().isPresent() && NodeMarks.of(node()).isReleasedBy(fence)) {
      var failure = client.writeMarks(node(), NodeMarks.of(node()).withoutRelease(fence));
      if (failure.isPresent()) {
        return waitFor(WaitingFor.RELEASE, "the taint cannot be removed: " + failure.get());
      }
      log("the taint out-of-service was removed");
    }
    cancelJobs();
    status.phase(Phase.DONE).phaseTime(clock.instant()).waitingFor(null).blocked(false);
    status.conditions(conditions().setReady("Done", message).list());
    return saveAndRepeat();
  }

  /** Ends the pass. The pause grows with the duration of the phase. */
  Duration waitFor(WaitingFor what, String message) {
    long pause =
        Math.clamp(
            timeInPhase().toMillis() / 10,
            (methods.isWebhookRunning() ? WEBHOOK_PAUSE : SHORTEST_PAUSE).toMillis(),
            LONGEST_PAUSE.toMillis());
    return waitFor(what, message, Duration.ofMillis(pause));
  }

  Duration waitFor(WaitingFor what, String message, Duration pause) {
    describe(what, message);
    save();
    return pause;
  }

  /** Writes the status, and starts a new pass, which observes everything again. */
  Duration saveAndRepeat() {
    save();
    return Duration.ofMillis(1);
  }

  Duration cancelJobsAndRepeat() {
    cancelJobs();
    return saveAndRepeat();
  }

  void save() {
    var next =
        status
            .observedGeneration(fence.getMetadata().getGeneration())
            .methods(methods.states())
            .turnedOff(methods.haveTurnedOff())
            .build();
    if (next.equals(fence.getStatus())) {
      return;
    }
    var before = fence.statusOrEmpty();
    fence = client.writeStatus(fence, next);
    unsavedLines.forEach(this::log);
    unsavedLines.clear();
    if (!progressOf(next).equals(progressOf(before))) {
      logProgress(next);
    }
  }

  private void logProgress(SerfFenceStatus written) {
    var state = Enums.nameOf(Objects.requireNonNull(written.phase()));
    var message = messageOf(written);
    var what = written.waitingFor();
    if (what != null) {
      state += " (waiting for " + Enums.nameOf(what) + ")";
    }
    if (what != WaitingFor.USER) {
      message = message.replace(howToConfirm(), "");
    }
    var verdict = client.verdict();
    if (what == WaitingFor.DELAY && verdict.isPresent()) {
      message +=
          StepDelays.describeRestart(verdict.get(), Durations.parse(spec.after()), clock.instant());
    }
    log(state + ": " + message);
  }

  /** Numbers are left out, because those in the message of a storm change all the time. */
  private static String progressOf(SerfFenceStatus status) {
    return status.phase() + NUMBER.matcher(messageOf(status)).replaceAll("");
  }

  private static String messageOf(SerfFenceStatus status) {
    return status.condition(Conditions.READY).map(Condition::message).orElse("");
  }

  /**
   * Logs a line with the next write of the status. If that fails, the next pass has the line again.
   */
  void logWhenSaved(String line) {
    unsavedLines.add(line);
  }

  void log(String line) {
    environment
        .log()
        .info("SerfFence {}: node {}: {}", ResourceNames.nameOf(fence), spec.node().name(), line);
  }

  void setFinalizer(boolean isPresent) {
    if (Fences.hasFinalizer(fence) != isPresent) {
      fence = client.setFinalizer(fence, isPresent);
    }
  }

  /** Stops all Jobs, which might otherwise act on a machine that is in use again. */
  void cancelJobs() {
    boolean mayRunHook =
        fence.statusOrEmpty().phase() == Phase.OFF && spec.fence().beforeRelease() != null;
    boolean mayHaveJobs = spec.fence().runsJobs() && (methods.areRunning() || mayRunHook);
    if (methods.areRunning()) {
      logWhenSaved("the unfinished attempts of its methods were cancelled");
    }
    methods.cancelAll();
    if (mayHaveJobs) {
      client.cancelJobs(request("", clock.instant(), () -> false));
    }
  }

  /**
   * A fence gets no address of its node, because a kubelet can forge it.
   *
   * @param purpose together with the start time, identifies the Job or the webhook's event
   */
  HookRequest request(String purpose, @Nullable Instant start, BooleanSupplier mayAct) {
    var startTime = Objects.requireNonNullElse(start, spec.startTime());
    var uid = fence.getMetadata().getUid();
    var node = spec.node().name();
    var notAfter = Long.toString(clock.instant().plus(Timings.JOB_START_LIMIT).getEpochSecond());
    return new HookRequest(
        Digest.of(uid),
        Digest.of(uid, purpose, startTime.toString()),
        spec.policy().name(),
        spec.clusterRef().namespace(),
        node,
        spec.evidence(),
        Map.of("KSERF_NODE", node, "KSERF_MEMBER", node, "KSERF_NOT_AFTER", notAfter),
        startTime,
        Durations.parse(spec.timeout()),
        mayAct);
  }

  /** Returns the command that sets an annotation of this fence. */
  String command(String annotation, String value) {
    return "kubectl annotate --overwrite serffence %s %s=%s"
        .formatted(ResourceNames.nameOf(fence), annotation, value);
  }

  private Conditions conditions() {
    return new Conditions(
        fence.statusOrEmpty().conditions(),
        fence.getMetadata().getGeneration(),
        clock.instant().truncatedTo(ChronoUnit.SECONDS));
  }
}
