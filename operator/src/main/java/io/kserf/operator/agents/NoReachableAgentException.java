package io.kserf.operator.agents;

/** Nothing was sent, because no agent could be reached. */
public final class NoReachableAgentException extends RuntimeException {
  /** The reason of the condition. */
  public static final String REASON = "NoReachableAgent";

  private static final long serialVersionUID = 1L;

  public NoReachableAgentException(String message) {
    super(message);
  }
}
