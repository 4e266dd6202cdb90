package io.kserf.simulation.cluster;

/** A run has broken an invariant. */
public final class OracleViolatedException extends AssertionError {
  private static final long serialVersionUID = 1L;

  private final String rule;

  /**
   * @param rule the same text for all violations of one rule
   * @param what the violation, with its members
   */
  public OracleViolatedException(String rule, String what) {
    super(rule + ": " + what);
    this.rule = rule;
  }

  public String rule() {
    return rule;
  }
}
