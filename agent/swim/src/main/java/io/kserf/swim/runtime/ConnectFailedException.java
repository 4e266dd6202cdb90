package io.kserf.swim.runtime;

import io.kserf.swim.SwimException;
import io.kserf.swim.wire.PortState;
import org.jspecify.annotations.Nullable;

/** A connection to a member could not be established. */
public final class ConnectFailedException extends SwimException {
  private static final long serialVersionUID = 1L;

  private final PortState port;

  /**
   * @param port the state of the remote port, or {@link PortState#UNKNOWN} if the cause is on this
   *     host
   */
  public ConnectFailedException(String message, @Nullable Throwable cause, PortState port) {
    super(message, cause);
    this.port = port;
  }

  public PortState port() {
    return port;
  }
}
