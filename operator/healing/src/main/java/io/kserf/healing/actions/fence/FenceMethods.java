package io.kserf.healing.actions.fence;

import io.kserf.api.v1alpha1.healing.Fence;
import io.kserf.api.v1alpha1.healing.HealingJob;
import io.kserf.api.v1alpha1.healing.HealingWebhook;
import io.kserf.api.v1alpha1.healing.SerfFence;
import io.kserf.api.v1alpha1.healing.SerfFenceSpec;
import io.kserf.api.v1alpha1.healing.SerfFenceStatus.MethodStatus;
import io.kserf.api.v1alpha1.healing.SerfFenceStatus.PowerAction;
import io.kserf.api.v1alpha1.healing.SerfFenceStatus.PowerState;
import io.kserf.api.v1alpha1.healing.SerfFenceStatusMethodStatusBuilder;
import io.kserf.healing.evidence.Timings;
import io.kserf.operator.common.util.Durations;
import io.kserf.operator.common.util.Instants;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The methods of one fence with their states: what each has reported, and when it may be used
 * again. It does no I/O. An instance is for one pass.
 */
final class FenceMethods {
  /**
   * The pauses after failures that may be caused by a wrong password. BMCs reject a correct
   * password now and then, but lock an account after a few wrong ones. The last pause is repeated.
   */
  private static final List<Duration> BACKOFF =
      List.of(Duration.ofSeconds(2), Duration.ofMinutes(1), Duration.ofMinutes(10));

  private static final String UNVERIFIED =
      "it reports the machine as off, but its Secret has never reported this node as on, and may name another machine";

  private final SerfFenceSpec spec;
  private final List<MethodStatus> states;
  private final List<String> secretVersions;
  private final InstantSource clock;

  FenceMethods(SerfFence fence, List<String> secretVersions, InstantSource clock) {
    this.secretVersions = secretVersions;
    this.clock = clock;
    spec = fence.getSpec();
    states = new ArrayList<>(fence.statusOrEmpty().methods());
    while (states.size() < spec.fence().methods().size()) {
      states.add(SerfFenceStatusMethodStatusBuilder.builder().build());
    }
    // A request to a BMC ends with its pass, even if the operator has crashed before recording
    // that.
    all()
        .filter(i -> method(i) instanceof Fence.Redfish)
        .forEach(i -> states.set(i, edit(i).running(null).build()));
  }

  List<MethodStatus> states() {
    return List.copyOf(states);
  }

  MethodStatus state(int index) {
    return states.get(index);
  }

  Fence.Method method(int index) {
    return spec.fence().methods().get(index).method();
  }

  /** Names a method in the log. */
  String titleOf(int index) {
    var kind =
        switch (method(index)) {
          case Fence.Redfish _ -> "redfish";
          case Fence.FenceAgent agent -> agent.name();
          case HealingJob _ -> "job";
          case HealingWebhook _ -> "webhook";
        };
    return "method %d (%s)".formatted(index + 1, kind);
  }

  Stream<Integer> all() {
    return IntStream.range(0, states.size()).boxed();
  }

  boolean isDevice(int index) {
    return method(index) instanceof Fence.Device;
  }

  boolean haveTurnedOff() {
    return states.stream().anyMatch(MethodStatus::turnedOff);
  }

  boolean areRunning() {
    return states.stream().anyMatch(state -> state.running() != null);
  }

  boolean isWebhookRunning() {
    return all().anyMatch(i -> method(i) instanceof HealingWebhook && state(i).running() != null);
  }

  /** Whether the method's latest attempt has ended with this state. */
  boolean reports(int index, PowerState power) {
    var state = state(index);
    return state.power() == power && state.failures() == 0 && state.running() == null;
  }

  /**
   * @param waited for how long the fence has been in its phase
   */
  boolean isReadDue(int index, Duration waited) {
    var state = state(index);
    if (method(index) instanceof Fence.FenceAgent && state.failures() == 0) {
      // Only Off is a proof, so a machine that stays on is checked less and less often.
      var interval = state.power() == PowerState.OFF ? Duration.ZERO : waited.dividedBy(4);
      return isOlder(state.attemptTime(), Timings.AGENT_ANSWER_LIFETIME)
          && isOlder(state.attemptTime(), interval);
    }
    return isDevice(index) && !isBackingOff(index);
  }

  /** A changed Secret ends the pause. */
  private boolean isBackingOff(int index) {
    var state = state(index);
    return state.failures() > 0
        && secretVersions.get(index).equals(Objects.requireNonNullElse(state.secretVersion(), ""))
        && !isOlder(
            state.attemptTime(), BACKOFF.get(Math.min(state.failures(), BACKOFF.size()) - 1));
  }

  /** Whether the method may be asked to turn the machine off. */
  boolean mayTurnOff(int index) {
    return isDevice(index) ? reports(index, PowerState.ON) : !isBackingOff(index);
  }

  /** Whether a device that was silent or off has reported On within the delay. */
  boolean hasDeviceReturned() {
    return states.stream()
        .anyMatch(state -> !isOlder(state.onTime(), Durations.parse(spec.after())));
  }

  /**
   * Returns the first method that has never been asked, or else the one that has waited longest,
   * among those that may be used.
   */
  Optional<Integer> next(Predicate<Integer> mayBeUsed) {
    var candidates = all().filter(mayBeUsed).toList();
    for (int index : candidates) {
      if (state(index).requestTime() == null) {
        return Optional.of(index);
      }
    }
    return candidates.stream()
        .min(Comparator.comparing(i -> Objects.requireNonNull(state(i).requestTime())));
  }

  /** Whether no method has been asked to change the power state within this time. */
  boolean haveRestedFor(Duration duration) {
    return states.stream().allMatch(state -> isOlder(state.requestTime(), duration));
  }

  boolean hasTimedOut(int index) {
    return isOlder(state(index).attemptTime(), Durations.parse(spec.timeout()));
  }

  /** Records an attempt that is about to start. */
  void start(int index, PowerAction action) {
    var state = edit(index).running(action).attemptTime(clock.instant());
    if (action != PowerAction.READ) {
      state
          .requestTime(clock.instant())
          .offRequests(state.offRequests() + (action == PowerAction.TURN_OFF ? 1 : 0));
    }
    states.set(index, state.build());
  }

  /** Records that the last request to turn the machine off has not reached it. */
  void withdrawRequest(int index) {
    states.set(index, edit(index).offRequests(state(index).offRequests() - 1).build());
  }

  /** Forgets every report of this state, so that the devices are read again. */
  void forget(PowerState power) {
    all()
        .filter(i -> state(i).power() == power)
        .forEach(i -> states.set(i, edit(i).power(PowerState.UNKNOWN).attemptTime(null).build()));
  }

  /** Lets the next request start without a pause. */
  void forgetRequests() {
    all().forEach(i -> states.set(i, edit(i).requestTime(null).build()));
  }

  /** Forgets the attempts in progress, whose Jobs have been deleted. */
  void cancelAll() {
    all()
        .filter(i -> state(i).running() != null)
        .forEach(
            i ->
                states.set(
                    i, edit(i).running(null).power(PowerState.UNKNOWN).attemptTime(null).build()));
  }

  /**
   * @param verifiedSecrets the Secrets that the preflight check has verified
   */
  void record(int index, PowerResult result, List<String> verifiedSecrets) {
    var now = clock.instant();
    var before = state(index);
    var state = edit(index).running(null);
    // That the next Job is running must not hide why the last one has failed.
    if (!result.message().isEmpty()
        && (result.kind() != PowerResult.Kind.RUNNING || before.failures() == 0)) {
      state.message(result.message());
    }
    if (method(index) instanceof Fence.FenceAgent) {
      state.attemptTime(now);
    }
    switch (result.kind()) {
      case RUNNING -> state.running(before.running()).attemptTime(before.attemptTime());
      case WITHHELD -> {
        if (method(index) instanceof Fence.FenceAgent) {
          state.power(PowerState.UNKNOWN).attemptTime(null);
        }
      }
      case SILENT -> state.power(PowerState.UNKNOWN);
      case REFUSED, FAILED -> {
        var version = secretVersions.get(index);
        boolean isSameSecret =
            version.equals(Objects.requireNonNullElse(before.secretVersion(), ""));
        state
            .failures(isSameSecret ? before.failures() + 1 : 1)
            .secretVersion(version)
            .attemptTime(now);
        // One refusal shows that the BMC answers, and so does not restart the delay.
        if (result.kind() == PowerResult.Kind.FAILED || before.failures() > 0) {
          state.power(PowerState.UNKNOWN);
        }
      }
      case ON -> {
        boolean isNew = before.power() == PowerState.OFF || before.power() == PowerState.UNKNOWN;
        state
            .power(PowerState.ON)
            .failures(0)
            .verifiedSecret(result.secret())
            .onTime(isNew ? now : before.onTime());
      }
      case OFF -> {
        boolean isVerified =
            !isDevice(index)
                || result.secret().equals(before.verifiedSecret())
                || verifiedSecrets.contains(result.secret());
        state.failures(0);
        if (isVerified) {
          state.power(PowerState.OFF).verifiedSecret(result.secret());
        } else {
          state.power(PowerState.UNKNOWN).message(UNVERIFIED);
        }
      }
    }
    states.set(index, state.build());
  }

  /** Returns the last problem of each method, as the end of a sentence. */
  String problems() {
    return all()
        .filter(i -> state(i).message() != null)
        .map(i -> "; method %d: %s".formatted(i + 1, state(i).message()))
        .collect(Collectors.joining());
  }

  private SerfFenceStatusMethodStatusBuilder edit(int index) {
    return SerfFenceStatusMethodStatusBuilder.builder(state(index));
  }

  private boolean isOlder(@Nullable Instant time, Duration age) {
    return Instants.isOlder(time, age, clock.instant());
  }
}
