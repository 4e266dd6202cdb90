package io.kserf.operator.healing.fence;

import io.fabric8.kubernetes.api.model.Node;
import io.kserf.api.v1alpha1.healing.SerfFence;
import io.kserf.api.v1alpha1.healing.SerfFenceSpec;
import io.kserf.api.v1alpha1.healing.SerfFenceStatus.Phase;
import io.kserf.api.v1alpha1.healing.SerfFenceStatus.WaitingFor;
import io.kserf.api.v1alpha1.healing.SerfFenceStatusBuilder;
import io.kserf.operator.healing.fence.FenceEffect.CancelJobs;
import io.kserf.operator.healing.fence.FenceEffect.Observation;
import io.kserf.operator.healing.fence.FenceEffect.SetFinalizer;
import io.kserf.operator.healing.fence.FenceEffect.Wait;
import io.kserf.operator.healing.fence.FenceEffect.WriteMarks;
import io.kserf.operator.healing.fence.FenceEffect.WriteStatus;
import io.kserf.operator.healing.steps.HookRequest;
import io.kserf.operator.healing.steps.NodeMarks;
import io.kserf.operator.kubernetes.Digest;
import io.kserf.operator.kubernetes.Json;
import io.kserf.operator.kubernetes.ResourceNames;
import io.kserf.operator.kubernetes.conditions.Conditions;
import io.kserf.operator.kubernetes.conditions.Durations;
import io.kserf.operator.kubernetes.conditions.Problem;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The state of one pass over a SerfFence, and the effects that record it. {@link FenceController}
 * and {@link TurnOff} have the rules.
 */
final class FencePass {
  /** A Job that starts later than this after the gate was open must not turn the machine off. */
  private static final Duration JOB_START_LIMIT = Duration.ofSeconds(30);

  private static final Duration SHORTEST_PAUSE = Duration.ofMillis(200);
  private static final Duration WEBHOOK_PAUSE = Duration.ofSeconds(1);
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(10);

  final FenceController.Inputs inputs;
  final SerfFenceSpec spec;
  final Observation seen;
  final FenceMethods methods;

  /** The status to write next, apart from its methods. */
  final SerfFenceStatusBuilder status;

  private final InstantSource clock;
  private SerfFence fence;

  FencePass(SerfFence fence, Observation seen, FenceController.Inputs inputs) {
    this.fence = fence;
    this.seen = seen;
    this.inputs = inputs;
    clock = inputs.clock();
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

  /** Whether this operator may switch or release the machine now. */
  boolean mayAct() {
    return inputs.leadership().isExclusive() && !fence().isTakenOver();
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
    return inputs.evidence().get().flatMap(it -> it.node().upSince()).isPresent();
  }

  void rememberLease() {
    status.leaseRenewTime(seen.leaseRenewTime().orElse(null));
  }

  Duration timeInPhase() {
    return Fences.ageOf(status.phaseTime(), clock.instant());
  }

  boolean hasTimedOut(@Nullable Instant start) {
    return Fences.ageOf(start, clock.instant()).compareTo(Durations.parse(spec.timeout())) >= 0;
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
            Json.nameOf(Objects.requireNonNull(status.phase())), message, what == WaitingFor.USER);
    status.waitingFor(what).conditions(conditions().setNotReady(problem).list());
  }

  /** Removes the taint, and enters the phase Done. */
  FenceEffect finish(String message) {
    Supplier<FenceEffect> done =
        () ->
            cancelJobs(
                () -> {
                  enterDone(message);
                  return saveAndRepeat();
                });
    return seen.node()
        .filter(node -> NodeMarks.of(node).isReleasedBy(fence()))
        .<FenceEffect>map(
            node ->
                new WriteMarks(
                    node,
                    NodeMarks.of(node).withoutRelease(fence()),
                    failure ->
                        failure
                            .map(
                                why ->
                                    waitFor(
                                        WaitingFor.RELEASE, "the taint cannot be removed: " + why))
                            .orElseGet(done)))
        .orElseGet(done);
  }

  private void enterDone(String message) {
    status.phase(Phase.DONE).phaseTime(clock.instant()).waitingFor(null).blocked(false);
    status.conditions(conditions().setReady("Done", message).list());
  }

  /** Ends the pass. The pause grows with the duration of the phase. */
  FenceEffect waitFor(WaitingFor what, String message) {
    long pause =
        Math.clamp(
            timeInPhase().toMillis() / 10,
            (methods.isWebhookRunning() ? WEBHOOK_PAUSE : SHORTEST_PAUSE).toMillis(),
            LONGEST_PAUSE.toMillis());
    return waitFor(what, message, Duration.ofMillis(pause));
  }

  FenceEffect waitFor(WaitingFor what, String message, Duration pause) {
    describe(what, message);
    return save(() -> new Wait(pause));
  }

  /** Writes the status, and starts a new pass, which observes everything again. */
  FenceEffect saveAndRepeat() {
    return save(() -> new Wait(Duration.ofMillis(1)));
  }

  FenceEffect save(Supplier<FenceEffect> then) {
    var next =
        status
            .observedGeneration(fence.getMetadata().getGeneration())
            .methods(methods.states())
            .turnedOff(methods.haveTurnedOff())
            .build();
    return next.equals(fence.getStatus())
        ? then.get()
        : new WriteStatus(fence, next, remembering(then));
  }

  FenceEffect setFinalizer(boolean isPresent, Supplier<FenceEffect> then) {
    return Fences.hasFinalizer(fence) == isPresent
        ? then.get()
        : new SetFinalizer(fence, isPresent, remembering(then));
  }

  private Function<SerfFence, FenceEffect> remembering(Supplier<FenceEffect> then) {
    return written -> {
      fence = written;
      return then.get();
    };
  }

  /** Stops all Jobs, which might otherwise act on a machine that is in use again. */
  FenceEffect cancelJobs(Supplier<FenceEffect> then) {
    boolean mayRunHook =
        fence.statusOrEmpty().phase() == Phase.OFF && spec.fence().beforeRelease() != null;
    boolean mayHaveJobs = spec.fence().runsJobs() && (methods.areRunning() || mayRunHook);
    methods.cancelAll();
    return mayHaveJobs
        ? new CancelJobs(request("", clock.instant(), () -> false), then)
        : then.get();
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
    var notAfter = Long.toString(clock.instant().plus(JOB_START_LIMIT).getEpochSecond());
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
