package io.kserf.swim;

import org.jspecify.annotations.Nullable;

/**
 * An operation failed. The message says what failed, where, and what to do, so it can be shown to
 * users.
 */
public class SwimException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public SwimException(String message) {
    super(message);
  }

  public SwimException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
