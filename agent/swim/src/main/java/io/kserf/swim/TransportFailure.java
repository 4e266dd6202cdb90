package io.kserf.swim;

import java.time.Duration;

/**
 * Records that a member did not respond over one of the two gossip transports. Possible causes are
 * a firewall, packet loss, or a lack of CPU time on either member.
 *
 * @param times the number of consecutive failures that were at most five minutes apart
 * @param age the time since the last failure
 */
public record TransportFailure(String member, Transport transport, int times, Duration age) {
  /** The transports that gossip uses. */
  public enum Transport {
    /** Packets, which carry probes and broadcasts. */
    UDP,
    /** Streams, which carry push/pulls. */
    TCP
  }
}
