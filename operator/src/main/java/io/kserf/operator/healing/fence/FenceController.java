package io.kserf.operator.healing.fence;

import io.kserf.api.v1alpha1.healing.Fence;
import io.kserf.api.v1alpha1.healing.SerfFence;
import io.kserf.api.v1alpha1.healing.SerfFenceStatus.Phase;
import io.kserf.api.v1alpha1.healing.SerfFenceStatus.PowerAction;
import io.kserf.api.v1alpha1.healing.SerfFenceStatus.PowerState;
import io.kserf.api.v1alpha1.healing.SerfFenceStatus.WaitingFor;
import io.kserf.api.v1alpha1.healing.StepPhase;
import io.kserf.operator.healing.diagnosis.NodeExemption;
import io.kserf.operator.healing.diagnosis.NodeMonitor;
import io.kserf.operator.healing.fence.FenceEffect.Delete;
import io.kserf.operator.healing.fence.FenceEffect.Observation;
import io.kserf.operator.healing.fence.FenceEffect.Observe;
import io.kserf.operator.healing.fence.FenceEffect.ReleaseLeases;
import io.kserf.operator.healing.fence.FenceEffect.ReleasePods;
import io.kserf.operator.healing.fence.FenceEffect.RunHook;
import io.kserf.operator.healing.fence.FenceEffect.SetFinalizer;
import io.kserf.operator.healing.fence.FenceEffect.Wait;
import io.kserf.operator.healing.fence.FenceEffect.WriteMarks;
import io.kserf.operator.healing.steps.NodeMarks;
import io.kserf.operator.healing.steps.StepOutcome;
import io.kserf.operator.healing.steps.StepRequest;
import io.kserf.operator.kubernetes.leadership.Leadership;
import io.kserf.operator.kubernetes.watches.ClusterNode;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Makes one pass over a SerfFence. It does no I/O, and returns {@link FenceEffect}s instead, so
 * that the operator and the simulator run the same rules. An instance is for one pass.
 *
 * <ul>
 *   <li>A request to turn the machine off is recorded in the status before it is sent, and is sent
 *       only while the {@link FenceGate} is open, see {@link TurnOff}. From then on, the fence
 *       needs neither its healing nor its policy: it finds out what has happened, and finishes.
 *   <li>Nothing is released without a proof that the machine is off. A device is asked again before
 *       each release, and a renewal of the node's Lease voids any proof. An old proof that cannot
 *       be read again counts only while the node is diagnosed as down.
 *   <li>A machine is turned on if, and only if, a request of this fence may have turned it off.
 *   <li>No phase has a time limit. {@link Fences#problemOf} raises the alerts.
 * </ul>
 */
public final class FenceController {
  private static final Duration KEPT_FOR = Duration.ofDays(7);

  private static final Duration VOLUME_POLL = Duration.ofSeconds(2);

  /**
   * How long the word of a Job, a webhook or a user is enough. A restore of etcd takes longer. It
   * can bring back the proof and the old Lease of a machine that has been in use again for hours.
   */
  private static final Duration PROOF_LIFETIME = Duration.ofMinutes(1);

  private final InstantSource clock;
  private final FencePass pass;
  private final FenceMethods methods;
  private final MethodRequests requests;

  /**
   * @param evidence supplies the latest evidence; empty if the policy has none about the node
   * @param watchedFences supplies all fences, as the watch has them
   */
  public record Inputs(
      Supplier<Optional<FenceEvidence>> evidence,
      Supplier<List<SerfFence>> watchedFences,
      Leadership leadership,
      InstantSource clock,
      RandomGenerator random) {}

  private FenceController(SerfFence fence, Observation seen, Inputs inputs) {

    clock = inputs.clock();
    pass = new FencePass(fence, seen, inputs);
    methods = pass.methods;
    requests = new MethodRequests(pass, () -> false);
  }

  /**
   * Returns the first effect of a pass.
   *
   * @param hasCapacity whether the runner can afford a pass, which may wait for a silent BMC
   */
  public static FenceEffect start(SerfFence fence, Inputs inputs, boolean hasCapacity) {
    var status = fence.statusOrEmpty();
    if (!inputs.leadership().leads()) {
      return new Wait(Leadership.RECHECK_INTERVAL);
    }
    // A fence that may have touched its machine never waits for the others.
    if (!hasCapacity && !Fences.hasFinalizer(fence)) {
      return new Wait(Duration.ofMillis(inputs.random().nextLong(200, 2_000)));
    }
    if (!fence.isFinished()) {
      return new Observe(seen -> new FenceController(fence, seen, inputs).proceed());
    }
    if (Fences.hasFinalizer(fence)) {
      return new SetFinalizer(fence, false, written -> start(written, inputs, hasCapacity));
    }
    var left = KEPT_FOR.minus(Fences.ageOf(status.phaseTime(), inputs.clock().instant()));
    boolean hasActed = status.turnedOff() || status.releaseTime() != null;
    return hasActed && left.isPositive() ? new Wait(left) : new Delete();
  }

  private FenceEffect proceed() {
    if (!(pass.status.phase() instanceof Phase phase)) {
      // A backup tool restores the finalizer but not the status, so the machine may be off.
      var first = Fences.hasFinalizer(pass.fence()) ? Phase.TURNING_ON : Phase.REQUESTED;
      pass.enter(first, WaitingFor.EVIDENCE, "the fence has started");
      pass.rememberLease();
      pass.status.delayStartTime(pass.spec.restartsDelay() ? clock.instant() : null);
      return pass.save(this::proceed);
    }
    if (pass.fence().isTakenOver()) {
      return pass.cancelJobs(() -> awaitNode("a user has taken the fence over"));
    }
    return switch (phase) {
      case REQUESTED, TURNING_OFF ->
          pass.seen.node().isPresent() ? new TurnOff(pass).seekProof() : stopRelease();
      case OFF -> checkProof();
      case RELEASED ->
          awaitNode(
              "the machine was released; the operator has not turned it off, and does not turn it on");
      case TURNING_ON -> turnOn();
      case ON -> awaitNode("the machine is on again");
      case DONE -> pass.saveAndRepeat();
    };
  }

  private FenceEffect checkProof() {
    if (pass.seen.node().isEmpty() || pass.fence().isMarkedForDeletion() || pass.hasRenewed()) {
      return stopRelease();
    }
    if (!(pass.status.provenBy() instanceof Integer method) || pass.isConfirmed()) {
      return releaseByProofOf(pass.status.phaseTime());
    }
    if (!methods.isDevice(method)) {
      return releaseByProofOf(methods.state(method).requestTime());
    }
    return requests.readAll(
        List.of(method),
        () -> {
          if (methods.reports(method, PowerState.ON)) {
            return stopRelease();
          }
          return methods.reports(method, PowerState.OFF)
              ? release()
              : pass.waitFor(
                  WaitingFor.PROOF,
                  "the release waits until the machine is reported as off again"
                      + methods.problems()
                      + pass.howToConfirm());
        });
  }

  private FenceEffect releaseByProofOf(@Nullable Instant proofTime) {
    var now = clock.instant();
    return Fences.ageOf(proofTime, now).compareTo(PROOF_LIFETIME) < 0
            || pass.inputs.evidence().get().filter(it -> it.isDown(now)).isPresent()
        ? release()
        : pass.waitFor(
            WaitingFor.PROOF,
            "the proof that the machine is off is old, so the release waits until the policy diagnoses the node as down");
  }

  /**
   * The Leases come first, because the hook's Job and the release of the pods need a leading
   * controller-manager and scheduler. The hook precedes the pods, whose names may be reused.
   */
  private FenceEffect release() {
    if (pass.isNodeUp()) {
      return pass.waitFor(
          WaitingFor.PROOF,
          "the node seems to be alive, so the machine that is off may be another one");
    }
    var provenAt = clock.instant();
    BooleanSupplier mayAct =
        () -> NodeMonitor.isRecent(provenAt, clock.instant()) && pass.mayAct() && !pass.isNodeUp();
    if (NodeMarks.of(pass.node()).isReleasedBy(pass.fence())) {
      return taint(mayAct);
    }
    var failureTime = Objects.requireNonNull(pass.status.failureTime());
    return new ReleaseLeases(failureTime, mayAct, onCompletion(() -> runHook(mayAct)));
  }

  private FenceEffect runHook(BooleanSupplier mayAct) {
    if (!(pass.spec.fence().beforeRelease() instanceof Fence.Hook hook)
        || pass.status.hookEndTime() != null) {
      return taint(mayAct);
    }
    if (pass.status.hookStartTime() == null) {
      pass.status.hookStartTime(clock.instant());
      return pass.save(() -> runHook(mayAct));
    }
    return new RunHook(
        hook,
        pass.request("hook", pass.status.hookStartTime(), mayAct),
        outcome -> {
          if (outcome instanceof StepOutcome.Completed(var state, var detail, _)) {
            pass.status.hookMessage(state == StepPhase.DONE ? "succeeded" : "failed: " + detail);
          } else if (pass.hasTimedOut(pass.status.hookStartTime())) {
            pass.status.hookMessage("timed out: " + outcome.detail());
          } else {
            return pass.waitFor(
                WaitingFor.RELEASE,
                "beforeRelease: " + outcome.detail(),
                outcome.pauseAfter(pass.timeInPhase()));
          }
          pass.status.hookEndTime(clock.instant());
          return pass.cancelJobs(pass::saveAndRepeat);
        });
  }

  /**
   * The Node was read before the power state, and a kubelet that starts changes its Node. So the
   * write fails if the machine has booted since the proof. The taint precedes the deletion of the
   * pods, whose successors might otherwise be scheduled to the same node.
   */
  private FenceEffect taint(BooleanSupplier mayAct) {
    var proofTime = Objects.requireNonNull(pass.status.phaseTime());
    Supplier<FenceEffect> pods =
        () -> new ReleasePods(proofTime, mayAct, onCompletion(this::enterReleased));
    var marks = NodeMarks.of(pass.node()).withRelease(pass.fence());
    if (marks.equals(NodeMarks.of(pass.node()))) {
      return pods.get();
    }
    return mayAct.getAsBoolean()
        ? new WriteMarks(
            pass.node(),
            marks,
            failure ->
                failure
                    .map(
                        why ->
                            pass.waitFor(WaitingFor.RELEASE, "the node cannot be tainted: " + why))
                    .orElseGet(pods))
        : pass.waitFor(WaitingFor.RELEASE, StepRequest.OUTDATED.detail());
  }

  private Function<StepOutcome, FenceEffect> onCompletion(Supplier<FenceEffect> then) {
    return outcome ->
        outcome instanceof StepOutcome.Completed
            ? then.get()
            : pass.waitFor(WaitingFor.RELEASE, outcome.detail());
  }

  private FenceEffect enterReleased() {
    pass.status.releaseTime(clock.instant());
    if (methods.haveTurnedOff()) {
      return enterTurningOn();
    }
    pass.enter(Phase.RELEASED, WaitingFor.NODE, "the machine was released");
    return pass.cancelJobs(pass::saveAndRepeat);
  }

  private FenceEffect stopRelease() {
    return methods.haveTurnedOff()
        ? enterTurningOn()
        : pass.finish(
            "nothing more is released, because the machine is on again, or the Node or the fence was deleted");
  }

  private FenceEffect enterTurningOn() {
    pass.enter(Phase.TURNING_ON, WaitingFor.POWER, "the machine is being turned on");
    methods.forgetRequests();
    methods.forget(PowerState.ON);
    pass.rememberLease();
    return pass.cancelJobs(pass::saveAndRepeat);
  }

  private FenceEffect turnOn() {
    // A user who has confirmed the state may be working on the machine.
    boolean isLeftToUser =
        pass.fence().getMetadata().getAnnotations().containsKey(SerfFence.OFF_ANNOTATION);
    var devices =
        methods.all().filter(i -> methods.isDevice(i) && methods.state(i).turnedOff()).toList();
    if (pass.seen.node().isEmpty()) {
      return devices.isEmpty()
          ? pass.finish("the Node was deleted")
          : askToTurnOn("the Node was deleted");
    }
    boolean hasOpenRequest =
        methods
            .all()
            .anyMatch(i -> methods.state(i).turnedOff() && !i.equals(pass.status.provenBy()));
    if (hasOpenRequest && !pass.hasTimedOut(pass.status.phaseTime())) {
      return pass.waitFor(
          WaitingFor.POWER,
          "the machine stays off until the timeout, because another method may still turn it off");
    }
    return requests.readAll(
        devices,
        () -> {
          var off = methods.next(i -> devices.contains(i) && methods.reports(i, PowerState.OFF));
          boolean areAllOn =
              !devices.isEmpty()
                  && devices.stream().allMatch(i -> methods.reports(i, PowerState.ON));
          if (areAllOn || (off.isEmpty() && pass.hasRenewed())) {
            pass.enter(Phase.ON, WaitingFor.NODE, "the machine is on again");
            return pass.cancelJobs(pass::saveAndRepeat);
          }
          if (devices.isEmpty() || isLeftToUser || NodeExemption.isPaused(pass.node())) {
            return askToTurnOn(
                devices.isEmpty()
                    ? "no redfish or agent method is known to have turned it off"
                    : "a user has annotated the fence or paused the node");
          }

          return off.isPresent() && requests.isRequestDue()
              ? requests.request(off.get(), PowerAction.TURN_ON, pass::saveAndRepeat)
              : pass.waitFor(
                  WaitingFor.POWER, "the machine is not reported as on yet" + methods.problems());
        });
  }

  private FenceEffect askToTurnOn(String why) {
    return pass.waitFor(
        WaitingFor.USER,
        "the operator does not turn the machine on, because %s. Turn it on, or run: %s"
            .formatted(why, pass.command(SerfFence.TAKEN_OVER_ANNOTATION, "true")));
  }

  /**
   * The taint stays until the node has unmounted its volumes, because without the taint Kubernetes
   * does not detach them. Pods that tolerate the taint keep their volumes, so this wait has a
   * limit.
   */
  private FenceEffect awaitNode(String state) {
    boolean isHeld = pass.status.releaseTime() != null || pass.fence().isTakenOver();
    if (pass.seen.node().isEmpty() || pass.fence().isMarkedForDeletion() || !isHeld) {
      return pass.finish(state);
    }
    if (!pass.hasRenewed()) {
      return pass.waitFor(WaitingFor.NODE, state + "; the fence ends when the node is back");
    }
    pass.status.returnTime(Objects.requireNonNullElse(pass.status.returnTime(), clock.instant()));
    int inUse = pass.node().getStatus().getVolumesInUse().size();
    if (inUse > 0
        && NodeMarks.of(pass.node()).isReleasedBy(pass.fence())
        && !pass.hasTimedOut(pass.status.returnTime())) {
      return pass.waitFor(
          WaitingFor.NODE,
          "the node is back, and has not unmounted %d volumes yet".formatted(inUse),
          VOLUME_POLL);
    }
    var bootId = ClusterNode.bootId(pass.node());
    return pass.finish(
        pass.status.releaseTime() != null
                && !bootId.isEmpty()
                && bootId.equals(pass.status.bootID())
            ? "the node is back with its old boot ID, so the machine may not have been off, and its pods may have run beside their replacements"
            : "the node is back");
  }
}
