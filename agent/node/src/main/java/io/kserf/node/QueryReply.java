package io.kserf.node;

import static java.nio.charset.StandardCharsets.UTF_8;

/** A reply to a {@link Query}. */
public sealed interface QueryReply {
  /** Returns the name of the member that sent this reply. */
  String from();

  /**
   * Confirms that a targeted member has received the query. Members send acks only if the query
   * {@linkplain io.kserf.serf.QueryParams#requestAck requests} them.
   */
  record Ack(String from) implements QueryReply {}

  /**
   * The response of the application on a member.
   *
   * @param payload shared by all readers of the query's replies, so it must not be modified
   */
  record Response(String from, byte[] payload) implements QueryReply {
    /** Returns the payload decoded as UTF-8. */
    public String text() {
      return new String(payload, UTF_8);
    }
  }
}
