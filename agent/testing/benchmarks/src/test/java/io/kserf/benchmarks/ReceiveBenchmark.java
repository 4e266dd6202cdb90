package io.kserf.benchmarks;

import java.time.Duration;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/** Measures how long a member takes to decode and merge a {@link TypicalPacket}. */
@State(Scope.Thread)
@BenchmarkMode(Mode.SampleTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Warmup(iterations = 5, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(2)
public class ReceiveBenchmark {
  private static final int NEW_PACKETS = 4096;
  private static final Duration BETWEEN_PACKETS = Duration.ofNanos(20_000);

  @Param PacketLayers layers;

  private ReceivingMember receiver;
  private byte[] gossip;
  private byte[] ping;
  private List<byte[]> newPackets;

  @Setup
  public void introduce() {
    var packet = new TypicalPacket();
    gossip = packet.gossip(layers);
    ping = packet.ping(layers);
    newPackets = packet.newGossip(layers, NEW_PACKETS);
    receiver = new ReceivingMember(layers.keyring());
    receiver.receive(gossip);
    receiver.settle();
  }

  /**
   * Receives messages that the member already knows. Most gossip is of this kind, because each
   * message is sent many times.
   */
  @Benchmark
  public long oldNews() {
    return receiver.receive(gossip);
  }

  /** Receives the known messages piggybacked on a ping, and answers the ping. */
  @Benchmark
  public long oldNewsAndAnswer() {
    return receiver.receive(ping);
  }

  /**
   * Receives only new messages, which change the state, are reported to the application, and are
   * gossiped on.
   */
  @Benchmark
  public long news(Newcomer newcomer) {
    newcomer.receiver.passTime(BETWEEN_PACKETS);
    return newcomer.receiver.receive(newcomer.packet);
  }

  /** Holds a member and the next packet whose messages are new to it. */
  @State(Scope.Thread)
  public static class Newcomer {
    private Iterator<byte[]> unread = Collections.emptyIterator();
    private ReceivingMember receiver;
    private byte[] packet;

    @Setup(Level.Invocation)
    public void next(ReceiveBenchmark benchmark) {
      if (!unread.hasNext()) {
        unread = benchmark.newPackets.iterator();
        receiver = new ReceivingMember(benchmark.layers.keyring());
      }
      packet = unread.next();
    }
  }
}
