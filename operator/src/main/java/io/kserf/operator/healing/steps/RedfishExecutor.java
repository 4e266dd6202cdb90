package io.kserf.operator.healing.steps;

import io.fabric8.kubernetes.api.model.NodeSystemInfo;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.kserf.api.v1alpha1.healing.Fence;
import io.kserf.api.v1alpha1.healing.StepState;
import io.kserf.operator.healing.redfish.BmcException;
import io.kserf.operator.healing.redfish.RedfishClient;
import java.time.Duration;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * Changes a machine's power state through its BMC. Only the state that the BMC reports counts,
 * never its response to the request. Each attempt repeats the request, because some BMCs refuse
 * requests for a while after a change.
 */
final class RedfishExecutor implements StepExecutor {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

  /** The number of polls in one attempt. The next attempt needs new evidence. */
  static final int POLLS = 12;

  private final Fence.Redfish method;
  private final PowerAction action;
  private final KubernetesClient client;

  RedfishExecutor(Fence.Redfish method, PowerAction action, KubernetesClient client) {
    this.method = method;
    this.action = action;
    this.client = client;
  }

  @Override
  public StepOutcome execute(StepRequest request) {
    var name = method.secretRef().nameFor(request.node());
    var secret = request.readSecret(name, client);
    if (secret.isEmpty()) {
      return request.missingSecret(name);
    }
    var uuid =
        request
            .readNode(client)
            .map(node -> node.getStatus().getNodeInfo())
            .map(NodeSystemInfo::getSystemUUID)
            .orElse("");
    return run(name, secret.get(), uuid, action, () -> !request.isOutdated(), POLL_INTERVAL);
  }

  /**
   * @param mayAct is asked immediately before the power state is changed
   */
  static StepOutcome run(
      String secretName,
      Map<String, String> secret,
      String uuid,
      PowerAction action,
      BooleanSupplier mayAct,
      Duration pollInterval) {
    try (var bmc = new RedfishClient(secretName, secret)) {
      var system = bmc.find(uuid);
      return action == PowerAction.STATUS
          ? requireOn(system)
          : change(
              bmc,
              system,
              action == PowerAction.OFF ? RedfishClient.OFF : RedfishClient.ON,
              mayAct,
              pollInterval);
    } catch (BmcException e) {
      var why = String.valueOf(e.getMessage());
      return e.isPermanent()
          ? new StepOutcome.Completed(StepState.FAILED, why)
          : new StepOutcome.Retry(why);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return new StepOutcome.Retry("the operator is stopping");
    }
  }

  private static StepOutcome requireOn(RedfishClient.ComputerSystem system) {
    if (system.is(RedfishClient.OFF)) {
      return new StepOutcome.Completed(
          StepState.ALREADY_PRESENT,
          "the BMC reports the machine as off although the node is running, so its Secret may name another machine");
    }
    return system.is(RedfishClient.ON)
        ? StepOutcome.completed(StepState.DONE)
        : new StepOutcome.Retry("the BMC reports PowerState " + system.powerState());
  }

  private static StepOutcome change(
      RedfishClient bmc,
      RedfishClient.ComputerSystem found,
      String wanted,
      BooleanSupplier mayAct,
      Duration pollInterval)
      throws InterruptedException {
    var done = new StepOutcome.Completed(StepState.DONE, "the BMC reports PowerState " + wanted);
    if (found.is(wanted)) {
      return done;
    }
    if (!mayAct.getAsBoolean()) {
      return new StepOutcome.Running("the evidence was outdated by the time the BMC answered");
    }
    int status = bmc.request(found, wanted);
    var system = bmc.read(found.path());
    for (int poll = 0; poll < POLLS && !system.is(wanted); poll++) {
      Thread.sleep(pollInterval);
      system = bmc.read(found.path());
    }
    return system.is(wanted)
        ? done
        : new StepOutcome.Running(
            "the BMC responded to the request with status %d, but reports PowerState %s instead of %s"
                .formatted(status, system.powerState(), wanted));
  }

  @Override
  public StepOutcome undo(StepRequest request) {
    return new StepOutcome.Completed(StepState.REVERTED, "the power state is left as it is");
  }
}
