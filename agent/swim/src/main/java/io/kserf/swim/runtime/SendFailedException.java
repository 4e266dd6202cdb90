package io.kserf.swim.runtime;

import io.kserf.swim.SwimException;

/** A datagram could not be sent for a reason that lies with the remote side or the path to it. */
public final class SendFailedException extends SwimException {
  private static final long serialVersionUID = 1L;

  public SendFailedException(String message) {
    super(message);
  }

  public SendFailedException(String message, Throwable cause) {
    super(message, cause);
  }
}
