package io.kserf.healing.actions.fence;

import io.kserf.api.v1alpha1.healing.Fence;
import io.kserf.api.v1alpha1.healing.SerfFenceStatus.PowerAction;
import io.kserf.api.v1alpha1.healing.SerfFenceStatus.PowerState;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;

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
  void readAll(List<Integer> indexes) {
    for (int index : indexes) {
      read(index);
      if (methods.reports(index, PowerState.OFF)) {
        return;
      }
    }
  }

  private void read(int index) {
    if (methods.state(index).running() instanceof PowerAction action) {
      var result = send(index, action);
      // The Job of a fence agent reports whether it has acted. A missing Job may have acted.
      boolean hasEnded =
          result.kind() == PowerResult.Kind.OFF || result.kind() == PowerResult.Kind.FAILED;
      if (action == PowerAction.TURN_OFF && hasEnded && !result.isSent()) {
        methods.withdrawRequest(index);
      }
    } else if (methods.isReadDue(index, pass.timeInPhase())) {
      if (methods.method(index) instanceof Fence.FenceAgent) {
        request(index, PowerAction.READ);
      } else {
        send(index, PowerAction.READ);
      }
    }
  }

  boolean isRequestDue() {
    var interval =
        Math.clamp(pass.timeInPhase().toMillis() / 4, REQUEST_INTERVAL.toMillis(), 60_000);
    return methods.states().stream()
            .allMatch(it -> it.running() == null || it.running() == PowerAction.READ)
        && methods.haveRestedFor(Duration.ofMillis(interval));
  }

  /** Records an attempt in the status, and then starts it. */
  void request(int index, PowerAction action) {
    methods.start(index, action);
    pass.save();
    var evidence =
        pass.client
            .verdict()
            .map(it -> it.node().finding().evidence())
            .orElse("the policy has no diagnosis");
    boolean isSent = send(index, action).isSent();
    if (action == PowerAction.TURN_OFF && !isSent) {
      methods.withdrawRequest(index);
      pass.log("the request to turn the machine off was not sent to " + methods.titleOf(index));
    } else if (action == PowerAction.TURN_OFF) {
      pass.log(
          "an attempt to turn the machine off has started with %s: %s"
              .formatted(methods.titleOf(index), evidence));
    } else if (action == PowerAction.TURN_ON && isSent) {
      pass.log("an attempt to turn the machine on has started with " + methods.titleOf(index));
    }
  }

  private PowerResult send(int index, PowerAction action) {
    BooleanSupplier mayAct =
        action == PowerAction.TURN_OFF
            ? () -> isGateOpen.getAsBoolean() && !methods.hasTimedOut(index)
            : pass::mayAct;
    var verified =
        pass.client
            .verdict()
            .map(it -> it.policy().statusOrEmpty().verifiedSecrets())
            .orElse(List.of());
    var before = methods.state(index);
    var request = pass.request(index + " " + action, before.attemptTime(), mayAct);
    var result =
        pass.client.power(
            new FenceClient.PowerRequest(methods.method(index), action, pass.node(), request));
    // A Job that is collected late says nothing about the present.
    if (!(methods.method(index) instanceof Fence.Redfish) && methods.hasTimedOut(index)) {
      pass.cancelJobs();
      result = PowerResult.of(PowerResult.Kind.FAILED, "no result within the step's timeout", true);
    }
    methods.record(index, result, verified);
    if (methods.state(index).message() instanceof String message
        && !message.equals(before.message())) {
      pass.logWhenSaved(methods.titleOf(index) + ": " + message);
    }
    // A Job acts by itself, so it is stopped as soon as the gate closes.
    if (result.kind() == PowerResult.Kind.RUNNING
        && action == PowerAction.TURN_OFF
        && !isGateOpen.getAsBoolean()) {
      pass.cancelJobs();
    }
    return result;
  }
}
