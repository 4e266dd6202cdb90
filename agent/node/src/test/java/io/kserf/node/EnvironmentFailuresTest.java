package io.kserf.node;

import static io.kserf.node.Members.SOON;
import static io.kserf.node.Members.addressOf;
import static io.kserf.node.Members.awaitStatus;
import static io.kserf.node.Members.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kserf.node.address.HostPort;
import io.kserf.node.address.SocketAddresses;
import io.kserf.node.transport.BareSockets;
import io.kserf.serf.MemberStatus;
import io.kserf.serf.SerfException;
import io.kserf.swim.Log;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Failures around a member are reported in one line, and do not stop it. */
class EnvironmentFailuresTest {
  @RegisterExtension final Members members = new Members("127.71.7");

  private static SocketAddress socketOf(Serf serf) {
    return SocketAddresses.toSocket(serf.localMember().address());
  }

  @Test
  void aTakenPortFailsTheStartAndLeavesNothingBehind() {
    Serf first = members.start("first");
    String address = addressOf(first);

    assertThatThrownBy(() -> Serf.create(members.config("rival").bind(address)))
        .isInstanceOf(SerfException.class)
        .hasMessageContaining("listen tcp %s: bind: address already in use", address);
    assertThat(threadsOf("rival")).isEmpty();
  }

  @Test
  void tagsThatAreTooLongFailTheStartAndLeaveNothingBehind() {
    assertThatThrownBy(() -> members.start("long", config -> config.tag("t", "x".repeat(600))))
        .hasMessage("Encoded length of tags exceeds limit of 512 bytes");
    await().atMost(SOON).until(() -> threadsOf("long").isEmpty());
    members.start("long").close();
  }

  @Test
  void anErrorWhileStartingFailsTheStartAndLeavesNothingBehind() {
    String address = "127.71.7.98:" + Members.PORT;
    Log broken =
        (level, message) -> {
          throw new NoClassDefFoundError("io/kserf/Gone");
        };

    assertThatThrownBy(() -> Serf.create(members.config("broken").bind(address).log(broken)))
        .isInstanceOf(SerfException.class)
        .hasMessageContaining("NoClassDefFoundError: io/kserf/Gone");

    await().atMost(SOON).until(() -> threadsOf("broken").isEmpty());
    members.start("after", config -> config.bind(address));
  }

  @Test
  void anUnreachableSeedIsReportedWithWhatToCheck() {
    Serf a = members.start("a");

    assertThatThrownBy(() -> a.join(List.of("127.71.7.99:7946")))
        .isInstanceOf(SerfException.class)
        .hasMessage(
            "1 error occurred:\n\t* failed to join 127.71.7.99:7946: dial tcp 127.71.7.99:7946:"
                + " connect: connection refused (is an agent running there, and is port 7946/tcp"
                + " open on both hosts?)\n\n");
  }

  @Test
  void oneReachableSeedOfManyIsEnough() {
    Serf a = members.start("a");
    Serf b = members.start("b");

    assertThat(b.join(List.of("127.71.7.99:7946", "nosuch.invalid", addressOf(a)))).isEqualTo(1);
  }

  @Test
  void everySeedThatFailedIsNamed() {
    Serf a = members.start("a");

    assertThatThrownBy(() -> a.join(List.of("nosuch.invalid", "127.71.7.99:7946")))
        .hasMessageStartingWith("2 errors occurred:\n\t* failed to resolve nosuch.invalid: ")
        .hasMessageContaining("\n\t* failed to join 127.71.7.99:7946: ");
  }

  @Test
  void aFloodOfCorruptPacketsDoesNoHarm() throws Exception {
    List<Serf> cluster = members.cluster("a", "b");
    var random = new Random(42);

    try (var socket = new DatagramSocket(0, InetAddress.getByName("127.71.7.90"))) {
      for (int i = 0; i < 20_000; i++) {
        byte[] bytes = new byte[random.nextInt(1, 1400)];
        random.nextBytes(bytes);
        // Most of the packets begin like a valid message.
        bytes[0] = (byte) (i % 16);
        socket.send(new DatagramPacket(bytes, bytes.length, socketOf(cluster.get(i % 2))));
      }
    }

    for (Serf serf : cluster) {
      assertThat(serf.members()).hasSize(2);
      awaitStatus(serf, "a", MemberStatus.ALIVE);
      awaitStatus(serf, "b", MemberStatus.ALIVE);
    }
    cluster.get(0).userEvent("still-well", new byte[0], false);
    await()
        .atMost(SOON)
        .untilAsserted(
            () -> assertThat(members.received(cluster.get(1))).contains("user still-well"));
    assertThat(members.log())
        .hasSizeLessThan(1000)
        .noneMatch(line -> line.contains("internal error"));
  }

  @Test
  void aHalfOpenConnectionDoesNotHinderAJoin() throws Exception {
    Serf a = members.start("a");
    Serf b = members.start("b");

    try (var halfOpen = new Socket()) {
      halfOpen.connect(socketOf(a));
      halfOpen.getOutputStream().write(6);
      join(b, a);
      awaitStatus(a, "b", MemberStatus.ALIVE);
    }
  }

  @Test
  void aHalfOpenConnectionIsClosedAfterTheTcpTimeout() throws Exception {
    Serf a = members.start("a", config -> config.tcpTimeout(Duration.ofMillis(200)));

    try (var halfOpen = new Socket()) {
      halfOpen.setSoTimeout((int) SOON.toMillis());
      halfOpen.connect(socketOf(a));
      halfOpen.getOutputStream().write(6);

      assertThat(BareSockets.isClosedByPeer(halfOpen)).isTrue();
    }
  }

  @Test
  void closeLeavesNoThreadAndNoSocket() throws Exception {
    List<Serf> cluster = members.cluster("gone-1", "gone-2");
    var address = (InetSocketAddress) socketOf(cluster.get(0));
    assertThat(threadsOf("gone")).hasSize(2);

    cluster.forEach(Serf::close);

    Members.awaitFree(new HostPort(address.getHostString(), address.getPort()));
    await().atMost(SOON).until(() -> threadsOf("gone").isEmpty());
  }

  private static List<String> threadsOf(String member) {
    return Thread.getAllStackTraces().keySet().stream()
        .map(Thread::getName)
        .filter(name -> name.startsWith("kserf-" + member))
        .toList();
  }
}
