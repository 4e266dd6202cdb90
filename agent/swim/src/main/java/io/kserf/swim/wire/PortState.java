package io.kserf.swim.wire;

/** How a member's gossip port responds when another member connects to it. */
public enum PortState {
  UNKNOWN,
  /** The kernel accepts the connection. The process exists, but may be slow or hung. */
  OPEN,
  /** The kernel refuses the connection. The machine is up, but the process is not running. */
  CLOSED,
  /** Nothing answers. The machine is down or disconnected. */
  SILENT,
  /** The kernel or the process answered only after the probe ended, so the link is slow. */
  LATE;

  private static final PortState[] VALUES = values();

  /** Returns {@link #UNKNOWN} for values that newer members may define. */
  static PortState ofWire(int number) {
    return number < VALUES.length ? VALUES[number] : UNKNOWN;
  }
}
