package io.kserf.operator.conditions;

/**
 * A reason why a resource is not what it should be.
 *
 * @param reason one word for programs
 * @param message what is wrong, where, and what to do, in one line
 * @param isPermanent whether it lasts until a user changes something; else it may end by itself
 */
public record Problem(String reason, String message, boolean isPermanent) {
  public static Problem permanent(String reason, String message) {
    return new Problem(reason, message, true);
  }

  /** Such as an object that does not exist yet. */
  public static Problem temporary(String reason, String message) {
    return new Problem(reason, message, false);
  }
}
