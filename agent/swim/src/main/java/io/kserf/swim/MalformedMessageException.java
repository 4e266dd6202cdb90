package io.kserf.swim;

/**
 * Bytes from the network are not a valid message. The text says why. There is no stack trace,
 * because such bytes may arrive as fast as the network allows.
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

  /**
   * An error in the layers before a stream's message. It is reported to the peer with this text.
   */
  public static MalformedMessageException reportedToPeer(DropReason dropReason, String message) {
    return new MalformedMessageException(dropReason, message, true, "");
  }

  /** The same error, but reported to the peer. */
  public MalformedMessageException asReportedToPeer() {
    return reportedToPeer(dropReason, String.valueOf(getMessage()));
  }

  /**
   * The same error as the cause of a failure in Serf's log, such as {@code Failed to decode ping}.
   */
  public MalformedMessageException causing(String namedFailure) {
    return new MalformedMessageException(
        dropReason, String.valueOf(getMessage()), isReportedToPeer, namedFailure);
  }

  /** What failed, and why, as in Serf's log. */
  public String logText() {
    return failure.isEmpty() ? String.valueOf(getMessage()) : failure + ": " + getMessage();
  }

  public DropReason reason() {
    return dropReason;
  }

  /**
   * Whether Serf answers these bytes, on an accepted stream, with an error response of this text.
   * Otherwise it closes the stream without an answer.
   */
  public boolean isReportedToPeer() {
    return isReportedToPeer;
  }

  @Override
  public synchronized Throwable fillInStackTrace() {
    return this;
  }
}
