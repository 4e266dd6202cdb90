package io.kserf.rpc.tls;

import org.jspecify.annotations.Nullable;

/**
 * A TLS file cannot be used, or the peer has no valid certificate. The message is one line that
 * names the file or server, the problem, and what to do.
 */
public final class TlsException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final String reason;
  private final String advice;

  TlsException(String reason, String advice, @Nullable Throwable cause) {
    super(advice.isEmpty() ? reason : "%s (%s)".formatted(reason, advice), cause);
    this.reason = reason;
    this.advice = advice;
  }

  /** Returns the message without the advice. */
  public String reason() {
    return reason;
  }

  /** Returns what the user should check; may be empty. */
  public String advice() {
    return advice;
  }
}
