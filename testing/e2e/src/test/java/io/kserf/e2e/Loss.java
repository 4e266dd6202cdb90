package io.kserf.e2e;

import io.kserf.e2e.RequestLog.Request;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;

/**
 * Something other than a request that a workload has lost, and the rule by which that is harm.
 *
 * @param detail distinguishes losses of one kind, in words that are the same in every run
 */
record Loss(Shape shape, Kind kind, String detail) {
  /**
   * As in a rollout, a Service briefly has both the old and the new pod, because kube-proxy applies
   * changes at most once per second.
   */
  private static final long HANDOVER_MILLIS = 2000;

  enum Kind {
    DELETED_PODS,
    RESTARTS,
    FAILED_JOBS,
    LOST_SESSIONS,
    MISSED_EVENTS,
    SPLIT_WRITES;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  static Loss session(Shape shape) {
    return new Loss(shape, Kind.LOST_SESSIONS, "another pod answered");
  }

  /** The losses with Kserf that neither Kubernetes alone nor a named price explains. */
  static List<Loss> harm(int outageSeconds, List<Loss> alone, List<Loss> withKserf) {
    var harm = new ArrayList<>(withKserf);
    for (var loss : alone) {
      harm.remove(loss);
    }
    for (var price : prices(outageSeconds)) {
      harm.remove(price);
    }
    return harm;
  }

  /** A replaced pod is deleted with its sessions, and its replacement may preempt one pod. */
  private static List<Loss> prices(int outageSeconds) {
    var prices = new ArrayList<Loss>();
    for (var shape : Shape.values()) {
      if (shape.mayBeReplacedIn(outageSeconds)) {
        prices.add(new Loss(shape, Kind.DELETED_PODS, "ReplicaSet pod on the failing node"));
        prices.add(session(shape));
        if (shape == Shape.PRIORITY) {
          prices.add(new Loss(shape, Kind.DELETED_PODS, "StatefulSet pod on another node"));
        }
      }
    }
    return prices;
  }

  /**
   * Whether a pod has answered a request that started after a later pod had taken over.
   *
   * @param answered the successful requests, ordered by their start
   */
  static boolean podsAnsweredInTurn(List<Request> answered) {
    var firstStarts = new LinkedHashMap<Integer, Long>();
    for (var request : answered) {
      firstStarts.putIfAbsent(request.timeline(), request.start());
      var newest = firstStarts.lastEntry();
      if (request.timeline() != newest.getKey()
          && request.start() > newest.getValue() + HANDOVER_MILLIS) {
        return true;
      }
    }
    return false;
  }
}
