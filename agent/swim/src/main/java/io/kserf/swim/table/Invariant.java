package io.kserf.swim.table;

/**
 * Checks rules that must hold for any input. The checks are cheap and stay on in production. If one
 * fails, only the current input is dropped, and an internal error is logged; a simulation fails.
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
