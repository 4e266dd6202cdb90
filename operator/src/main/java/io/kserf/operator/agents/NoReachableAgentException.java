package io.kserf.operator.agents;

import io.kserf.operator.common.resources.Problem;
import io.kserf.operator.common.resources.ProblemException;

/** Nothing was sent, because no agent could be reached. */
public final class NoReachableAgentException extends ProblemException {
  /** The reason of the condition. */
  public static final String REASON = "NoReachableAgent";

  private static final long serialVersionUID = 1L;

  public NoReachableAgentException(String message) {
    super(Problem.temporary(REASON, message));
  }
}
