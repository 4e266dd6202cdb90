package io.kserf.serf.query;

/**
 * Receives the acks and responses to a query of this member, on the instance's thread, in the order
 * of arrival.
 */
public interface QueryListener {
  default void onAck(String from) {}

  void onResponse(String from, byte[] payload);

  /** The deadline has passed. This is the last call. */
  void onDone();
}
