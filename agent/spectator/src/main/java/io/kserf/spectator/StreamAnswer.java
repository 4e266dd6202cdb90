package io.kserf.spectator;

import io.kserf.swim.wire.Message;

/** How a peer answered a {@link StreamRequest}. */
public sealed interface StreamAnswer {
  /** It answered, in clear or encrypted with our key, as the request was. */
  record Answered(Message message) implements StreamAnswer {}

  /** It answered with a message that is encrypted with another key than ours. */
  record UnknownKey() implements StreamAnswer {}

  /**
   * It refused the request.
   *
   * @param underOurKey whether the error was encrypted with one of our keys
   */
  record Rejected(String error, boolean underOurKey) implements StreamAnswer {}

  /** It accepted the request and closed the connection without an answer. */
  record Closed() implements StreamAnswer {}

  /** It sent something that is not a memberlist message. */
  record NotMemberlist(String why) implements StreamAnswer {}

  /** No process listens at the port. */
  record Refused() implements StreamAnswer {}

  /** There was no connection within the time. */
  record Silent() implements StreamAnswer {}

  /** It accepted the connection, and sent nothing within the time. */
  record Hung() implements StreamAnswer {}

  /** The connection failed in another way. */
  record Broken(String why) implements StreamAnswer {}
}
