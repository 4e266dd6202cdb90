package io.kserf.benchmarks;

import io.kserf.swim.MalformedMessageException;
import io.kserf.swim.wire.Message;
import io.kserf.swim.wire.PacketCodec;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;
import org.openjdk.jmh.infra.Blackhole;

/** Decodes a {@link TypicalPacket}, and encodes its compound message. */
@State(Scope.Thread)
@BenchmarkMode(Mode.SampleTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Warmup(iterations = 5, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(2)
public class CodecBenchmark {
  @Param PacketLayers layers;

  private PacketCodec codec;
  private List<byte[]> compounds;
  private int next;
  private byte[] datagram;

  @Setup
  public void seal() {
    var packet = new TypicalPacket();
    codec = layers.codec();
    compounds = packet.compounds(64);
    datagram = packet.gossip(layers);
  }

  /** Removes all layers and decodes every message. */
  @Benchmark
  public void open(Blackhole messages) {
    codec.decode(datagram, new Consumer(messages));
  }

  /** Adds all layers. Each call uses a different compound, because repeated packets are cached. */
  @Benchmark
  public byte[] sealAsGossip() {
    next = (next + 1) % compounds.size();
    return codec.encode(compounds.get(next), true);
  }

  private record Consumer(Blackhole messages) implements PacketCodec.Sink {
    @Override
    public void onMessage(Message message) {
      messages.consume(message);
    }

    @Override
    public void onMalformed(MalformedMessageException cause) {
      throw cause;
    }
  }
}
