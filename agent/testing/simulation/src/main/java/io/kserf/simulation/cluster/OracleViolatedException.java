package io.kserf.simulation.cluster;

/** A run has broken an invariant. */
public final class OracleViolatedException extends AssertionError {
  private static final long serialVersionUID = 1L;

  private final String rule;

  /**
   * @param rule the name of the invariant, identical for all its violations
   * @param what describes this violation and names the members involved
   */
  public OracleViolatedException(String rule, String what) {
    super(rule + ": " + what);
    this.rule = rule;
  }

  public String rule() {
    return rule;
  }
}
