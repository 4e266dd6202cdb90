package io.kserf.simulation;

import io.kserf.swim.Address;
import org.jspecify.annotations.Nullable;

/** An engine that runs on a host. It is not notified of a crash. */
public interface HostProcess {
  void start();

  void onDatagram(Address from, byte[] datagram);

  /**
   * Returns the reply to a complete stream message, or null to close the stream without a reply.
   */
  byte @Nullable [] onStream(Address from, byte[] request);
}
