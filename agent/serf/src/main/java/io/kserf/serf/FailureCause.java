package io.kserf.serf;

import io.kserf.swim.wire.PortState;

/** Why a member has failed, as far as other members could see when they connected to its port. */
public enum FailureCause {
  /** No member could see it, or the member has not failed. */
  UNKNOWN(""),
  /** Its process is there, but does not respond. */
  HUNG("hung"),
  /** Its process has ended. Its machine responds. */
  CRASHED("crashed"),
  /** Its machine does not respond: it is down or cut off. */
  UNREACHABLE("unreachable");

  private final String text;

  FailureCause(String text) {
    this.text = text;
  }

  static FailureCause of(PortState port) {
    return switch (port) {
      case UNKNOWN, LATE -> UNKNOWN;
      case OPEN -> HUNG;
      case CLOSED -> CRASHED;
      case SILENT -> UNREACHABLE;
    };
  }

  /** One word; empty if it is unknown. */
  public String text() {
    return text;
  }
}
