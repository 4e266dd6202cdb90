package io.kserf.swim.table;

/**
 * Checks rules that must hold for any input. The checks are cheap and stay enabled in production,
 * where a failure drops the current input and logs an internal error. In a simulation, it fails the
 * run.
 */
public final class Invariant {
  private Invariant() {}

  /**
   * @param rule the rule that must hold, as a sentence
   */
  public static void check(boolean condition, String rule) {
    if (!condition) {
      throw new IllegalStateException("broken invariant: " + rule);
    }
  }
}
