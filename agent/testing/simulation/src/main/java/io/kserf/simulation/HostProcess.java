package io.kserf.simulation;

import io.kserf.swim.Address;
import org.jspecify.annotations.Nullable;

/** An engine that runs on a host. It is not notified of a crash. */
public interface HostProcess {
  void start();

  void onDatagram(Address from, byte[] datagram);

  /** The answer to one complete message of an accepted stream, or null to only close it. */
  byte @Nullable [] onStream(Address from, byte[] request);
}
