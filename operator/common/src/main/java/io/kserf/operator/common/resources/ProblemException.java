package io.kserf.operator.common.resources;

/** Aborts work on a resource because of a {@link Problem}, which its status then reports. */
public class ProblemException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final transient Problem problem;

  public ProblemException(Problem problem) {
    super(problem.message(), null, false, false);
    this.problem = problem;
  }

  public static ProblemException permanent(String reason, String message) {
    return new ProblemException(Problem.permanent(reason, message));
  }

  public static ProblemException temporary(String reason, String message) {
    return new ProblemException(Problem.temporary(reason, message));
  }

  public Problem problem() {
    return problem;
  }
}
