package io.kserf.simulation;

import io.kserf.swim.Address;

/**
 * Receives what hosts send, lost packets included. All sizes include headers, see {@link Traffic}.
 */
public interface TrafficWatch {
  default void onDatagram(Address from, Address to, byte[] datagram, int bytesSent) {}

  /** One side of a stream has sent its message. */
  default void onStreamMessage(Address from, Address to, int bytesSent) {}
}
