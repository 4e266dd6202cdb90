package io.kserf.swim.gossip;

import io.kserf.swim.Address;
import java.util.Arrays;

/**
 * Limits the traffic that this member sends to non-members. A forged packet can name any address as
 * its sender, so without a limit an attacker could use the cluster to flood other hosts.
 *
 * <p>Each IP address is hashed to one of a fixed number of token buckets. A bucket is stored as the
 * time at which it is full again. The buckets take 8 KiB.
 */
public final class AmplificationLimiter {
  /** The average rate for one IP address, which allows about 30 replies per second. */
  static final int BYTES_PER_SECOND = 4096;

  /** The largest burst, which is available after one idle second. */
  static final int BURST_BYTES = BYTES_PER_SECOND;

  private static final int BUCKETS = 1024;
  private static final long NANOS_PER_BYTE = 1_000_000_000 / BYTES_PER_SECOND;
  private static final long BURST_NANOS = BURST_BYTES * NANOS_PER_BYTE;

  private final long[] fullAtNanos = new long[BUCKETS];

  /** Takes {@code bytes} from the budget of an address. Returns false if too little is left. */
  boolean take(Address to, int bytes, long nowNanos) {
    int bucket = bucket(to);
    long fullAt = Math.max(fullAtNanos[bucket], nowNanos) + bytes * NANOS_PER_BYTE;
    if (fullAt - nowNanos > BURST_NANOS) {
      return false;
    }
    fullAtNanos[bucket] = fullAt;
    return true;
  }

  /** Ignores the port, because a host can be flooded on any port. */
  private int bucket(Address to) {
    byte[] ip = to.ip();
    // Both forms of an IPv4 address are the same host, so only the last four bytes are hashed.
    int hash = Arrays.hashCode(Arrays.copyOfRange(ip, Math.max(ip.length - 4, 0), ip.length));
    int mixed = hash * 0x9e37_79b9;
    return (mixed ^ mixed >>> 15) & BUCKETS - 1;
  }
}
