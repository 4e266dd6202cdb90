package io.kserf.operator.healing.fence;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.kserf.api.v1alpha1.healing.StepPhase;
import io.kserf.healing.actions.fence.AbandonedLeases;
import io.kserf.healing.actions.steps.StepOutcome;
import io.kserf.healing.actions.steps.StepRequest;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.healing.steps.PodRequests;
import io.kserf.operator.healing.steps.StepException;
import io.kserf.operator.kubernetes.Json;
import io.kserf.operator.kubernetes.apiserver.ApiServerErrors;
import io.kserf.operator.kubernetes.apiserver.UrgentRequests;
import io.kserf.operator.kubernetes.watches.Fields;
import io.kserf.operator.kubernetes.watches.StreamingClient;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Releases the {@link AbandonedLeases} of a machine that is off, so that their successors need not
 * wait for them to expire. They expire in any case, so neither a refusal nor a long list of Leases
 * holds the fence up.
 */
final class LeaseReleaseExecutor {
  private static final Logger LOG = LoggerFactory.getLogger(LeaseReleaseExecutor.class);

  /** After this time the fence continues, and the release goes on while the proof is recent. */
  private static final Duration PATIENCE = Duration.ofSeconds(2);

  private static final Fields FIELDS =
      Fields.of("spec.holderIdentity", "spec.leaseDurationSeconds", "spec.renewTime");

  private final KubernetesClient client;
  private final StreamingClient<Lease> leases;
  private final String node;
  private final BooleanSupplier mayAct;

  /**
   * @param mayAct is called on other threads
   */
  LeaseReleaseExecutor(KubernetesClient client, String node, BooleanSupplier mayAct) {
    this.client = client;
    this.node = node;
    this.mayAct = mayAct;
    leases = StreamingClient.of(client, Lease.class, FIELDS);
  }

  StepOutcome execute(Instant failureTime) {
    var pods = PodRequests.podsOn(node, client); // The fence deletes them next.
    CompletableFuture.runAsync(() -> releaseAll(pods, failureTime), Thread::startVirtualThread)
        .completeOnTimeout(null, PATIENCE.toMillis(), TimeUnit.MILLISECONDS)
        .join();
    return mayAct.getAsBoolean() ? StepOutcome.completed(StepPhase.DONE) : StepRequest.OUTDATED;
  }

  private void releaseAll(List<Pod> pods, Instant failureTime) {
    try {
      UrgentRequests.send(() -> find(pods, failureTime))
          .result(this::hasPodNamedLikeHolder)
          .forEach(this::release);
    } catch (KubernetesClientException | StepException e) {
      LOG.warn("the Leases of node {} are left to expire: {}", node, ApiServerErrors.of(e));
    }
  }

  private AbandonedLeases find(List<Pod> pods, Instant failureTime) {
    var abandoned = new AbandonedLeases(node, pods, failureTime);
    leases
        .fromCache()
        .list(
            lease -> {
              requireProof();
              abandoned.examine(lease);
            });
    return abandoned;
  }

  private boolean hasPodNamedLikeHolder(Lease lease) {
    requireProof();
    var pods =
        PodRequests.pods(client)
            .inNamespace(lease.getMetadata().getNamespace())
            .withFields("metadata.name=" + AbandonedLeases.holderOf(lease));
    return !UrgentRequests.send(() -> pods.first(1)).isEmpty();
  }

  /** The patch fails if the Lease has changed since it was read. */
  private void release(Lease lease) {
    requireProof();
    var metadata = lease.getMetadata();
    var patch =
        Json.write(
            Map.of(
                "metadata",
                Map.of("resourceVersion", metadata.getResourceVersion()),
                "spec",
                Map.of("holderIdentity", "")));
    try {
      UrgentRequests.send(
          () ->
              leases
                  .inNamespace(metadata.getNamespace())
                  .patch(metadata.getName(), PatchType.JSON_MERGE, patch));
      LOG.info("node {} is off, so its Lease {} was released", node, ResourceNames.pathOf(lease));
    } catch (KubernetesClientException e) {
      LOG.info(
          "Lease {} of node {} was not released: {}",
          ResourceNames.pathOf(lease),
          node,
          ApiServerErrors.of(e));
    }
  }

  private void requireProof() {
    if (!mayAct.getAsBoolean()) {
      throw new StepException("the proof that the machine is off is outdated");
    }
  }
}
