package io.kserf.node.transport;

import io.kserf.swim.Address;
import org.jspecify.annotations.Nullable;

/** Receives packets and requests from the sockets, on the event loop. */
public interface InboundHandler {
  void onDatagram(Address from, byte[] datagram);

  /** Handles one complete request, and returns the response or null if there is none. */
  byte @Nullable [] onStream(Address from, byte[] request);
}
