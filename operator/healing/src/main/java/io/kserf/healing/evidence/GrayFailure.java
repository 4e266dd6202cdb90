package io.kserf.healing.evidence;

import java.util.List;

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
    KUBELET_HUNG,
    /** Some nodes cannot reach this node's pods, and others can. */
    BROKEN_PATH,
    /** This node cannot reach the pods of most other nodes, but they reach its pods. */
    BAD_OBSERVER
  }

  public static GrayFailure of(Kind kind, String message) {
    return new GrayFailure(kind, message, List.of());
  }

  /** Whether the fault is the node's own, and allows steps. */
  public boolean degradesNode() {
    return kind != Kind.BROKEN_PATH && kind != Kind.BAD_OBSERVER;
  }
}
