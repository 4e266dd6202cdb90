package io.kserf.operator.handler.reload;

import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.kserf.operator.agents.RepeatedWork;
import io.kserf.operator.common.resources.ProblemException;
import io.kserf.operator.common.resources.TenantLimits;
import io.kserf.rpc.RpcClient;
import io.kserf.rpc.RpcException;
import io.kserf.rpc.RpcOptions;
import io.kserf.rpc.protocol.ReloadRpc;
import io.kserf.rpc.protocol.ReloadRpc.Snapshot;
import io.kserf.rpc.protocol.ReloadRpc.Target;
import io.kserf.rpc.protocol.RpcRequest;
import io.kserf.rpc.tls.TlsClient;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/**
 * The connection to one node's reloader. A request for the node's volumes is always pending, and
 * returns when one of them changes. Each request lists all targets, so a reloader that has
 * restarted needs no special treatment. Thread-safe.
 */
final class ReloaderConnection implements AutoCloseable {
  /** The reason while the first snapshot of a new pod or container is awaited. */
  static final String CONNECTING = "Connecting";

  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration CALL_TIMEOUT = ReloadRpc.LONGEST_WAIT.plusSeconds(10);
  private static final Duration RECONNECT_PAUSE = Duration.ofSeconds(2);

  /** Bounds the load that one node can cause. */
  private static final Duration REQUEST_PAUSE = Duration.ofMillis(20);

  /** Keeps one namespace from making the request too large for the others. */
  private static final int MAX_TARGETS_PER_NAMESPACE = 256;

  private final String address;
  private final InstantSource clock;
  private final Thread thread;

  // All guarded by this.
  private final Map<ResourceID, Subscription> subscriptions = new LinkedHashMap<>();
  private final Map<Target, Received> snapshots = new HashMap<>();
  private TlsClient tls;
  private @Nullable RpcClient client;
  private @Nullable String failure;
  private List<Target> targets = List.of();
  private String knownVersion = "";
  private CompletableFuture<ReloadRpc.Report> response = new CompletableFuture<>();

  /**
   * @param changed is called when a result of {@link #snapshotOf} has changed; must not block
   */
  record Subscription(List<Target> targets, Runnable changed) {}

  record Received(Snapshot snapshot, Instant time) {}

  ReloaderConnection(String address, TlsClient tls, InstantSource clock) {
    this.address = address;
    this.tls = tls;
    this.clock = clock;
    thread = RepeatedWork.thread("reloader-" + address, this::connectAndWatch);
    thread.start();
  }

  synchronized void subscribe(
      ResourceID handler, Subscription subscription, TlsClient credentials) {
    tls = credentials;
    if (!subscription.equals(subscriptions.put(handler, subscription))) {
      updateTargets();
    }
  }

  /** Returns whether other SerfHandlers still use the connection. */
  synchronized boolean unsubscribe(ResourceID handler) {
    subscriptions.remove(handler);
    updateTargets();
    return !subscriptions.isEmpty();
  }

  private void updateTargets() {
    var all = new LinkedHashSet<Target>();
    var counts = new HashMap<String, Integer>();
    for (var entry : subscriptions.entrySet()) {
      for (var target : entry.getValue().targets()) {
        if (counts.merge(entry.getKey().getNamespace().orElseThrow(), 1, Integer::sum)
            <= MAX_TARGETS_PER_NAMESPACE) {
          all.add(target);
        }
      }
    }
    targets = List.copyOf(all);
    snapshots.keySet().retainAll(all);
    knownVersion = "";
    response.cancel(false);
  }

  /**
   * @throws ProblemException if the state of the volumes is not known at present
   */
  synchronized Received snapshotOf(Target target) {
    if (failure != null) {
      throw ProblemException.temporary(
          "ReloaderUnreachable",
          "the node's reloader does not answer (%.300s): check the SerfCluster's privileged pod on the node, spec.reloader.kubeletDirectory, and the node's firewall"
              .formatted(failure));
    }
    var received = snapshots.get(target);
    if (received == null) {
      throw targets.contains(target)
          ? ProblemException.temporary(
              CONNECTING, "the node's reloader has not reported the pod's volumes yet")
          : ProblemException.temporary(
              TenantLimits.EXCEEDED,
              "the SerfHandlers of this namespace reload more than %d pods on one node"
                  .formatted(MAX_TARGETS_PER_NAMESPACE));
    }
    if (!received.snapshot().problem().isEmpty()) {
      throw ProblemException.temporary(
          "KubeletDirectoryNotFound",
          received.snapshot().problem()
              + ": set spec.reloader.kubeletDirectory of the SerfCluster to the kubelet's --root-dir");
    }
    return received;
  }

  /**
   * @throws RpcException if there is no connection
   */
  synchronized RpcClient client() {
    if (client == null) {
      throw new RpcException("the node's reloader is not connected");
    }
    return client;
  }

  private synchronized RpcOptions options() {
    return RpcOptions.of(address).withTls(tls).withTimeouts(CONNECT_TIMEOUT, CALL_TIMEOUT);
  }

  private void connectAndWatch() throws InterruptedException {
    try (var connected = RpcClient.connect(options())) {
      while (true) {
        try {
          var request = nextRequest(connected);
          onReport(request.targets(), request.response().get()).forEach(Runnable::run);
        } catch (CancellationException e) {
          // The targets have changed. The next request ends the previous one.
        }
        Thread.sleep(REQUEST_PAUSE);
      }
    } catch (RpcException e) {
      onFailure(e.reason()).forEach(Runnable::run);
    } catch (ExecutionException e) {
      onFailure(e.getCause() instanceof RpcException cause ? cause.reason() : e.toString())
          .forEach(Runnable::run);
    }
    Thread.sleep(RECONNECT_PAUSE);
  }

  private record Pending(List<Target> targets, Future<ReloadRpc.Report> response) {}

  private synchronized Pending nextRequest(RpcClient connected) {
    client = connected;
    var request = new RpcRequest.WatchVolumes(targets, knownVersion);
    response =
        CompletableFuture.supplyAsync(
            () -> connected.watchVolumes(request), Thread::startVirtualThread);
    return new Pending(targets, response);
  }

  /** Returns the listeners to call. */
  private synchronized List<Runnable> onReport(List<Target> requested, ReloadRpc.Report report) {
    if (report.snapshots().size() != requested.size()) {
      throw new RpcException("the response does not match the request");
    }
    failure = null;
    knownVersion = requested.equals(targets) ? report.version() : "";
    var changed = new HashSet<Target>();
    for (int i = 0; i < requested.size(); i++) {
      var snapshot = report.snapshots().get(i);
      var previous = snapshots.put(requested.get(i), new Received(snapshot, clock.instant()));
      if (previous == null || !previous.snapshot().version().equals(snapshot.version())) {
        changed.add(requested.get(i));
      }
    }
    return subscriptions.values().stream()
        .filter(it -> !Collections.disjoint(changed, it.targets()))
        .map(Subscription::changed)
        .toList();
  }

  /** Returns the listeners to call. */
  private synchronized List<Runnable> onFailure(String reason) {
    boolean isNew = failure == null;
    failure = reason;
    client = null;
    knownVersion = "";
    snapshots.clear();
    return isNew ? subscriptions.values().stream().map(Subscription::changed).toList() : List.of();
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
