package io.kserf.swim.table;

import io.kserf.swim.MalformedMessageException;

/** The state of a member. The ordinal is memberlist's number on the wire. */
public enum MemberState {
  ALIVE,
  SUSPECT,
  DEAD,
  LEFT;

  /** Whether the member is gone, by failure or by its own leave. */
  public boolean isGone() {
    return this == DEAD || this == LEFT;
  }

  /** The state with memberlist's {@code number}. */
  public static MemberState ofWire(int number) {
    return switch (number) {
      case 0 -> ALIVE;
      case 1 -> SUSPECT;
      case 2 -> DEAD;
      case 3 -> LEFT;
      default -> throw new MalformedMessageException("there is no member state " + number);
    };
  }
}
