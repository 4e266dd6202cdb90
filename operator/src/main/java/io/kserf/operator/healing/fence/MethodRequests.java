package io.kserf.operator.healing.fence;

import io.kserf.api.v1alpha1.healing.Fence;
import io.kserf.api.v1alpha1.healing.SerfFenceStatus.PowerAction;
import io.kserf.api.v1alpha1.healing.SerfFenceStatus.PowerState;
import io.kserf.operator.healing.fence.FenceEffect.Power;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/** Sends the requests of one pass to the methods of a fence, and records their results. */
final class MethodRequests {
  /** The shortest time between two requests to change the power state. */
  private static final Duration REQUEST_INTERVAL = Duration.ofSeconds(5);

  private final FencePass pass;
  private final FenceMethods methods;
  private final BooleanSupplier isGateOpen;

  /**
   * @param isGateOpen is asked immediately before each request to turn the machine off
   */
  MethodRequests(FencePass pass, BooleanSupplier isGateOpen) {
    this.pass = pass;
    this.isGateOpen = isGateOpen;
    methods = pass.methods;
  }

  /** Checks on the attempts in progress, and reads the devices, until one reports Off. */
  FenceEffect readAll(List<Integer> indexes, Supplier<FenceEffect> then) {
    if (indexes.isEmpty()) {
      return then.get();
    }
    int index = indexes.getFirst();
    Supplier<FenceEffect> next =
        () ->
            methods.reports(index, PowerState.OFF)
                ? then.get()
                : readAll(indexes.subList(1, indexes.size()), then);
    if (methods.state(index).running() instanceof PowerAction action) {
      return send(
          index,
          action,
          result -> {
            // The Job of a fence agent reports whether it has acted. A Job that is missing may have
            // acted.
            boolean hasEnded =
                result.kind() == PowerResult.Kind.OFF || result.kind() == PowerResult.Kind.FAILED;
            if (action == PowerAction.TURN_OFF && hasEnded && !result.isSent()) {
              methods.withdrawRequest(index);
            }
            return next.get();
          });
    }
    if (!methods.isReadDue(index, pass.timeInPhase())) {
      return next.get();
    }
    return methods.method(index) instanceof Fence.FenceAgent
        ? request(index, PowerAction.READ, next)
        : send(index, PowerAction.READ, _ -> next.get());
  }

  boolean isRequestDue() {
    var interval =
        Math.clamp(pass.timeInPhase().toMillis() / 4, REQUEST_INTERVAL.toMillis(), 60_000);
    return methods.states().stream()
            .allMatch(it -> it.running() == null || it.running() == PowerAction.READ)
        && methods.haveRestedFor(Duration.ofMillis(interval));
  }

  /** Records an attempt in the status, and then starts it. */
  FenceEffect request(int index, PowerAction action, Supplier<FenceEffect> then) {

    methods.start(index, action);
    return pass.save(
        () ->
            send(
                index,
                action,
                result -> {
                  if (action == PowerAction.TURN_OFF && !result.isSent()) {
                    methods.withdrawRequest(index);
                  }
                  return then.get();
                }));
  }

  private FenceEffect send(int index, PowerAction action, Function<PowerResult, FenceEffect> then) {
    BooleanSupplier mayAct =
        action == PowerAction.TURN_OFF
            ? () -> isGateOpen.getAsBoolean() && !methods.hasTimedOut(index)
            : pass::mayAct;
    var verified =
        pass.inputs.evidence().get().map(FenceEvidence::verifiedSecrets).orElse(List.of());
    return new Power(
        methods.method(index),
        action,
        pass.node(),
        pass.request(index + " " + action, methods.state(index).attemptTime(), mayAct),
        result -> {
          // A Job that is collected late says nothing about the present.
          if (!(methods.method(index) instanceof Fence.Redfish) && methods.hasTimedOut(index)) {
            var failure =
                PowerResult.of(
                    PowerResult.Kind.FAILED, "no result within the step's timeout", true);
            return pass.cancelJobs(
                () -> {
                  methods.record(index, failure, verified);
                  return then.apply(failure);
                });
          }
          methods.record(index, result, verified);
          // A Job acts by itself, so it is stopped as soon as the gate closes.
          return result.kind() == PowerResult.Kind.RUNNING
                  && action == PowerAction.TURN_OFF
                  && !isGateOpen.getAsBoolean()
              ? pass.cancelJobs(() -> then.apply(result))
              : then.apply(result);
        });
  }
}
