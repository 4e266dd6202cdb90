package io.kserf.healing.evidence;

import io.kserf.operator.common.util.Enums;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A fault of a node that is alive, or of a path to it.
 *
 * @param message one sentence that says what is broken and who saw it
 * @param silentAddresses the addresses of the node's canary and host that some node cannot reach at
 *     all
 */
public record GrayFailure(Kind kind, String message, List<String> silentAddresses) {
  /** What is broken. */
  public enum Kind {
    PODS_UNREACHABLE,
    HOST_UNREACHABLE,
    PACKET_LOSS,
    LARGE_PACKETS_LOST,
    KUBELET_HUNG,
    /** The kubelet reports that its node is not Ready. */
    NOT_READY,
    /** The Node has a condition of {@code grayFailures.nodeConditions}. */
    NODE_CONDITION,
    /** The node's pods serve, but its rules for Services are stale or missing. */
    SERVICES_UNREACHABLE,
    /** Some nodes cannot reach this node's pods, and others can. */
    BROKEN_PATH,
    /** This node cannot reach the pods of most other nodes, but they reach its pods. */
    BAD_OBSERVER;

    /** The name in the API, which is compared for every canary in every round of probes. */
    final String reason = Enums.nameOf(this);

    /** Returns the kind that has this name in the API; empty if there is none. */
    public static Optional<Kind> named(@Nullable String name) {
      return Arrays.stream(values()).filter(kind -> kind.reason.equals(name)).findAny();
    }

    /** Whether the Node's status shows this fault and its end. Probes show all other faults. */
    public boolean isInNodeStatus() {
      return this == KUBELET_HUNG || this == NOT_READY || this == NODE_CONDITION;
    }

    /** Whether only the connections that start on the node fail. */
    public boolean harmsOnlyClients() {
      return this == SERVICES_UNREACHABLE || this == BAD_OBSERVER;
    }
  }

  public static GrayFailure of(Kind kind, String message) {
    return new GrayFailure(kind, message, List.of());
  }

  /** Whether the fault is the node's own, and allows steps. */
  public boolean degradesNode() {
    return kind != Kind.BROKEN_PATH && kind != Kind.BAD_OBSERVER;
  }

  /** Whether the node's pods may be unable to serve although they are ready. */
  public boolean breaksPods() {
    return degradesNode() && kind != Kind.NODE_CONDITION && !kind.harmsOnlyClients();
  }
}
