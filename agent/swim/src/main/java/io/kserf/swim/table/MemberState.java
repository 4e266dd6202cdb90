package io.kserf.swim.table;

import io.kserf.swim.MalformedMessageException;

/** The state of a member. The ordinal is memberlist's wire value. */
public enum MemberState {
  ALIVE,
  SUSPECT,
  DEAD,
  LEFT;

  /** Returns whether the member has failed or left. */
  public boolean isGone() {
    return this == DEAD || this == LEFT;
  }

  /** Returns the state for memberlist's wire value. */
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
