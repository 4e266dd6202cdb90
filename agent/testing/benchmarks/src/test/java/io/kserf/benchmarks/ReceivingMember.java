package io.kserf.benchmarks;

import io.kserf.serf.instance.SerfInstance;
import io.kserf.serf.runtime.SerfEngineConfig;
import io.kserf.serf.snapshot.Snapshot;
import io.kserf.simulation.VirtualTime;
import io.kserf.swim.Address;
import io.kserf.swim.Keyring;
import io.kserf.swim.Log;
import io.kserf.swim.SwimConfig;
import io.kserf.swim.SwimConfig.Profile;
import io.kserf.swim.Telemetry;
import io.kserf.swim.runtime.CompletionHandler;
import io.kserf.swim.runtime.Network;
import io.kserf.swim.runtime.Timers;
import io.kserf.swim.table.Identities;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * A member with an agent's settings, on a network that takes every datagram and never answers. Time
 * passes only in {@link #passTime} and {@link #settle}.
 */
final class ReceivingMember {
  private static final Duration GOSSIP_INTERVAL = Duration.ofMillis(200);

  private final VirtualTime time = new VirtualTime();
  private final SerfInstance serf;
  private long sent;
  private long events;

  ReceivingMember(Keyring keyring) {
    var config = SwimConfig.of(Profile.LAN, TypicalPacket.RECEIVER, TypicalPacket.RECEIVER_ADDRESS);
    this.serf =
        new SerfInstance(
            SerfEngineConfig.library(Map.of()),
            config,
            keyring,
            Snapshot.none(),
            new SilentNetwork(),
            new VirtualTimers(),
            event -> events++,
            Log.silent(),
            Telemetry.none(),
            Identities.unshared(),
            new SplittableRandom(1),
            new SecureRandom());
    serf.start();
  }

  /**
   * Receives a copy of the packet, because each real packet has its own array.
   *
   * @return the number of packets that the member has sent so far
   */
  long receive(byte[] datagram) {
    serf.onDatagram(TypicalPacket.SENDER_ADDRESS, datagram.clone());
    return sent;
  }

  void passTime(Duration duration) {
    time.run(duration);
  }

  /**
   * Lets time pass until all changes were gossiped, so that afterwards only received packets cause
   * work.
   */
  void settle() {
    long before;
    do {
      before = sent;
      time.run(GOSSIP_INTERVAL);
    } while (sent > before);
  }

  int members() {
    return serf.members().size();
  }

  /** Member and user events that the application has received. */
  long events() {
    return events;
  }

  private final class SilentNetwork implements Network {
    @Override
    public void send(Address to, byte[] datagram) {
      sent++;
    }

    @Override
    public void exchange(
        Address to, byte[] request, Duration timeout, CompletionHandler<byte[]> reply) {}
  }

  private final class VirtualTimers implements Timers {
    @Override
    public long nowNanos() {
      return time.nowNanos();
    }

    @Override
    public long epochMicros() {
      return time.epochMicros();
    }

    @Override
    public ScheduledTask after(long delayNanos, Runnable task) {
      return time.after(delayNanos, task);
    }
  }
}
