package io.kserf.e2e;

import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.dsl.Informable;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Predicate;
import org.awaitility.core.ConditionTimeoutException;

/**
 * The result of one power cut. Times are in seconds after the cut, and infinite for a change that
 * did not happen before the deadline.
 *
 * @param outOfService when the node's pod of Service hello left the EndpointSlices; if it came back
 *     while the node was off, when it left for the last time
 * @param connections how many connections the operators on other nodes had to the node's API server
 * @param operatorExited whether an operator on another node exited
 */
record MeasuredCut(double outOfService, double taint, long connections, boolean operatorExited) {
  static final Duration DEADLINE = Duration.ofSeconds(100);

  /**
   * Cuts the power, and returns when the node is back and all its pods are ready. The node stays
   * off until the control plane has failed over, because a node that boots resets the connections
   * on which an operator may hang.
   */
  static MeasuredCut of(Fleet fleet, String node, boolean expectsTaint) {
    var operators = fleet.operatorContainersExceptOn(node);
    long connections = connectionsOfOperators(fleet, node);
    double outOfService;
    double taint;
    var cutAt = Instant.now();
    try (var endpoints =
            new Transition<>(
                fleet.endpointSlices("hello"),
                slice -> Fleet.readyNodes(slice).noneMatch(node::equals));
        var tainted =
            new Transition<>(
                fleet.api.nodes().withName(node),
                found -> found.getSpec().getTaints().stream().anyMatch(Fleet::isKserfs))) {
      long cut = System.nanoTime();
      fleet.cluster.cutPower(node);
      try {
        await()
            .atMost(DEADLINE)
            .ignoreExceptions()
            .pollInterval(Duration.ofMillis(500))
            .until(
                () ->
                    endpoints.holds()
                        && (!expectsTaint || tainted.holds())
                        && hasFailedOver(fleet, node));
      } catch (ConditionTimeoutException e) {
        System.out.println("    not all changes happened within " + DEADLINE.toSeconds() + " s");
      }
      outOfService = endpoints.secondsAfter(cut);
      taint = tainted.secondsAfter(cut);
    } finally {
      fleet.cluster.boot(node);
    }
    fleet.awaitRecovery(node, cutAt);
    boolean exited = !fleet.operatorContainersExceptOn(node).containsAll(operators);
    return new MeasuredCut(outOfService, taint, connections, exited);
  }

  boolean isHealed() {
    return Double.isFinite(taint);
  }

  private static long connectionsOfOperators(Fleet fleet, String node) {
    var addresses =
        fleet.operators().stream()
            .filter(pod -> !node.equals(pod.getSpec().getNodeName()))
            .map(pod -> pod.getStatus().getPodIP())
            .toList();
    return fleet.cluster.apiServerClients(node).stream().filter(addresses::contains).count();
  }

  private static boolean hasFailedOver(Fleet fleet, String node) {
    return fleet.apiServers() < fleet.nodes().size() && !fleet.leaseHolders().containsValue(node);
  }

  /** Watches one object, and records since when a condition has been true without interruption. */
  private static final class Transition<T extends HasMetadata>
      implements ResourceEventHandler<T>, AutoCloseable {
    private static final long NEVER = Long.MIN_VALUE;

    private final Predicate<T> condition;
    private final SharedIndexInformer<T> informer;
    private volatile long since = NEVER;

    Transition(Informable<T> object, Predicate<T> condition) {
      this.condition = condition;
      this.informer = object.inform(this);
    }

    boolean holds() {
      return since != NEVER;
    }

    double secondsAfter(long nanos) {
      long at = since;
      return at == NEVER ? Double.POSITIVE_INFINITY : (at - nanos) / 1e9;
    }

    @Override
    public void onAdd(T object) {
      if (!condition.test(object)) {
        since = NEVER;
      } else if (!holds()) {
        since = System.nanoTime();
      }
    }

    @Override
    public void onUpdate(T before, T object) {
      onAdd(object);
    }

    @Override
    public void onDelete(T object, boolean finalStateUnknown) {}

    @Override
    public void close() {
      informer.close();
    }
  }
}
