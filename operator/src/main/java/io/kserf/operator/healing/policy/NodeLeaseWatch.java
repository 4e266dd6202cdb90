package io.kserf.operator.healing.policy;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.javaoperatorsdk.operator.health.Status;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.healing.evidence.NodeLeaseTracker;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.kubernetes.TriggeringEventSource;
import io.kserf.operator.kubernetes.apiserver.ApiServerErrors;
import io.kserf.operator.kubernetes.watches.EventSources;
import io.kserf.operator.kubernetes.watches.TrimmedItemStore;
import org.jspecify.annotations.Nullable;

/**
 * The watch of the kubelets' Leases. It starts with the first policy, so the permission to read
 * Leases is needed only if a policy exists. Thread-safe.
 */
final class NodeLeaseWatch extends TriggeringEventSource<Lease, SerfHealingPolicy>
    implements ResourceEventHandler<Lease> {
  private final KubernetesClient client;
  private final NodeLeaseTracker tracker;
  private final PolicyThread thread;
  private @Nullable SharedIndexInformer<Lease> informer; // guarded by this

  NodeLeaseWatch(KubernetesClient client, NodeLeaseTracker tracker, PolicyThread thread) {
    super(Lease.class, "node-leases");
    this.client = client;
    this.tracker = tracker;
    this.thread = thread;
  }

  /** Starts the watch, unless it runs already. Returns at once. */
  synchronized void startWatch() {
    if (informer != null || !isRunning()) {
      return;
    }
    informer =
        client
            .leases()
            .inNamespace(ResourceNames.NODE_LEASES)
            .withLimit(EventSources.PAGE_SIZE)
            .runnableInformer(0)
            .itemStore(TrimmedItemStore.ofLeases())
            .addEventHandler(this);
    informer.exceptionHandler(
        (_, failure) -> {
          thread.logFailure("watching the Leases of nodes", ApiServerErrors.of(failure));
          thread.execute(tracker::resetObservation);
          return true; // The informer retries with backoff.
        });
    informer.start();
  }

  @Override
  public void onAdd(Lease lease) {
    thread.execute(() -> tracker.observe(lease));
  }

  @Override
  public void onUpdate(Lease before, Lease lease) {
    onAdd(lease);
  }

  @Override
  public void onDelete(Lease lease, boolean isFinalStateUnknown) {
    thread.execute(() -> tracker.forget(lease));
  }

  @Override
  public synchronized void stop() {
    super.stop();
    if (informer != null) {
      informer.stop();
    }
  }

  @Override
  public synchronized Status getStatus() {
    return informer == null || informer.isWatching() ? Status.HEALTHY : Status.UNHEALTHY;
  }
}
