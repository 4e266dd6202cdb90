package io.kserf.benchmarks;

import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.locks.LockSupport;

/**
 * Measures the CPU time and allocations of a member at a steady rate of typical packets. One packet
 * in 100 contains only new messages.
 */
final class SustainedLoad {
  static final String HEADER =
      "%-26s %12s %12s %12s %12s %14s %14s"
          .formatted(
              "50,000 packets/s",
              "packets/s",
              "% of a core",
              "us/packet",
              "bytes/packet",
              "collections/s",
              "% of the time");

  private static final int PACKETS_PER_SECOND = 50_000;
  private static final int PACKETS_A_BURST = 50;
  private static final int PACKETS_PER_NEW_ONE = 100;
  private static final long BURST_NANOS = 1_000_000_000L * PACKETS_A_BURST / PACKETS_PER_SECOND;

  private final PacketLayers layers;
  private final byte[] knownPacket;
  private final List<byte[]> newPackets;
  private final ReceivingMember receiver;
  private final int bursts;

  SustainedLoad(PacketLayers layers, Duration duration) {
    this.layers = layers;
    this.bursts = Math.toIntExact(duration.toNanos() / BURST_NANOS);
    var packet = new TypicalPacket();
    this.knownPacket = packet.gossip(layers);
    this.newPackets =
        packet.newGossip(layers, 2 * (bursts * PACKETS_A_BURST / PACKETS_PER_NEW_ONE + 1));
    this.receiver = new ReceivingMember(layers.keyring());
  }

  /** Warms up, measures for the same duration, and returns one line of results. */
  String run() {
    var unread = newPackets.iterator();
    feed(unread);
    ResourceUsage before = ResourceUsage.now();
    feed(unread);
    return line(ResourceUsage.now().since(before));
  }

  private void feed(Iterator<byte[]> unread) {
    long due = System.nanoTime();
    for (int burst = 0; burst < bursts; burst++) {
      for (int i = 0; i < PACKETS_A_BURST; i++) {
        boolean isNew = (burst * PACKETS_A_BURST + i) % PACKETS_PER_NEW_ONE == 0;
        receiver.receive(isNew ? unread.next() : knownPacket);
      }
      receiver.passTime(Duration.ofNanos(BURST_NANOS));
      due += BURST_NANOS;
      while (System.nanoTime() < due) {
        LockSupport.parkNanos(due - System.nanoTime());
      }
    }
  }

  private String line(ResourceUsage used) {
    double seconds = used.wallNanos() / 1e9;
    long packets = (long) bursts * PACKETS_A_BURST;
    return String.format(
        Locale.ROOT,
        "%-26s %,12.0f %12.1f %12.2f %,12.0f %14.1f %14.2f",
        layers,
        packets / seconds,
        100.0 * used.cpuNanos() / used.wallNanos(),
        used.cpuNanos() / 1e3 / packets,
        (double) used.allocatedBytes() / packets,
        used.collections() / seconds,
        used.collectionMillis() / 10.0 / seconds);
  }
}
