package io.kserf.healing.actions.fence;

import io.kserf.api.v1alpha1.healing.Fence;
import io.kserf.api.v1alpha1.healing.SerfFence;
import io.kserf.api.v1alpha1.healing.SerfFenceStatus.Phase;
import io.kserf.api.v1alpha1.healing.SerfFenceStatus.PowerAction;
import io.kserf.api.v1alpha1.healing.SerfFenceStatus.PowerState;
import io.kserf.api.v1alpha1.healing.SerfFenceStatus.WaitingFor;
import io.kserf.api.v1alpha1.healing.StepPhase;
import io.kserf.healing.actions.fence.FenceClient.Observation;
import io.kserf.healing.actions.steps.Environment;
import io.kserf.healing.actions.steps.NodeMarks;
import io.kserf.healing.actions.steps.StepOutcome;
import io.kserf.healing.actions.steps.StepRequest;
import io.kserf.healing.evidence.Timings;
import io.kserf.healing.permission.Action;
import io.kserf.healing.permission.Permissions;
import io.kserf.operator.common.leadership.Leadership;
import io.kserf.operator.common.resources.ClusterNode;
import io.kserf.operator.common.util.Instants;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes one pass over a SerfFence.
 *
 * <ul>
 *   <li>A request to turn the machine off is recorded in the status before it is sent, and is sent
 *       only while {@link Permissions} allows it, see {@link TurnOff}. From then on, the fence
 *       needs neither its healing nor its policy: it finds out what has happened, and finishes.
 *   <li>Nothing is released without a proof that the machine is off. A device is asked again before
 *       each release, and a renewal of the node's Lease voids any proof. An old proof that cannot
 *       be read again counts only while the node is diagnosed as down. {@link ShutdownTaint} has
 *       the rules for the cloud controller's proof.
 *   <li>A machine is turned on if, and only if, a request of this fence may have turned it off.
 *   <li>No phase has a time limit, except that a refused release does not keep a machine off.
 *       {@link Fences#problemOf} raises the alerts.
 * </ul>
 */
public final class FenceController {
  private static final Duration KEPT_FOR = Duration.ofDays(7);

  private static final Duration VOLUME_POLL = Duration.ofSeconds(2);

  private final FenceClient client;
  private final InstantSource clock;
  private final FencePass pass;
  private final FenceMethods methods;
  private final MethodRequests requests;

  private FenceController(
      SerfFence fence, Observation seen, FenceClient client, Environment environment) {
    this.client = client;
    clock = environment.clock();
    pass = new FencePass(fence, seen, client, environment);
    methods = pass.methods;
    requests = new MethodRequests(pass, () -> false);
  }

  /**
   * Makes a pass, and blocks meanwhile.
   *
   * @param hasCapacity whether the caller can afford a pass, which may wait for a silent BMC
   * @return the pause until the next pass, which is also due when the fence or its verdict changes.
   *     It is never negative, which would stop the SDK's reconciliations, and is empty if the
   *     caller has to delete the fence
   */
  public static Optional<Duration> run(
      SerfFence fence, FenceClient client, Environment environment, boolean hasCapacity) {
    if (!environment.permissions().allows(new Action.Reconcile())) {
      return Optional.of(Leadership.RECHECK_INTERVAL);
    }
    // A fence that may have touched its machine never waits for the others.
    if (!hasCapacity && !Fences.hasFinalizer(fence)) {
      return Optional.of(Duration.ofMillis(environment.random().nextLong(200, 2_000)));
    }
    if (!fence.isFinished()) {
      return Optional.of(
          new FenceController(fence, client.observe(), client, environment).proceed());
    }
    if (Fences.hasFinalizer(fence)) {
      client.setFinalizer(fence, false);
    }
    var status = fence.statusOrEmpty();
    boolean hasActed = status.turnedOff() || status.releaseTime() != null;
    if (!hasActed || status.phaseTime() == null) {
      return Optional.empty();
    }
    var left = KEPT_FOR.minus(Instants.ageOf(status.phaseTime(), environment.clock().instant()));
    return left.isPositive() ? Optional.of(left) : Optional.empty();
  }

  private Duration proceed() {
    if (pass.status.phase() == null) {
      // A backup tool restores the finalizer but not the status, so the machine may be off.
      var first = Fences.hasFinalizer(pass.fence()) ? Phase.TURNING_ON : Phase.REQUESTED;
      pass.enter(first, WaitingFor.EVIDENCE, "the fence has started");
      pass.rememberLease();
      pass.status.delayStartTime(pass.spec.restartsDelay() ? clock.instant() : null);
      if (pass.spec.fence().acceptShutdownTaint()) {
        // The absence of the taint counts only in a Node that was read after the Lease.
        return pass.saveAndRepeat();
      }
      pass.save();
    }
    if (pass.fence().isTakenOver()) {
      pass.cancelJobs();
      return awaitNode("a user has taken the fence over");
    }
    return switch (Objects.requireNonNull(pass.status.phase())) {
      case REQUESTED, TURNING_OFF ->
          pass.seen.node().isPresent() ? new TurnOff(pass).seekProof() : stopRelease();
      case OFF -> checkProof();
      case RELEASED ->
          awaitNode(
              "the machine was released; the operator has not turned it off, and does not turn it on");
      case TURNING_ON -> turnOn();
      case ON -> awaitBoot();
      case DONE -> pass.saveAndRepeat();
    };
  }

  private Duration checkProof() {
    if (pass.seen.node().isEmpty() || pass.fence().isMarkedForDeletion() || pass.hasRenewed()) {
      return stopRelease();
    }
    if (pass.spec.fence().acceptShutdownTaint()
        && pass.status.provenBy() == null
        && !pass.isConfirmed()) {
      return releaseByShutdownTaint();
    }
    if (!(pass.status.provenBy() instanceof Integer method) || pass.isConfirmed()) {
      return releaseByProofOf(pass.status.phaseTime());
    }
    if (!methods.isDevice(method)) {
      return releaseByProofOf(methods.state(method).requestTime());
    }
    requests.readAll(List.of(method));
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
  }

  /** If the cloud controller does not repeat its proof, a device can replace it. */
  private Duration releaseByShutdownTaint() {
    var problem = new ShutdownTaint(pass).check(pass.hasRenewed(), pass.isNodeDown());
    if (problem.isEmpty()) {
      return release();
    }
    var devices = methods.all().filter(methods::isDevice).toList();
    requests.readAll(devices);
    for (int device : devices) {
      if (methods.reports(device, PowerState.ON)) {
        return stopRelease();
      }
      if (methods.reports(device, PowerState.OFF)) {
        pass.status.provenBy(device);
        return pass.cancelJobsAndRepeat();
      }
    }
    return pass.waitFor(WaitingFor.PROOF, problem.get() + pass.howToConfirm());
  }

  private Duration releaseByProofOf(@Nullable Instant proofTime) {
    boolean isFresh = !Instants.isOlder(proofTime, Timings.PROOF_LIFETIME, clock.instant());
    return isFresh || pass.isNodeDown()
        ? release()
        : pass.waitFor(
            WaitingFor.PROOF,
            "the proof that the machine is off is old, so the release waits until the policy diagnoses the node as down");
  }

  /**
   * The Leases come first, because the hook's Job and the release of the pods need a leading
   * controller-manager and scheduler. The hook precedes the pods, whose names may be reused.
   */
  private Duration release() {
    if (pass.isNodeUp()) {
      return pass.waitFor(
          WaitingFor.PROOF,
          "the node seems to be alive, so the machine that is off may be another one");
    }
    var provenAt = clock.instant();
    BooleanSupplier mayAct =
        () -> Timings.isRecent(provenAt, clock.instant()) && pass.mayAct() && !pass.isNodeUp();
    if (!NodeMarks.of(pass.node()).isReleasedBy(pass.fence())) {
      var leases = client.releaseLeases(Objects.requireNonNull(pass.status.failureTime()), mayAct);
      if (!(leases instanceof StepOutcome.Completed)) {
        return pass.waitFor(WaitingFor.RELEASE, leases.detail());
      }
      if (pass.spec.fence().beforeRelease() instanceof Fence.Hook hook
          && pass.status.hookEndTime() == null) {
        return runHook(hook, mayAct);
      }
    }
    var taintFailure = taint(mayAct);
    if (taintFailure.isPresent()) {
      return retryOrTurnOn(taintFailure.get());
    }
    var pods = client.releasePods(Objects.requireNonNull(pass.status.phaseTime()), mayAct);
    if (pods instanceof StepOutcome.Retry) {
      return retryOrTurnOn(pods.detail());
    }
    pass.status.refusalTime(null);
    if (!(pods instanceof StepOutcome.Completed)) {
      return pass.waitFor(WaitingFor.RELEASE, pods.detail());
    }
    return enterReleased();
  }

  /**
   * The release may need an admission webhook that runs on this machine, so the machine is turned
   * on at the timeout. That is safe, because a kubelet starts no pod that is marked for deletion,
   * and the other pods have not been replaced.
   */
  private Duration retryOrTurnOn(String refusal) {
    if (pass.status.refusalTime() == null) {
      pass.status.refusalTime(clock.instant());
    }
    if (!pass.hasTimedOut(pass.status.refusalTime()) || !mayTurnOn()) {
      return pass.waitFor(WaitingFor.RELEASE, refusal);
    }
    pass.logWhenSaved("the release has timed out: " + refusal);
    pass.status.releaseFailure(refusal);
    return enterTurningOn();
  }

  /** Ends the pass even if the hook has finished, so that the proof is checked again. */
  private Duration runHook(Fence.Hook hook, BooleanSupplier mayAct) {
    if (pass.status.hookStartTime() == null) {
      pass.status.hookStartTime(clock.instant());
      pass.save();
    }
    var outcome = client.runHook(hook, pass.request("hook", pass.status.hookStartTime(), mayAct));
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
    pass.logWhenSaved("the hook beforeRelease has " + pass.status.hookMessage());
    return pass.cancelJobsAndRepeat();
  }

  /**
   * The Node was read before the power state, and a kubelet that starts changes its Node. So the
   * write fails if the machine has booted since the proof. The taint precedes the deletion of the
   * pods, whose successors might otherwise be scheduled to the same node.
   *
   * @return why the node does not have the taint yet
   */
  private Optional<String> taint(BooleanSupplier mayAct) {
    var marks = NodeMarks.of(pass.node()).withRelease(pass.fence());
    if (marks.equals(NodeMarks.of(pass.node()))) {
      return Optional.empty();
    }
    if (!mayAct.getAsBoolean()) {
      return Optional.of(StepRequest.OUTDATED.detail());
    }
    return client.writeMarks(pass.node(), marks).map(why -> "the node cannot be tainted: " + why);
  }

  private Duration enterReleased() {
    pass.logWhenSaved(
        "the node has the taint out-of-service, and its pods and volumes are released");
    pass.status.releaseTime(clock.instant());
    if (methods.haveTurnedOff()) {
      return enterTurningOn();
    }
    pass.enter(Phase.RELEASED, WaitingFor.NODE, "the machine was released");
    return pass.cancelJobsAndRepeat();
  }

  private Duration stopRelease() {
    return methods.haveTurnedOff()
        ? enterTurningOn()
        : pass.finish(
            "nothing more is released, because the machine is on again, or the Node or the fence was deleted");
  }

  private Duration enterTurningOn() {
    pass.enter(Phase.TURNING_ON, WaitingFor.POWER, "the machine is being turned on");
    methods.forgetRequests();
    methods.forget(PowerState.ON);
    pass.rememberLease();
    return pass.cancelJobsAndRepeat();
  }

  private List<Integer> devicesThatTurnedOff() {
    return methods.all().filter(i -> methods.isDevice(i) && methods.state(i).turnedOff()).toList();
  }

  /** A user who has confirmed the state may be working on the machine. */
  private boolean mayTurnOn() {
    return !devicesThatTurnedOff().isEmpty()
        && !pass.fence().getMetadata().getAnnotations().containsKey(SerfFence.OFF_ANNOTATION)
        && pass.allows(new Action.UndoOnNode(pass.node()));
  }

  private Duration turnOn() {
    var devices = devicesThatTurnedOff();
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
    requests.readAll(devices);
    var off = methods.next(i -> devices.contains(i) && methods.reports(i, PowerState.OFF));
    boolean areAllOn =
        !devices.isEmpty() && devices.stream().allMatch(i -> methods.reports(i, PowerState.ON));
    if (areAllOn || (off.isEmpty() && pass.hasRenewed())) {
      pass.enter(Phase.ON, WaitingFor.NODE, "the machine is on again");
      return pass.cancelJobsAndRepeat();
    }
    if (!mayTurnOn()) {
      return askToTurnOn(
          devices.isEmpty()
              ? "no redfish or agent method is known to have turned it off"
              : "a user has annotated the fence or paused the node");
    }

    if (off.isEmpty() || !requests.isRequestDue()) {
      return pass.waitFor(
          WaitingFor.POWER, "the machine is not reported as on yet" + methods.problems());
    }
    requests.request(off.get(), PowerAction.TURN_ON);
    return pass.saveAndRepeat();
  }

  /** Without its Node, the fence cannot see that the machine is on again. */
  private Duration askToTurnOn(String why) {
    var advice =
        pass.seen.node().isPresent()
            ? "Turn it on, or"
            : "Turn it on if you still need it, and then";
    return pass.waitFor(
        WaitingFor.USER,
        "the operator does not turn the machine on, because %s. %s run: %s"
            .formatted(why, advice, pass.command(SerfFence.TAKEN_OVER_ANNOTATION, "true")));
  }

  /**
   * If the release has failed and the node stays away, the healing tries again with a new fence.
   */
  private Duration awaitBoot() {
    if (pass.status.releaseFailure() == null) {
      return awaitNode("the machine is on again");
    }
    var state =
        "the machine is on again, because its release has timed out: "
            + pass.status.releaseFailure();
    boolean staysAway = !pass.hasRenewed() && pass.timeInPhase().compareTo(Timings.BOOT_TIME) > 0;
    return staysAway ? pass.finish(state) : awaitNode(state);
  }

  /**
   * The taint stays until the node has unmounted its volumes, because without the taint Kubernetes
   * does not detach them. Pods that tolerate the taint keep their volumes, so this wait has a
   * limit.
   */
  private Duration awaitNode(String state) {
    boolean isHeld =
        pass.status.releaseTime() != null
            || pass.status.releaseFailure() != null
            || pass.fence().isTakenOver();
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
    if (pass.status.releaseFailure() instanceof String failure) {
      return pass.finish(
          "the node is back, but was not released, so check it for failed pods: " + failure);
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
