package io.kserf.rpc.protocol;

/**
 * The peer sent bytes that are not valid Serf RPC, or that exceed a limit. The start of the next
 * value is then unknown, so the connection must be closed.
 */
public final class MalformedRpcException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final boolean body;

  public MalformedRpcException(String message) {
    this(message, false);
  }

  private MalformedRpcException(String message, boolean body) {
    super(message);
    this.body = body;
  }

  /** Returns a copy that is marked as an error in a body. */
  MalformedRpcException inBody() {
    return new MalformedRpcException(String.valueOf(getMessage()), true);
  }

  /** Whether the error is in a body, after a valid header. */
  public boolean isBody() {
    return body;
  }
}
