package io.kserf.serf;

/** The status of a member. The ordinal is Serf's number on the wire. */
public enum MemberStatus {
  /** Unknown. No member in Serf's list has this status. */
  NONE("none"),
  /** It answers. */
  ALIVE("alive"),
  /** It has announced its leave, and still answers. */
  LEAVING("leaving"),
  /** It has left gracefully, or was marked as left by a force-leave. After a day it is reaped. */
  LEFT("left"),
  /** It has stopped answering. Other members try to reconnect for a day, then it is reaped. */
  FAILED("failed");

  private final String text;

  MemberStatus(String text) {
    this.text = text;
  }

  /** Whether the member failed or left. */
  public boolean isGone() {
    return this == LEFT || this == FAILED;
  }

  /** Serf's word for it, as in the output of {@code members}. */
  public String text() {
    return text;
  }
}
