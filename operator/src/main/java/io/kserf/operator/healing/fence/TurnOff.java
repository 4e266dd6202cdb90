package io.kserf.operator.healing.fence;

import io.kserf.api.v1alpha1.healing.SerfFence;
import io.kserf.api.v1alpha1.healing.SerfFenceStatus.Phase;
import io.kserf.api.v1alpha1.healing.SerfFenceStatus.PowerAction;
import io.kserf.api.v1alpha1.healing.SerfFenceStatus.PowerState;
import io.kserf.api.v1alpha1.healing.SerfFenceStatus.WaitingFor;
import io.kserf.operator.healing.fence.FenceEffect.CheckQuorum;
import io.kserf.operator.healing.fence.FenceEffect.ListFences;
import io.kserf.operator.healing.fence.FenceEffect.Quorum;
import io.kserf.operator.healing.fence.FenceGate.Obstacle;
import io.kserf.operator.kubernetes.conditions.Durations;
import io.kserf.operator.kubernetes.watches.ClusterNode;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The phases Requested and TurningOff, which end with a proof that the machine is off, or when the
 * fence is no longer needed. An instance is for one pass.
 */
final class TurnOff {
  /** The longest pause while the delay is running. */
  private static final Duration POLL = Duration.ofSeconds(2);

  /** A slow device may take this long to answer after the Node and the quorum were read. */
  private static final Duration OBSERVATION_LIFETIME = Duration.ofSeconds(30);

  private final FencePass pass;
  private final FenceController.Inputs inputs;
  private final InstantSource clock;
  private final FenceMethods methods;
  private final MethodRequests requests;
  private final Instant startedAt;
  private final boolean hasRenewed;
  private Quorum quorum = Quorum.UNKNOWN;
  private List<SerfFence> fences;

  TurnOff(FencePass pass) {
    this.pass = pass;
    inputs = pass.inputs;
    clock = inputs.clock();
    methods = pass.methods;
    requests = new MethodRequests(pass, this::mayTurnOff);
    startedAt = clock.instant();
    hasRenewed = pass.hasRenewed();
    fences = inputs.watchedFences().get();
  }

  FenceEffect seekProof() {
    pass.rememberLease();
    if (hasRenewed) {
      methods.forget(PowerState.OFF);
      pass.status.delayStartTime(clock.instant());
    }
    Supplier<FenceEffect> read = () -> requests.readAll(methods.all().toList(), this::afterReading);
    if (isWithdrawn() && !methods.haveTurnedOff()) {
      return pass.finish("the fence is no longer needed, and has not touched the machine");
    }
    // The success of a Job that has overlapped with a sign of life would prove nothing.
    Supplier<FenceEffect> next = hasRenewed ? () -> pass.cancelJobs(read) : read;
    if (!FenceGate.isControlPlane(pass.node()) || !pass.spec.fence().allowControlPlane()) {
      pass.status.quorumLossTime(null);
      return next.get();
    }
    return new CheckQuorum(
        result -> {
          quorum = result;
          var lossTime = Objects.requireNonNullElse(pass.status.quorumLossTime(), clock.instant());
          pass.status.quorumLossTime(result.isKept() ? null : lossTime);
          return next.get();
        });
  }

  private FenceEffect afterReading() {
    var now = clock.instant();
    var evidence = inputs.evidence().get();
    var provenBy = methods.all().filter(i -> methods.reports(i, PowerState.OFF)).findFirst();
    var down = evidence.filter(it -> it.isDown(now));
    if (provenBy.isPresent()
        && (methods.haveTurnedOff() || down.filter(FenceEvidence::allowsRelease).isPresent())) {
      return enterOff(provenBy.get());
    }
    if (pass.isConfirmed() && down.isPresent()) {
      return enterOff(null);
    }
    if (isWithdrawn()) {
      return awaitLateRequest();
    }
    pass.status.returnTime(null);
    boolean isBlocked = gate().flatMap(FenceGate::block).isPresent();
    if (pass.status.blocked() && !isBlocked) {
      pass.status.delayStartTime(now); // A node is most likely to return when a block ends.
    }
    pass.status.blocked(isBlocked);
    return obstacle().map(this::hold).orElseGet(this::turnOff);
  }

  /**
   * A BMC may execute a request until the timeout has passed. After that, the devices or two
   * renewals of the Lease must show that the machine is on, because the first renewal may be older
   * than the timeout.
   */
  private FenceEffect awaitLateRequest() {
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

  private FenceEffect hold(Obstacle obstacle) {
    var what = obstacle.waitingFor();
    Supplier<FenceEffect> wait =
        () ->
            switch (what) {
              case DELAY, EVIDENCE -> pass.waitFor(what, obstacle.message(), untilDelayEnds());
              default -> pass.waitFor(what, obstacle.message() + pass.howToConfirm());
            };
    return pass.status.phase() == Phase.REQUESTED ? pass.setFinalizer(false, wait) : wait.get();
  }

  private Duration untilDelayEnds() {
    var after = Durations.parse(pass.spec.after());
    var start = inputs.evidence().get().flatMap(FenceEvidence::waitingSince);
    long left =
        start.map(it -> Duration.between(clock.instant(), it.plus(after))).orElse(POLL).toMillis();
    return Duration.ofMillis(Math.clamp(Math.abs(left), POLL.toMillis() / 10, POLL.toMillis()));
  }

  private FenceEffect turnOff() {
    if (pass.spec.fence().methods().isEmpty()) {
      return hold(new Obstacle(WaitingFor.USER, "the fence has no method"));
    }
    var next = methods.next(methods::mayTurnOff).filter(_ -> requests.isRequestDue());
    if (next.isEmpty()) {
      return hold(
          new Obstacle(
              WaitingFor.PROOF,
              "no method has proven that the machine is off" + methods.problems()));
    }
    if (pass.status.phase() == Phase.TURNING_OFF) {
      return requestOff(next.get());
    }
    return gate().filter(FenceGate::isContended).isPresent()
        ? yieldToOthers()
        : pass.setFinalizer(true, () -> new ListFences(all -> takeTurn(all, next.get())));
  }

  private FenceEffect takeTurn(List<SerfFence> all, int method) {
    fences = all;
    return obstacle().isPresent() || gate().filter(FenceGate::isContended).isPresent()
        ? yieldToOthers()
        : requestOff(method);
  }

  /** If two fences yield to each other, the random pause lets one go first. */
  private FenceEffect yieldToOthers() {
    pass.status.blocked(gate().flatMap(FenceGate::block).isPresent());
    var pause = Duration.ofMillis(inputs.random().nextLong(200, 2_000));
    return pass.setFinalizer(
        false, () -> pass.waitFor(WaitingFor.LIMIT, "another fence is starting", pause));
  }

  private FenceEffect requestOff(int method) {
    if (pass.status.phase() == Phase.REQUESTED) {
      pass.enter(
          Phase.TURNING_OFF,
          WaitingFor.PROOF,
          "method %d is turning the machine off".formatted(method + 1));
    }
    // Only a device can prove the state later. The success of a Job or webhook counts in this pass.
    return pass.setFinalizer(
        true,
        () ->
            requests.request(
                method,
                PowerAction.TURN_OFF,
                () ->
                    methods.reports(method, PowerState.OFF) && !methods.isDevice(method)
                        ? enterOff(method)
                        : pass.saveAndRepeat()));
  }

  private Optional<FenceGate> gate() {
    return inputs
        .evidence()
        .get()
        .map(
            it ->
                new FenceGate(
                    pass.fence(),
                    it,
                    pass.node(),
                    quorum,
                    Optional.ofNullable(pass.status.quorumLossTime()),
                    fences,
                    inputs.leadership(),
                    clock.instant()));
  }

  private Optional<Obstacle> obstacle() {
    if (hasRenewed) {
      return Optional.of(new Obstacle(WaitingFor.EVIDENCE, "the node has just renewed its Lease"));
    }
    if (methods.hasDeviceReturned()) {
      return Optional.of(
          new Obstacle(
              WaitingFor.PROOF,
              "a device that was silent or off reports the machine as on, so the delay has started again"));
    }
    return gate()
        .map(gate -> gate.check(Optional.ofNullable(pass.status.delayStartTime())))
        .orElse(
            Optional.of(
                new Obstacle(
                    WaitingFor.EVIDENCE,
                    "the policy has no recent diagnosis: see its conditions")));
  }

  private boolean isWithdrawn() {
    return pass.fence().isMarkedForDeletion() || !pass.seen.isRequested() || pass.isNodeUp();
  }

  private FenceEffect enterOff(@Nullable Integer provenBy) {
    var awaySince = inputs.evidence().get().flatMap(it -> it.node().awaySince());
    pass.enter(Phase.OFF, WaitingFor.RELEASE, "the machine is off, and is being released");
    pass.status
        .provenBy(provenBy)
        .blocked(false)
        .returnTime(null)
        .bootID(ClusterNode.bootId(pass.node()));
    pass.status.failureTime(awaySince.orElse(pass.spec.startTime()));
    return pass.setFinalizer(true, () -> pass.cancelJobs(pass::saveAndRepeat));
  }

  private boolean mayTurnOff() {
    return pass.mayAct()
        && Fences.hasFinalizer(pass.fence())
        && clock.instant().isBefore(startedAt.plus(OBSERVATION_LIFETIME))
        && !isWithdrawn()
        && obstacle().isEmpty();
  }
}
