package io.kserf.serf;

import org.jspecify.annotations.Nullable;

/**
 * A request to Serf failed. If HashiCorp's Serf reports the same error, the message is identical.
 */
public final class SerfException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public SerfException(String message) {
    super(message);
  }

  public SerfException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
