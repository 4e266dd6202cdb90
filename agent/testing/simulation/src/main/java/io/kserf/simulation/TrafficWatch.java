package io.kserf.simulation;

import io.kserf.swim.Address;

/**
 * Observes everything that hosts send, including packets that are then lost. All sizes include
 * headers.
 */
public interface TrafficWatch {
  default void onDatagram(Address from, Address to, byte[] datagram, int bytesSent) {}

  /** One side of a stream has sent its message. */
  default void onStreamMessage(Address from, Address to, int bytesSent) {}
}
