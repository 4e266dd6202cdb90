package io.kserf.healing.simulation;

import io.kserf.api.v1alpha1.healing.Fence;
import io.kserf.api.v1alpha1.healing.SerfFenceStatus.PowerAction;
import io.kserf.healing.actions.fence.FenceClient;
import io.kserf.healing.actions.fence.PowerResult;
import io.kserf.healing.actions.fence.VerifiedSecrets;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;

/** The BMC of a {@link SimulatedMachine}, with its Secret and its faults. */
final class SimulatedBmc {
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);

  /** How long the BMC takes to report the power state. */
  Duration latency = Duration.ofMillis(50);

  /** How long the BMC takes to execute a request that it has accepted. */
  Duration executionTime = Duration.ofMillis(200);

  Instant silentUntil = Instant.MIN;

  /** The number of requests that are refused next, although the password is correct. */
  int spuriousRefusals;

  boolean hasWrongPassword;

  /** Whether the Secret names a spare machine, which is off. */
  boolean isMiswired;

  int secretVersion;

  private final SimulatedCluster cluster;
  private final SimulatedMachine machine;

  SimulatedBmc(SimulatedCluster cluster, SimulatedMachine machine) {
    this.cluster = cluster;
    this.machine = machine;
  }

  /** Whether the BMC has had a fault that may delay a fence. */
  boolean wasFaulty() {
    return secretVersion > 0 || silentUntil.isAfter(Instant.MIN) || executionTime.toSeconds() > 0;
  }

  boolean works() {
    return !isSilent() && !hasWrongPassword && !isMiswired;
  }

  private boolean isSilent() {
    return cluster.now().isBefore(silentUntil);
  }

  Duration responseTime() {
    return isSilent() ? CONNECT_TIMEOUT : latency;
  }

  String digest(Fence.Device device) {
    return VerifiedSecrets.digest(
        machine.uid, device, Map.of("system", isMiswired ? "spare" : machine.uid));
  }

  /** Does what {@code RedfishExecutor} does with a real BMC. */
  PowerResult answer(FenceClient.PowerRequest request, Runnable onSent) {
    if (isSilent()) {
      return PowerResult.of(PowerResult.Kind.SILENT, "no answer", false);
    }
    if (hasWrongPassword || spuriousRefusals > 0) {
      spuriousRefusals--;
      return PowerResult.of(PowerResult.Kind.REFUSED, "status 401", false);
    }
    boolean isOn = machine.isOn() && !isMiswired;
    boolean isChange = request.action() == (isOn ? PowerAction.TURN_OFF : PowerAction.TURN_ON);
    if (isChange && !request.request().mayAct().getAsBoolean()) {
      return PowerResult.WITHHELD;
    }
    if (isChange) {
      onSent.run();
      cluster.in(executionTime, isOn ? machine::fence : machine::unfence);
    }
    return PowerResult.of(isOn, digest((Fence.Device) request.method()), isChange);
  }
}
