package io.kserf.simulation.scenario;

import io.kserf.simulation.TrafficWatch;
import io.kserf.simulation.cluster.VirtualCluster;
import io.kserf.simulation.measurement.Measurement;
import io.kserf.simulation.measurement.Report;
import io.kserf.swim.Address;
import io.kserf.swim.Keyring;
import io.kserf.swim.MalformedMessageException;
import io.kserf.swim.wire.Message;
import io.kserf.swim.wire.MessageCodec;
import io.kserf.swim.wire.PacketCodec;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * Measures how many bytes per second cross between zones, where traffic costs money, and breaks
 * them down by purpose.
 */
final class Zones {
  private static final int[] EVENTS_PER_MINUTE = {0, 1, 60};

  static final Scenario SCENARIO =
      new Scenario(
          "zones",
          "a cluster in several zones: bytes per second between zones",
          Options.of(60, 1, Duration.ofMinutes(5)).with("zones", 2),
          Zones::run);

  private Zones() {}

  private static void run(Options options, Report report) {
    int zones = (int) options.number("zones");
    options.requireNodes(zones);
    report.setColumns(
        "nodes",
        "zones",
        "events per minute",
        "pings",
        "coordinates",
        "gossip",
        "push/pull",
        "all");
    for (int run = 0; run < options.runs(); run++) {
      report.progress("forming a cluster");
      var cluster =
          ClusterSetup.formed(
              options,
              options.seed() + run,
              config -> config.withWireOptions(config.wireOptions().withCompression(true)));
      for (int events : EVENTS_PER_MINUTE) {
        report.progress("%d events per minute".formatted(events));
        var meter = new Meter(cluster, zones);
        cluster.network().watch(meter);
        sendEvents(cluster, events, options.duration());
        double seconds = options.duration().toMillis() / 1000.0;
        report.addRow(
            options.nodes(),
            zones,
            events,
            kilobytes(meter.sum(Purpose.PING) / seconds),
            kilobytes(meter.sum(Purpose.COORDINATE) / seconds),
            kilobytes(meter.sum(Purpose.GOSSIP) / seconds),
            kilobytes(meter.sum(Purpose.PUSH_PULL) / seconds),
            kilobytes(meter.sum(Purpose.values()) / seconds));
      }
    }
  }

  /** Each event comes from a random member. */
  private static void sendEvents(VirtualCluster cluster, int perMinute, Duration duration) {
    long count = perMinute * duration.toSeconds() / 60;
    for (int i = 0; i < count; i++) {
      int sender = cluster.random().nextInt(cluster.hosts().size());
      cluster.process(sender).serf().userEvent("event-" + i, new byte[64], false);
      cluster.run(duration.dividedBy(count));
    }
    if (count == 0) {
      cluster.run(duration);
    }
  }

  private static Measurement kilobytes(double bytes) {
    return new Measurement(bytes / 1000, "kB", 1);
  }

  private enum Purpose {
    PING,
    COORDINATE,
    GOSSIP,
    PUSH_PULL
  }

  /** Sums the traffic between zones. Each message is charged its share of the packet's size. */
  private static final class Meter implements TrafficWatch {
    private final Map<Address, Integer> zones = new HashMap<>();
    private final Map<Purpose, Double> bytes = new EnumMap<>(Purpose.class);
    private final PacketCodec codec =
        new PacketCodec("", false, Keyring.disabled(), new SplittableRandom(0));

    Meter(VirtualCluster cluster, int count) {
      cluster.hosts().forEach(host -> zones.put(host.address(), zones.size() % count));
    }

    double sum(Purpose... purposes) {
      return Stream.of(purposes).mapToDouble(purpose -> bytes.getOrDefault(purpose, 0.0)).sum();
    }

    private boolean crosses(Address from, Address to) {
      return !Objects.equals(zones.get(from), zones.get(to));
    }

    @Override
    public void onStreamMessage(Address from, Address to, int bytesSent) {
      if (crosses(from, to)) {
        bytes.merge(Purpose.PUSH_PULL, (double) bytesSent, Double::sum);
      }
    }

    @Override
    public void onDatagram(Address from, Address to, byte[] datagram, int bytesSent) {
      if (!crosses(from, to)) {
        return;
      }
      var content = new Content();
      codec.decode(datagram, content);
      double total = content.lengths.values().stream().mapToInt(Integer::intValue).sum();
      content.lengths.forEach(
          (purpose, length) -> bytes.merge(purpose, bytesSent * length / total, Double::sum));
    }
  }

  /** The bytes of a packet's messages. */
  private static final class Content implements PacketCodec.Sink {
    private final Map<Purpose, Integer> lengths = new EnumMap<>(Purpose.class);

    @Override
    public void onMessage(Message message) {
      int length = MessageCodec.encode(message).length;
      switch (message) {
        case Message.Ack(_, byte[] coordinate) when coordinate != null -> {
          add(Purpose.COORDINATE, coordinate.length);
          add(Purpose.PING, length - coordinate.length);
        }
        case Message.Ping _, Message.IndirectPing _, Message.Ack _, Message.Nack _ ->
            add(Purpose.PING, length);
        default -> add(Purpose.GOSSIP, length);
      }
    }

    private void add(Purpose purpose, int length) {
      lengths.merge(purpose, length, Integer::sum);
    }

    @Override
    public void onMalformed(MalformedMessageException cause) {
      throw cause;
    }
  }
}
