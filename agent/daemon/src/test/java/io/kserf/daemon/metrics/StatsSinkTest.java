package io.kserf.daemon.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.swim.Log;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class StatsSinkTest {
  private static final MetricNames NAMES = MetricNames.of("web1");
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

  private final List<String> logged = new CopyOnWriteArrayList<>();
  private final Log log = (level, text) -> logged.add(level + " " + text.get());

  private static String receive(DatagramSocket socket) throws IOException {
    var packet = new DatagramPacket(new byte[65_535], 65_535);
    socket.receive(packet);
    return new String(packet.getData(), 0, packet.getLength(), StandardCharsets.UTF_8);
  }

  @Test
  void numbersThatComeTogetherAreOnePacketInTheFormOfGoMetrics() throws IOException {
    // The sink starts sending only after all values are queued.
    var address = new CompletableFuture<InetSocketAddress>();
    try (var server = new DatagramSocket(0, LOOPBACK);
        var sink = StatsSink.statsd(address::join, NAMES, log)) {
      sink.count("memberlist.udp.sent", 58);
      sink.sample("memberlist.gossip", 0.054053);
      sink.gauge("memberlist.health.score", 1);
      sink.countNamed("serf.events", "ev:x y|z\nforged:1|c");
      sink.sampleNamed("agent.invoke", "echo a:b | cat", 2.5);
      address.complete(new InetSocketAddress(LOOPBACK, server.getLocalPort()));
      assertThat(receive(server))
          .isEqualTo(
              """
              serf-agent.memberlist.udp.sent:58.000000|c
              serf-agent.memberlist.gossip:0.054053|ms
              serf-agent.web1.memberlist.health.score:1.000000|g
              serf-agent.serf.events:1.000000|c
              serf-agent.serf.events.ev_x_y_z_forged_1_c:1.000000|c
              serf-agent.agent.invoke.echo_a_b___cat:2.500000|ms
              """);
    }
  }

  @Test
  void aPacketIsNoLongerThanSerfsAndCutsNoLine() throws IOException {
    try (var server = new DatagramSocket(0, LOOPBACK);
        var sink =
            StatsSink.statsd(
                () -> new InetSocketAddress(LOOPBACK, server.getLocalPort()), NAMES, log)) {
      for (int i = 0; i < 100; i++) {
        sink.count("serf.events", i);
      }
      var lines = new ArrayList<String>();
      while (lines.size() < 100) {
        String packet = receive(server);
        assertThat(packet.length()).isLessThanOrEqualTo(StatsSink.PACKET_BYTES);
        assertThat(packet).endsWith("\n");
        lines.addAll(packet.lines().toList());
      }
      assertThat(lines).hasSize(100).last().isEqualTo("serf-agent.serf.events:99.000000|c");
    }
  }

  @Test
  void aBrokenStreamIsOpenedAgainAndLostMetricsAreReported() throws IOException {
    try (var server = new ServerSocket(0, 50, LOOPBACK);
        var sink =
            new StatsSink(
                "statsite",
                () -> SocketChannel.open(server.getLocalSocketAddress()),
                NAMES,
                log,
                Duration.ofMillis(50))) {
      try (Socket first = server.accept()) {
        sink.count("serf.events", 1);
        assertThat(reader(first).readLine()).isEqualTo("serf-agent.serf.events:1.000000|c");
        first.setSoLinger(true, 0);
      }
      await()
          .until(
              () -> {
                sink.count("serf.events", 2);
                return !logged.isEmpty();
              });
      assertThat(logged.getFirst())
          .startsWith("ERR agent: Error sending metrics to statsite, dropping them until");
      try (Socket second = server.accept()) {
        await()
            .until(
                () -> {
                  sink.count("serf.events", 3);
                  return logged.size() > 1;
                });
        assertThat(reader(second).readLine()).startsWith("serf-agent.serf.events:");
        assertThat(logged.get(1)).startsWith("WARN agent: Sending metrics to statsite again; ");
      }
    }
  }

  private static BufferedReader reader(Socket socket) throws IOException {
    return new BufferedReader(
        new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
  }

  @Test
  void aHangingServerBlocksNoCaller() {
    var never = new CountDownLatch(1);
    StatsSink.Dial hanging =
        () -> {
          try {
            never.await();
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          }
          throw new IOException("interrupted");
        };
    try (var sink = new StatsSink("statsd", hanging, NAMES, log, Duration.ofMillis(50))) {
      for (int i = 0; i < 2 * StatsSink.BACKLOG; i++) {
        sink.count("serf.events", 1);
      }
      assertThat(sink.dropped()).isEqualTo(StatsSink.BACKLOG);
    }
  }

  @Test
  void aServerThatIsNotThereIsLogged() {
    try (var sink = StatsSink.statsd(() -> new InetSocketAddress(LOOPBACK, 1), NAMES, log)) {
      await()
          .until(
              () -> {
                sink.count("serf.events", 1);
                return !logged.isEmpty();
              });
      assertThat(logged.getFirst())
          .startsWith("ERR agent: Error sending metrics to statsd")
          .endsWith("connection refused");
    }
  }

  @Test
  void furtherAttemptsThatFailAreNotLogged() {
    var attempts = new AtomicInteger();
    StatsSink.Dial dial =
        () -> {
          attempts.incrementAndGet();
          return new UnreachablePort();
        };
    try (var sink = new StatsSink("statsd", dial, NAMES, log, Duration.ofMillis(10))) {
      await()
          .pollInterval(Duration.ofMillis(10))
          .until(
              () -> {
                for (int i = 0; i < 100; i++) { // More than one packet.
                  sink.count("serf.events", 1);
                }
                return attempts.get() > 3;
              });
      assertThat(logged).hasSize(1);
    }
  }

  /** As over UDP: after the first packet the kernel knows that no socket receives it. */
  private static final class UnreachablePort implements WritableByteChannel {
    private boolean tried;

    @Override
    public int write(ByteBuffer packet) throws IOException {
      if (tried) {
        throw new PortUnreachableException();
      }
      tried = true;
      int length = packet.remaining();
      packet.position(packet.limit());
      return length;
    }

    @Override
    public boolean isOpen() {
      return true;
    }

    @Override
    public void close() {}
  }
}
