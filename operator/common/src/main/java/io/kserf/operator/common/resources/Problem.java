package io.kserf.operator.common.resources;

/**
 * A reason why a resource does not match its spec.
 *
 * @param reason a CamelCase identifier for programs
 * @param message one line that says what is wrong, where, and what to do
 * @param isPermanent true if the problem lasts until a user changes something; false if it may
 *     resolve itself
 */
public record Problem(String reason, String message, boolean isPermanent) {
  /** The reason if the SerfCluster of an object does not exist. */
  public static final String CLUSTER_NOT_FOUND = "ClusterNotFound";

  public static Problem permanent(String reason, String message) {
    return new Problem(reason, message, true);
  }

  /** A problem that may resolve itself, such as an object that does not exist yet. */
  public static Problem temporary(String reason, String message) {
    return new Problem(reason, message, false);
  }
}
