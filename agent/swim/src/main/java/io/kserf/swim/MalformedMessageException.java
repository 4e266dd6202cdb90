package io.kserf.swim;

/**
 * Bytes from the network do not form a valid message. This exception has no stack trace, because
 * invalid input can arrive as fast as the network allows.
 */
public final class MalformedMessageException extends SwimException {
  private static final long serialVersionUID = 1L;

  private final DropReason dropReason;
  private final boolean isReportedToPeer;
  private final String failure;

  public MalformedMessageException(String message) {
    this(DropReason.MALFORMED, message);
  }

  public MalformedMessageException(DropReason dropReason, String message) {
    this(dropReason, message, false, "");
  }

  private MalformedMessageException(
      DropReason dropReason, String message, boolean isReportedToPeer, String failure) {
    super(message);
    this.dropReason = dropReason;
    this.isReportedToPeer = isReportedToPeer;
    this.failure = failure;
  }

  /** Creates an error about the outer layers of a stream. Its message is sent back to the peer. */
  public static MalformedMessageException reportedToPeer(DropReason dropReason, String message) {
    return new MalformedMessageException(dropReason, message, true, "");
  }

  /**
   * Returns a copy of this error with the prefix that Serf logs, such as {@code Failed to decode
   * ping}.
   */
  public MalformedMessageException causing(String namedFailure) {
    return new MalformedMessageException(
        dropReason, String.valueOf(getMessage()), isReportedToPeer, namedFailure);
  }

  /** Returns the failed operation and its cause, in the format of Serf's log. */
  public String logText() {
    return failure.isEmpty() ? String.valueOf(getMessage()) : failure + ": " + getMessage();
  }

  public DropReason reason() {
    return dropReason;
  }

  /**
   * Returns whether Serf answers this error on an accepted stream with an error response that
   * contains the message. Otherwise, Serf closes the stream without a response.
   */
  public boolean isReportedToPeer() {
    return isReportedToPeer;
  }

  @Override
  public synchronized Throwable fillInStackTrace() {
    return this;
  }
}
