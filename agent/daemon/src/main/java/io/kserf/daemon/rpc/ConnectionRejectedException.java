package io.kserf.daemon.rpc;

/** The server must close the connection because of a request. The message is written to the log. */
public final class ConnectionRejectedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  ConnectionRejectedException(String message) {
    super(message);
  }
}
