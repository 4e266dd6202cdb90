package io.kserf.healing.actions.fence;

import io.kserf.api.v1alpha1.healing.SerfFence;
import io.kserf.api.v1alpha1.healing.SerfFenceStatus.Phase;
import io.kserf.api.v1alpha1.healing.SerfFenceStatus.PowerAction;
import io.kserf.api.v1alpha1.healing.SerfFenceStatus.PowerState;
import io.kserf.api.v1alpha1.healing.SerfFenceStatus.WaitingFor;
import io.kserf.healing.evidence.Timings;
import io.kserf.healing.permission.Action;
import io.kserf.healing.permission.FenceState;
import io.kserf.healing.permission.HoldReason;
import io.kserf.healing.permission.Permission.Held;
import io.kserf.healing.permission.Permissions;
import io.kserf.healing.permission.Quorum;
import io.kserf.healing.permission.Verdict.Diagnosed;
import io.kserf.operator.common.resources.ClusterNode;
import io.kserf.operator.common.util.Durations;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The phases Requested and TurningOff, which end with a proof that the machine is off, or when the
 * fence is no longer needed. An instance is for one pass.
 */
final class TurnOff {
  /** The longest pause while the delay is running, or only the shutdown taint can help. */
  private static final Duration POLL = Duration.ofSeconds(2);

  private final FencePass pass;
  private final FenceClient client;
  private final Permissions permissions;
  private final InstantSource clock;
  private final FenceMethods methods;
  private final MethodRequests requests;
  private final Instant startedAt;
  private final boolean hasRenewed;
  private Quorum quorum = Quorum.UNKNOWN;
  private List<SerfFence> fences;

  /** Why the shutdown taint is no proof, as the end of a sentence. */
  private String taintProblem = "";

  TurnOff(FencePass pass) {
    this.pass = pass;
    client = pass.client;
    permissions = pass.environment.permissions();
    clock = pass.environment.clock();
    methods = pass.methods;
    requests = new MethodRequests(pass, this::mayTurnOff);
    startedAt = clock.instant();
    hasRenewed = pass.hasRenewed();
    fences = client.watchedFences();
  }

  Duration seekProof() {
    pass.rememberLease();
    if (hasRenewed) {
      methods.forget(PowerState.OFF);
      pass.status.delayStartTime(clock.instant()).untaintedTime(null);
    }
    if (isWithdrawn() && !methods.haveTurnedOff()) {
      return pass.finish("the fence is no longer needed, and has not touched the machine");
    }
    checkQuorum();
    if (hasRenewed) {
      // The success of a Job that has overlapped with a sign of life would prove nothing.
      pass.cancelJobs();
    }
    requests.readAll(methods.all().toList());

    var provenBy = methods.all().filter(i -> methods.reports(i, PowerState.OFF)).findFirst();
    if (provenBy.isPresent() && (methods.haveTurnedOff() || mayRelease())) {
      return enterOff(provenBy.get());
    }
    if (pass.isConfirmed() && pass.isNodeDown()) {
      return enterOff(null, "a user has confirmed that the machine is off");
    }
    if (pass.spec.fence().acceptShutdownTaint()) {
      boolean mayRelease = methods.haveTurnedOff() ? pass.isNodeDown() : mayRelease();
      var problem = new ShutdownTaint(pass).check(hasRenewed, mayRelease);
      if (problem.isEmpty() && mayRelease) {
        return enterOff(null, "the cloud controller reports that the machine is shut down");
      }
      taintProblem = problem.map("; "::concat).orElse("");
      if (pass.spec.fence().methods().isEmpty() && mayRelease) {
        return pass.waitFor(WaitingFor.PROOF, problem.orElseThrow() + pass.howToConfirm(), POLL);
      }
    }
    if (isWithdrawn()) {
      return awaitLateRequest();
    }
    pass.status.returnTime(null);
    boolean isBlocked = isBlocked();
    if (pass.status.blocked() && !isBlocked) {
      // A node is most likely to return when a block ends.
      pass.status.delayStartTime(clock.instant());
    }
    pass.status.blocked(isBlocked);
    if (permissions.permit(new Action.TurnMachineOff(state())) instanceof Held held) {
      return hold(waitingFor(held.reason()), held.message());
    }
    return turnOff();
  }

  private void checkQuorum() {
    if (!ClusterNode.isControlPlane(pass.node()) || !pass.spec.fence().allowControlPlane()) {
      pass.status.quorumLossTime(null);
      return;
    }
    quorum = client.checkQuorum();
    var lossTime = Objects.requireNonNullElse(pass.status.quorumLossTime(), clock.instant());
    pass.status.quorumLossTime(quorum.isKept() ? null : lossTime);
  }

  private boolean mayRelease() {
    var verdict = client.verdict();
    return verdict.isPresent() && permissions.allows(new Action.ReleaseMachine(verdict.get()));
  }

  private boolean isBlocked() {
    return !permissions.allows(new Action.CountFenceDelay(state()));
  }

  /**
   * A BMC may execute a request until the timeout has passed. After that, the devices or two
   * renewals of the Lease must show that the machine is on, because the first renewal may be older
   * than the timeout.
   */
  private Duration awaitLateRequest() {
    boolean isOver = methods.haveRestedFor(Durations.parse(pass.spec.timeout()));
    boolean isOn =
        (hasRenewed && pass.status.returnTime() != null)
            || methods
                .all()
                .filter(i -> methods.state(i).turnedOff())
                .allMatch(i -> methods.reports(i, PowerState.ON));
    if (isOver && hasRenewed) {
      pass.status.returnTime(clock.instant());
    }
    return isOver && isOn
        ? pass.finish("the fence is no longer needed, and its requests have had no lasting effect")
        : pass.waitFor(
            WaitingFor.PROOF,
            "the fence is no longer needed, but its last request may still take effect"
                + methods.problems()
                + ". To end it, run: "
                + pass.command(SerfFence.TAKEN_OVER_ANNOTATION, "true"));
  }

  private static WaitingFor waitingFor(HoldReason reason) {
    return switch (reason) {
      case NOT_DOWN, LEASE_NOT_OVERDUE, OUTDATED_EVIDENCE, QUORUM -> WaitingFor.EVIDENCE;
      case DELAY -> WaitingFor.DELAY;
      case MAY_BE_BACK -> WaitingFor.PROOF;
      case NEEDS_USER -> WaitingFor.USER;
      default -> WaitingFor.LIMIT;
    };
  }

  private Duration hold(WaitingFor what, String message) {
    if (pass.status.phase() == Phase.REQUESTED) {
      pass.setFinalizer(false);
    }
    return switch (what) {
      case DELAY, EVIDENCE -> pass.waitFor(what, message + taintProblem, untilDelayEnds());
      default -> pass.waitFor(what, message + taintProblem + pass.howToConfirm());
    };
  }

  private Duration untilDelayEnds() {
    var after = Durations.parse(pass.spec.after());
    var start = client.verdict().flatMap(Diagnosed::waitingSince);
    long left =
        start.map(it -> Duration.between(clock.instant(), it.plus(after))).orElse(POLL).toMillis();
    return Duration.ofMillis(Math.clamp(Math.abs(left), POLL.toMillis() / 10, POLL.toMillis()));
  }

  private Duration turnOff() {
    if (pass.spec.fence().methods().isEmpty()) {
      return hold(WaitingFor.USER, "the fence has no method");
    }
    var next = methods.next(methods::mayTurnOff);
    if (next.isEmpty() || !requests.isRequestDue()) {
      return hold(
          WaitingFor.PROOF, "no method has proven that the machine is off" + methods.problems());
    }
    int method = next.get();
    if (pass.status.phase() == Phase.REQUESTED) {
      if (!claimPlace()) {
        return yieldToOthers();
      }
      pass.enter(
          Phase.TURNING_OFF,
          WaitingFor.PROOF,
          "method %d is turning the machine off".formatted(method + 1));
    }
    pass.setFinalizer(true);
    requests.request(method, PowerAction.TURN_OFF);
    // Only a device can prove the state later. The success of a Job or webhook counts in this pass.
    if (methods.reports(method, PowerState.OFF) && !methods.isDevice(method)) {
      return enterOff(method);
    }
    return pass.saveAndRepeat();
  }

  /** The finalizer is the claim. The watch may be late, so the other claims are listed after it. */
  private boolean claimPlace() {
    if (!permissions.allows(new Action.ClaimFence(state()))) {
      return false;
    }
    pass.setFinalizer(true);
    fences = client.listFences();
    return permissions.allows(new Action.TurnMachineOff(state()))
        && permissions.allows(new Action.ClaimFence(state()));
  }

  /** If two fences yield to each other, the random pause lets one go first. */
  private Duration yieldToOthers() {
    pass.status.blocked(isBlocked());
    var pause = Duration.ofMillis(pass.environment.random().nextLong(200, 2_000));
    pass.setFinalizer(false);
    return pass.waitFor(WaitingFor.LIMIT, "another fence is starting", pause);
  }

  private FenceState state() {
    return new FenceState(
        pass.fence(),
        client.verdict(),
        pass.node(),
        hasRenewed,
        methods.hasDeviceReturned(),
        quorum,
        pass.status.quorumLossTime(),
        pass.status.delayStartTime(),
        fences);
  }

  private boolean isWithdrawn() {
    return pass.fence().isMarkedForDeletion() || !pass.seen.isRequested() || pass.isNodeUp();
  }

  private Duration enterOff(int method) {
    return enterOff(method, methods.titleOf(method) + " reports that the machine is off");
  }

  private Duration enterOff(@Nullable Integer provenBy, String proof) {
    var awaySince = client.verdict().flatMap(it -> it.node().awaySince());
    pass.enter(Phase.OFF, WaitingFor.RELEASE, "the machine is off, and is being released");
    pass.status
        .provenBy(provenBy)
        .blocked(false)
        .returnTime(null)
        .bootID(ClusterNode.bootId(pass.node()));
    pass.status.failureTime(awaySince.orElse(pass.spec.startTime()));
    pass.setFinalizer(true);
    pass.logWhenSaved(proof);
    return pass.cancelJobsAndRepeat();
  }

  private boolean mayTurnOff() {
    return pass.mayAct()
        && Fences.hasFinalizer(pass.fence())
        && clock.instant().isBefore(startedAt.plus(Timings.OBSERVATION_LIFETIME))
        && !isWithdrawn()
        && permissions.allows(new Action.TurnMachineOff(state()));
  }
}
