package io.kserf.operator.kubernetes.conditions;

/**
 * A reason why a resource does not match its spec.
 *
 * @param reason a CamelCase identifier for programs
 * @param message one line that says what is wrong, where, and what to do
 * @param isPermanent true if the problem lasts until a user changes something; false if it may
 *     resolve itself
 */
public record Problem(String reason, String message, boolean isPermanent) {
  public static Problem permanent(String reason, String message) {
    return new Problem(reason, message, true);
  }

  /** A problem that may resolve itself, such as an object that does not exist yet. */
  public static Problem temporary(String reason, String message) {
    return new Problem(reason, message, false);
  }
}
