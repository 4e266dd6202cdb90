package io.kserf.benchmarks;

import io.kserf.serf.instance.SerfInstance;
import io.kserf.serf.runtime.SerfEngineConfig;
import io.kserf.serf.snapshot.Snapshot;
import io.kserf.serf.wire.WireCoordinate;
import io.kserf.swim.Address;
import io.kserf.swim.Keyring;
import io.kserf.swim.Log;
import io.kserf.swim.MalformedMessageException;
import io.kserf.swim.SwimConfig;
import io.kserf.swim.SwimConfig.Profile;
import io.kserf.swim.Telemetry;
import io.kserf.swim.Timing;
import io.kserf.swim.runtime.CompletionHandler;
import io.kserf.swim.runtime.Network;
import io.kserf.swim.runtime.Timers;
import io.kserf.swim.table.Identities;
import io.kserf.swim.wire.Message;
import io.kserf.swim.wire.MessageCodec;
import io.kserf.swim.wire.PacketCodec;
import java.time.Duration;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * A member with an agent's settings that receives other members by push/pull. On its network all
 * pings are answered, and everything else is lost.
 */
final class MeasuredMember implements Network, Timers {
  /** 2026-07-01. */
  private static final long EPOCH_MICROS = 1_782_864_000_000_000L;

  private static final Duration TICK = Duration.ofMillis(200);
  private static final Duration COALESCING = Duration.ofSeconds(4);
  private static final Duration ROUND_TRIP = Duration.ofMillis(1);
  private static final byte[] COORDINATE =
      new WireCoordinate(new double[8], 1.5, 0, 1e-5).toAckPayload();

  private final BareTime time = new BareTime();
  private final PacketCodec packets =
      new PacketCodec("", false, Keyring.disabled(), new SplittableRandom(1));
  private final SerfInstance serf;
  private long sent;

  /**
   * @param probes whether it probes the members that it knows, and so learns their coordinates
   */
  MeasuredMember(int number, Identities identities, boolean probes) {
    SwimConfig lan = SwimConfig.of(Profile.LAN, "onlooker-" + number, ManyPeers.address(~number));
    this.serf =
        new SerfInstance(
            SerfEngineConfig.agent(Map.of("role", "onlooker")),
            new SwimConfig(
                lan.name(),
                lan.advertise(),
                lan.protocolCurrent(),
                lan.wireOptions(),
                timing(lan.timing(), probes),
                lan.allowedSources(),
                lan.pacing(),
                lan.detection()),
            Keyring.disabled(),
            Snapshot.none(),
            this,
            this,
            event -> {},
            Log.silent(),
            Telemetry.none(),
            identities,
            new SplittableRandom(number),
            new SplittableRandom(number));
    serf.start();
  }

  /**
   * Reduces retransmissions, because no member receives the broadcasts and only the memory use
   * afterwards is measured.
   */
  private static Timing timing(Timing lan, boolean probes) {
    return new Timing(
        lan.tcpTimeout(),
        lan.indirectChecks(),
        1,
        lan.suspicionMult(),
        lan.suspicionMaxTimeoutMult(),
        Duration.ZERO,
        probes ? lan.probeInterval() : Duration.ZERO,
        lan.probeTimeout(),
        lan.awarenessMaxMultiplier(),
        lan.gossipInterval(),
        lan.gossipNodes(),
        lan.gossipToTheDeadTime());
  }

  /** Receives a push/pull, and runs until all its changes were gossiped and reported as events. */
  void receive(byte[] pushPull) {
    if (serf.onStream(ManyPeers.address(1), pushPull) == null) {
      throw new IllegalStateException("the push/pull was not answered");
    }
    long before;
    do {
      before = sent;
      time.run(TICK);
    } while (sent > before);
    time.run(COALESCING);
  }

  void passTime(Duration duration) {
    time.run(duration);
  }

  /** Returns the number of members that are considered alive, including this member. */
  int aliveMembers() {
    return (int) serf.members().stream().filter(member -> member.isAlive()).count();
  }

  /** Returns the number of known members in any state, including this member. */
  int members() {
    return serf.members().size();
  }

  boolean hasCoordinateOf(String name) {
    return serf.coordinate(name) != null;
  }

  @Override
  public void send(Address to, byte[] datagram) {
    sent++;
    packets.decode(datagram, new Answer(to));
  }

  @Override
  public void exchange(
      Address to, byte[] request, Duration timeout, CompletionHandler<byte[]> reply) {}

  @Override
  public long nowNanos() {
    return time.nowNanos();
  }

  @Override
  public long epochMicros() {
    return EPOCH_MICROS + time.nowNanos() / 1_000;
  }

  @Override
  public ScheduledTask after(long delayNanos, Runnable task) {
    return time.after(delayNanos, task);
  }

  private final class Answer implements PacketCodec.Sink {
    private final Address from;

    Answer(Address from) {
      this.from = from;
    }

    @Override
    public void onMessage(Message message) {
      if (message instanceof Message.Ping ping) {
        byte[] ack = MessageCodec.encode(new Message.Ack(ping.seqNo(), COORDINATE));
        time.after(ROUND_TRIP.toNanos(), () -> serf.onDatagram(from, packets.encode(ack, false)));
      }
    }

    @Override
    public void onMalformed(MalformedMessageException cause) {
      throw cause;
    }
  }
}
