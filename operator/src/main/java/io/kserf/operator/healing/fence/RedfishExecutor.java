package io.kserf.operator.healing.fence;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeSystemInfo;
import io.fabric8.kubernetes.api.model.Secret;
import io.kserf.api.v1alpha1.healing.Fence;
import io.kserf.api.v1alpha1.healing.SerfFenceStatus.PowerAction;
import io.kserf.healing.actions.fence.PowerResult;
import io.kserf.healing.actions.fence.VerifiedSecrets;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.healing.fence.redfish.BmcException;
import io.kserf.operator.healing.fence.redfish.RedfishClient;
import io.kserf.operator.kubernetes.Secrets;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Reads and changes a machine's power state through its BMC. Only the state that the BMC reports
 * counts, never its response to a request, so the result is the state before the request.
 */
final class RedfishExecutor {
  static final RedfishExecutor DEFAULT =
      new RedfishExecutor(Duration.ofSeconds(3), Duration.ofSeconds(10));

  private final Duration connectTimeout;
  private final Duration timeout;

  RedfishExecutor(Duration connectTimeout, Duration timeout) {
    this.connectTimeout = connectTimeout;
    this.timeout = timeout;
  }

  PowerResult execute(
      Fence.Redfish method, PowerAction action, Node node, Secret secret, BooleanSupplier mayAct) {
    var texts = Secrets.texts(secret);

    var digest = VerifiedSecrets.digest(node.getMetadata().getUid(), method, texts);
    var uuid =
        Optional.ofNullable(node.getStatus().getNodeInfo())
            .map(NodeSystemInfo::getSystemUUID)
            .orElse("");
    boolean isSent = false;
    try (var bmc =
        new RedfishClient(ResourceNames.nameOf(secret), texts, connectTimeout, timeout)) {
      var system = bmc.find(uuid);
      boolean isOn = system.is(RedfishClient.ON);
      if (!isOn && !system.is(RedfishClient.OFF)) {
        return PowerResult.of(
            PowerResult.Kind.SILENT, "the BMC reports PowerState " + system.powerState(), false);
      }
      if (action != (isOn ? PowerAction.TURN_OFF : PowerAction.TURN_ON)) {
        return PowerResult.of(isOn, digest, false);
      }
      if (!mayAct.getAsBoolean()) {
        return PowerResult.WITHHELD;
      }
      isSent = true;
      int status = bmc.request(system, isOn ? RedfishClient.OFF : RedfishClient.ON);
      var message =
          status / 100 == 2 ? "" : "the BMC has responded to a request with status " + status;
      return new PowerResult(
          isOn ? PowerResult.Kind.ON : PowerResult.Kind.OFF, message, digest, true);
    } catch (BmcException e) {
      var why = String.valueOf(e.getMessage());
      return e.isPermanent()
          ? PowerResult.of(PowerResult.Kind.REFUSED, why, false)
          : PowerResult.of(PowerResult.Kind.SILENT, why, isSent);
    }
  }
}
