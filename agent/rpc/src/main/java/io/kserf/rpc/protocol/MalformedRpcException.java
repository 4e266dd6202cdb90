package io.kserf.rpc.protocol;

/**
 * Bytes that are not Serf's RPC, or that exceed its limits. After this error the start of the next
 * value is unknown, so the connection has to be closed.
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

  /** The same error, marked as one in the body that follows a header. */
  MalformedRpcException inBody() {
    return new MalformedRpcException(String.valueOf(getMessage()), true);
  }

  /** Whether the error is in a body, after a valid header. */
  public boolean isBody() {
    return body;
  }
}
