package io.kserf.serf.query;

/**
 * Receives the acks and responses to a local query, on the instance's thread and in order of
 * arrival.
 */
public interface QueryListener {
  default void onAck(String from) {}

  void onResponse(String from, byte[] payload);

  /** Called when the deadline has passed. No other call follows. */
  void onDone();
}
