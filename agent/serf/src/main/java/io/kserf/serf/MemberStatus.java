package io.kserf.serf;

/** The status of a member. The ordinal is Serf's number on the wire. */
public enum MemberStatus {
  /** The status is unknown. No listed member has this status. */
  NONE("none"),
  /** The member responds. */
  ALIVE("alive"),
  /** The member has announced that it leaves, and still responds. */
  LEAVING("leaving"),
  /**
   * The member left gracefully or was removed by a force-leave. By default it is reaped after a
   * day.
   */
  LEFT("left"),
  /**
   * The member stopped responding. By default, other members try to reconnect for a day and then
   * reap it.
   */
  FAILED("failed");

  private final String text;

  MemberStatus(String text) {
    this.text = text;
  }

  /** Returns whether the member failed or left. */
  public boolean isGone() {
    return this == LEFT || this == FAILED;
  }

  /** Returns Serf's name for the status, as printed by {@code members}. */
  public String text() {
    return text;
  }
}
