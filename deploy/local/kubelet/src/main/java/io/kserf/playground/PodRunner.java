package io.kserf.playground;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.kserf.playground.StandInOptions.StandInNode;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Watches the pods that are bound to the stand-in's nodes, and starts a worker for each. */
final class PodRunner implements ResourceEventHandler<Pod> {
  private final KubernetesClient client;
  private final StandInOptions options;
  private final PodAddresses addresses;
  private final Map<String, PodWorker> workers = new HashMap<>();
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private boolean stopping;

  PodRunner(KubernetesClient client, StandInOptions options) {
    this.client = client;
    this.options = options;
    this.addresses = new PodAddresses(options.podNetwork());
  }

  /** Call this before {@link #start}, so that no new pod gets the address of an existing pod. */
  synchronized void restoreAddresses() {
    client.pods().inAnyNamespace().list().getItems().forEach(addresses::restore);
  }

  void start() {
    client.pods().inAnyNamespace().inform(this);
  }

  /**
   * Stops all processes gracefully, and waits until they have exited. The pods remain, so the next
   * stand-in runs them again.
   */
  void stop() {
    synchronized (this) {
      stopping = true;
      workers.values().forEach(PodWorker::end);
    }
    threads.close();
  }

  /** The address that a pod's process listens on. */
  synchronized Optional<String> addressOf(String namespace, String name) {
    return workers.values().stream()
        .filter(worker -> worker.runs(namespace, name))
        .map(PodWorker::address)
        .findFirst();
  }

  @Override
  public void onAdd(Pod pod) {
    handle(pod);
  }

  @Override
  public void onUpdate(Pod before, Pod pod) {
    handle(pod);
  }

  @Override
  public synchronized void onDelete(Pod pod, boolean finalStateUnknown) {
    addresses.release(pod);
    PodWorker worker = workers.remove(pod.getMetadata().getUid());
    if (worker != null) {
      worker.end();
    }
  }

  private synchronized void handle(Pod pod) {
    var node =
        options.nodes().stream()
            .filter(n -> n.name().equals(pod.getSpec().getNodeName()))
            .findFirst();
    if (node.isEmpty() || stopping) {
      return;
    }
    PodWorker worker =
        workers.computeIfAbsent(pod.getMetadata().getUid(), uid -> startWorker(node.get(), pod));
    if (pod.getMetadata().getDeletionTimestamp() != null) {
      worker.endAndConfirmDeletion();
    }
  }

  private PodWorker startWorker(StandInNode node, Pod pod) {
    var network = PodWorker.isOnHostNetwork(pod) ? node : node.withPodIp(addresses.assign(pod));
    var worker = new PodWorker(client, options, network, pod);
    threads.execute(worker);
    return worker;
  }
}
