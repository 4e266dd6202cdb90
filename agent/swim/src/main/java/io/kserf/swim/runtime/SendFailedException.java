package io.kserf.swim.runtime;

import io.kserf.swim.SwimException;

/** A packet could not be sent because of the remote host or the path to it. */
public final class SendFailedException extends SwimException {
  private static final long serialVersionUID = 1L;

  public SendFailedException(String message) {
    super(message);
  }

  public SendFailedException(String message, Throwable cause) {
    super(message, cause);
  }
}
