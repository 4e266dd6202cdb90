package io.kserf.interop;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.serf.wire.PushPullState;
import io.kserf.spectator.SpectatorConfig;
import io.kserf.spectator.ViewCollector;
import io.kserf.swim.Address;
import io.kserf.swim.Keyring;
import io.kserf.swim.wire.Message;
import io.kserf.swim.wire.StreamCodec;
import io.kserf.swim.wire.StreamFrameDecoder;
import io.kserf.swim.wire.StreamRole;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Measures the cost of {@code members -compare} in a large cluster. The members are loopback
 * addresses on which this process answers like a member. Run it with {@code kserf-bench serf}.
 */
class ComparisonBenchmark {
  private static final int MEMBERS = Integer.getInteger("compare.members", 1000);

  /** The size of the tags of a Consul client. */
  private static final int TAG_BYTES = 200;

  private final Map<InetAddress, AtomicInteger> connections = new ConcurrentHashMap<>();

  @Test
  void aLargeCluster() throws Exception {
    try (var server = new ServerSocket(0, MEMBERS, InetAddress.getByName("0.0.0.0"))) {
      byte[] answer = answer(server.getLocalPort());
      Thread.startVirtualThread(() -> serve(server, answer));
      var seed = List.of(address(0, server.getLocalPort()).toString());

      long start = System.nanoTime();
      var comparison = new ViewCollector(SpectatorConfig.of(seed)).compare();
      double seconds = (System.nanoTime() - start) / 1e9;

      assertThat(comparison.groups().getFirst().views()).hasSize(MEMBERS);
      System.err.printf(
          "==> %d members compared in %.1f s, with %d connections to each at most and %d KB from each%n",
          MEMBERS,
          seconds,
          connections.values().stream().mapToInt(AtomicInteger::get).max().orElseThrow(),
          answer.length / 1024);
    }
  }

  private void serve(ServerSocket server, byte[] answer) {
    try {
      while (true) {
        Socket socket = server.accept();
        connections
            .computeIfAbsent(socket.getLocalAddress(), _ -> new AtomicInteger())
            .incrementAndGet();
        Thread.startVirtualThread(() -> answer(socket, answer));
      }
    } catch (IOException e) {
      // The socket was closed.
    }
  }

  private static void answer(Socket connection, byte[] answer) {
    try (connection) {
      var request = new StreamFrameDecoder(StreamRole.CLIENT);
      byte[] chunk = new byte[1024];
      while (!request.isComplete()) {
        request.offer(ByteBuffer.wrap(chunk, 0, connection.getInputStream().read(chunk)));
      }
      connection.getOutputStream().write(answer);
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
  }

  private static byte[] answer(int port) {
    var random = new Random(1);
    byte[] tags = new byte[TAG_BYTES];
    random.nextBytes(tags);
    var members =
        IntStream.range(0, MEMBERS)
            .mapToObj(
                i ->
                    new Message.NodeState(
                        name(i),
                        address(i, port).ip(),
                        port,
                        tags,
                        1,
                        0,
                        new byte[] {1, 5, 2, 2, 5, 5}))
            .toList();
    Map<String, Long> statusTimes =
        IntStream.range(0, MEMBERS).boxed().collect(Collectors.toMap(i -> name(i), i -> (long) i));
    var serf = new PushPullState(MEMBERS, 1, 1, statusTimes, List.of(), 512, List.of());
    return new StreamCodec("", true, Keyring.disabled(), random)
        .encode(new Message.PushPull(false, members, serf.encode()), StreamRole.SERVER);
  }

  private static String name(int member) {
    return "member-%05d".formatted(member);
  }

  private static Address address(int member, int port) {
    return Address.ipv4(127, 80, member / 250, 1 + member % 250, port);
  }
}
