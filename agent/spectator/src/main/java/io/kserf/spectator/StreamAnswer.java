package io.kserf.spectator;

import io.kserf.swim.wire.Message;

/** How a peer answered a {@link StreamRequest}. */
public sealed interface StreamAnswer {
  /** The peer answered, either in cleartext or with our key, matching the request. */
  record Answered(Message message) implements StreamAnswer {}

  /** The peer's answer is encrypted with a key that we do not have. */
  record UnknownKey() implements StreamAnswer {}

  /**
   * The peer rejected the request.
   *
   * @param underOurKey whether the error was encrypted with one of our keys
   */
  record Rejected(String error, boolean underOurKey) implements StreamAnswer {}

  /** The peer accepted the connection and closed it without an answer. */
  record Closed() implements StreamAnswer {}

  /** The peer sent something that is not a memberlist message. */
  record NotMemberlist(String why) implements StreamAnswer {}

  /** No process listens on the port. */
  record Refused() implements StreamAnswer {}

  /** The connection attempt timed out. */
  record Silent() implements StreamAnswer {}

  /** The peer accepted the connection but sent nothing before the timeout. */
  record Hung() implements StreamAnswer {}

  /** The connection failed in another way. */
  record Broken(String why) implements StreamAnswer {}
}
