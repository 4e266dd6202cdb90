package io.kserf.rpc;

import io.kserf.rpc.protocol.RpcRequest;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * A call to an agent failed. If the agent refused the call, the message is the agent's own error
 * text. Otherwise it names the address, the cause, and what to check.
 */
public final class RpcException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** Serf's text for a connection that either side has closed. Scripts may match it. */
  private static final String CLIENT_CLOSED = "client closed";

  private enum Kind {
    REFUSED,
    TIMED_OUT,
    CLOSED,
    OTHER
  }

  private final Kind kind;
  private final String reason;
  private final String advice;

  public RpcException(String message) {
    this(message, null);
  }

  public RpcException(String message, @Nullable Throwable cause) {
    this(Kind.OTHER, message, "", cause);
  }

  private RpcException(Kind kind, String reason, String advice, @Nullable Throwable cause) {
    super(advice.isEmpty() ? reason : "%s (%s)".formatted(reason, advice), cause);
    this.kind = kind;
    this.reason = reason;
    this.advice = advice;
  }

  /** The agent refused the request with this error text. */
  public static RpcException refusal(String error) {
    return new RpcException(Kind.REFUSED, error, "", null);
  }

  static RpcException failure(String reason, String advice, @Nullable Throwable cause) {
    return new RpcException(Kind.OTHER, reason, advice, cause);
  }

  static RpcException closedByClient() {
    return new RpcException(Kind.CLOSED, CLIENT_CLOSED, "", null);
  }

  static RpcException closedByAgent(String agent, Throwable cause) {
    return new RpcException(
        Kind.CLOSED,
        CLIENT_CLOSED,
        "agent %s closed the connection; check its log: it may have stopped, or run out of connections, file descriptors or threads"
            .formatted(agent),
        cause);
  }

  static RpcException timeout(
      String agent, String command, Duration timeout, TimeoutException cause) {
    // Rounded, so that repeated failures have the same message although the remaining time differs.
    double seconds = Math.max(0.1, Math.round(timeout.toNanos() / 1e8) / 10.0);
    String within =
        seconds == Math.rint(seconds) ? Long.toString((long) seconds) : Double.toString(seconds);
    return new RpcException(
        Kind.TIMED_OUT,
        "agent %s did not answer '%s' within %s s".formatted(agent, command, within),
        "it may hang, be overloaded, or still be working on an earlier request",
        cause);
  }

  /** Copies this exception, so that its stack trace shows the calling thread. */
  RpcException forCaller() {
    return new RpcException(kind, reason, advice, this);
  }

  /**
   * Returns the message without the advice, worded as in {@code serf}: {@code dial tcp
   * 127.0.0.1:7373: connect: connection refused}.
   */
  public String reason() {
    return reason;
  }

  /** Returns what the user should check; may be empty. */
  public String advice() {
    return advice;
  }

  /**
   * Whether the agent refused the request. In that case it has done nothing, and would refuse the
   * same request again. After any other failure the agent may have executed the request.
   */
  public boolean refused() {
    return kind == Kind.REFUSED;
  }

  /**
   * Whether the agent does not know the command, as with Kserf's extensions and HashiCorp's agents.
   */
  public boolean unsupportedCommand() {
    return refused() && reason.equals(RpcRequest.Unsupported.ERROR);
  }

  /** Whether the agent did not answer within the call timeout. */
  public boolean timedOut() {
    return kind == Kind.TIMED_OUT;
  }

  /** Whether the agent or the client closed the connection. */
  public boolean connectionClosed() {
    return kind == Kind.CLOSED;
  }
}
