package io.kserf.cli.kubectl;

/** Kubernetes denies access, or does not have the object. */
public final class KubectlException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final String advice;

  /**
   * @param advice what to do, in one line; may be empty
   */
  KubectlException(String message, String advice) {
    super(message);
    this.advice = advice;
  }

  public String advice() {
    return advice;
  }
}
