package io.kserf.node.transport;

import io.kserf.swim.Address;
import org.jspecify.annotations.Nullable;

/** Receives packets and requests from the sockets, on the event loop. */
public interface InboundHandler {
  void onDatagram(Address from, byte[] datagram);

  /** Returns the answer to one whole message of an accepted stream, or null for none. */
  byte @Nullable [] onStream(Address from, byte[] request);
}
