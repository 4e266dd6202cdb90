package io.kserf.operator.healing.fence;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.kserf.api.v1alpha1.healing.SerfFenceSpec;
import io.kserf.api.v1alpha1.healing.StepPhase;
import io.kserf.operator.healing.steps.PodRequests;
import io.kserf.operator.healing.steps.StepOutcome;
import io.kserf.operator.healing.steps.StepRequest;
import io.kserf.operator.kubernetes.Json;
import io.kserf.operator.kubernetes.ResourceNames;
import io.kserf.operator.kubernetes.apiserver.UrgentRequests;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Releases the listed Leases that a fenced node held, so that their successors need not wait for
 * them to expire. A holder that is alive keeps working for several seconds after it has lost its
 * Lease, so a Lease is released only if both of these hold:
 *
 * <ul>
 *   <li>Its holder, up to the first {@code _}, is the node's name, with or without its domain, or
 *       the name of a pod on the node in the Lease's namespace.
 *   <li>It has not been renewed since the node failed.
 * </ul>
 *
 * <p>A node's own Lease is never released. Since Kubernetes 1.37, a write to that Lease makes the
 * node controller leave a dead node Ready.
 */
public final class LeaseReleaseExecutor {
  private static final Logger LOG = LoggerFactory.getLogger(LeaseReleaseExecutor.class);

  private final KubernetesClient client;

  LeaseReleaseExecutor(KubernetesClient client) {
    this.client = client;
  }

  StepOutcome execute(SerfFenceSpec spec, Instant failureTime, BooleanSupplier mayAct) {
    var node = spec.node().name();
    var pods =
        PodRequests.podsOn(node, client).stream()
            .map(ResourceNames::pathOf)
            .collect(Collectors.toSet());
    for (var ref : spec.fence().leases()) {

      var lease =
          UrgentRequests.send(
              client.leases().inNamespace(ref.namespace()).withName(ref.name())::get);
      if (lease != null && isAbandoned(lease, node, pods, failureTime)) {
        if (!mayAct.getAsBoolean()) {
          return StepRequest.OUTDATED;
        }
        release(lease);
        LOG.info("node {} is off, so its Lease {} was released", node, ResourceNames.pathOf(lease));
      }
    }
    return StepOutcome.completed(StepPhase.DONE);
  }

  /**
   * @param pods the node's pods, as {@code namespace/name}
   */
  public static boolean isAbandoned(
      Lease lease, String node, Set<String> pods, Instant failureTime) {
    if (ResourceNames.NODE_LEASES.equals(lease.getMetadata().getNamespace())) {
      return false;
    }
    var spec = lease.getSpec();
    if (spec == null || spec.getHolderIdentity() == null || spec.getRenewTime() == null) {
      return false;
    }
    var holder = spec.getHolderIdentity().replaceFirst("_.*", "");
    return (holder.equals(node)
            || node.startsWith(holder + ".")
            || pods.contains(lease.getMetadata().getNamespace() + "/" + holder))
        && spec.getRenewTime().toInstant().isBefore(failureTime);
  }

  /**
   * The patch fails if the Lease has changed since it was read, and the next attempt reads it
   * again.
   */
  private void release(Lease lease) {
    var patch =
        Json.write(
            Map.of(
                "metadata",
                Map.of("resourceVersion", lease.getMetadata().getResourceVersion()),
                "spec",
                Map.of("holderIdentity", "")));
    UrgentRequests.send(
        () -> client.resource(lease).patch(PatchContext.of(PatchType.JSON_MERGE), patch));
  }
}
