package io.kserf.serf;

/** Why a member failed, judged by what other members observed when they connected to its port. */
public enum FailureCause {
  /** No member could determine the cause, or the member has not failed. */
  UNKNOWN(""),
  /** The process exists but does not respond. */
  HUNG("hung"),
  /** The process has exited, but its host still responds. */
  CRASHED("crashed"),
  /** The host does not respond: it is down or disconnected. */
  UNREACHABLE("unreachable");

  private final String text;

  FailureCause(String text) {
    this.text = text;
  }

  /** Returns the cause as one word, or an empty string if it is unknown. */
  public String text() {
    return text;
  }
}
