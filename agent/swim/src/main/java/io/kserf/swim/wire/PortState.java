package io.kserf.swim.wire;

/** What a member's gossip port does if another member connects to it. */
public enum PortState {
  UNKNOWN,
  /** The kernel accepts the connection: the process is there, but may be slow or hang. */
  OPEN,
  /** The kernel refuses the connection: the machine is there, the process is not. */
  CLOSED,
  /** There is no answer: the machine is down or cut off. */
  SILENT,
  /** The kernel or the process has answered, but only after the probe: the link is slow. */
  LATE;

  private static final PortState[] VALUES = values();

  /** Members may know further states. */
  static PortState ofWire(int number) {
    return number < VALUES.length ? VALUES[number] : UNKNOWN;
  }
}
