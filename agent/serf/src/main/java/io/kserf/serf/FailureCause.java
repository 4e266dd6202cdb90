package io.kserf.serf;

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

  /** One word; empty if it is unknown. */
  public String text() {
    return text;
  }
}
