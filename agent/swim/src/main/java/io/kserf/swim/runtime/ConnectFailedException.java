package io.kserf.swim.runtime;

import io.kserf.swim.SwimException;
import io.kserf.swim.wire.PortState;
import org.jspecify.annotations.Nullable;

/** No connection to a member was possible. */
public final class ConnectFailedException extends SwimException {
  private static final long serialVersionUID = 1L;

  private final PortState port;

  /**
   * @param port {@link PortState#UNKNOWN} if this host itself is the cause
   */
  public ConnectFailedException(String message, @Nullable Throwable cause, PortState port) {
    super(message, cause);
    this.port = port;
  }

  public PortState port() {
    return port;
  }
}
