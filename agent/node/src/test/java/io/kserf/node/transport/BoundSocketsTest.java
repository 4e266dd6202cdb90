package io.kserf.node.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kserf.node.Members;
import io.kserf.node.address.HostPort;
import io.kserf.serf.SerfException;
import java.net.BindException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BoundSocketsTest {
  @Test
  void portZeroTakesOneNumberForBoth() throws Exception {
    BoundSockets boundSockets = BoundSockets.bind(new HostPort("127.71.3.1", 0));
    try {
      int port = boundSockets.localAddress().getPort();
      assertThat(port).isPositive();
      assertThat(boundSockets.tcp().getLocalAddress())
          .isEqualTo(new InetSocketAddress("127.71.3.1", port));
      assertThat(boundSockets.udp().getLocalAddress())
          .isEqualTo(new InetSocketAddress("127.71.3.1", port));
    } finally {
      boundSockets.close();
    }
  }

  /** The port must stay open for as long as other members wait for a paused process. */
  @Test
  void theKernelAcceptsAMinuteOfProbesWhileTheProcessStandsStill() throws Exception {
    int probes = 300;
    Path limit = Path.of("/proc/sys/net/core/somaxconn");
    assumeTrue(
        Files.exists(limit) && Integer.parseInt(Files.readAllLines(limit).getFirst()) >= probes,
        "the kernel allows only a short queue");
    BoundSockets boundSockets = BoundSockets.bind(new HostPort("127.71.3.1", 0));
    try {
      for (int i = 0; i < probes; i++) {
        try (var probe = new Socket()) {
          assertThatNoException()
              .isThrownBy(() -> probe.connect(boundSockets.localAddress(), 5_000));
        }
      }
    } finally {
      boundSockets.close();
    }
  }

  /** As in Go: an agent without a configured address receives at all addresses of its host. */
  @ParameterizedTest
  @ValueSource(strings = {"0.0.0.0", "::"})
  void allAddressesAreThoseOfBothFamilies(String all) throws Exception {
    BoundSockets boundSockets = BoundSockets.bind(new HostPort(all, 0));
    try (var sender = new DatagramSocket()) {
      boundSockets.tcp().configureBlocking(true);
      boundSockets.udp().configureBlocking(true);
      for (String loopback : List.of("127.0.0.1", "::1")) {
        var there = new InetSocketAddress(loopback, boundSockets.localAddress().getPort());
        if (NetworkInterface.getByInetAddress(there.getAddress()) == null) {
          continue; // This host has no IPv6.
        }
        try (var client = new Socket(there.getAddress(), there.getPort())) {
          awaitPeer(
              () -> (InetSocketAddress) boundSockets.tcp().accept().getRemoteAddress(),
              new InetSocketAddress(there.getAddress(), client.getLocalPort()));
        }
        sender.send(new DatagramPacket(new byte[1], 1, there));
        awaitPeer(
            () -> (InetSocketAddress) boundSockets.udp().receive(ByteBuffer.allocate(1)),
            new InetSocketAddress(there.getAddress(), sender.getLocalPort()));
      }
    } finally {
      boundSockets.close();
    }
  }

  /** Members of other tests may still look for a former member at any address with this port. */
  private static void awaitPeer(Callable<InetSocketAddress> source, InetSocketAddress expected)
      throws Exception {
    InetSocketAddress peer;
    do {
      peer = source.call();
    } while (!peer.equals(expected));
  }

  @Test
  void aLinkLocalAddressIsRefusedAsSerfDoesIt() {
    assertThatThrownBy(() -> BoundSockets.bind(new HostPort("fe80::1", 7946)))
        .hasMessageContaining(
            "failed to start TCP listener on \"fe80::1\" port 7946: listen tcp [fe80::1]:7946: bind:"
                + " invalid argument");
  }

  @Test
  void aTcpPortInUseIsReportedInSerfsWordsWithAdvice() throws Exception {
    try (var other = new ServerSocket(0, 1, InetAddress.getByName("127.71.3.2"))) {
      int port = other.getLocalPort();
      assertThatThrownBy(() -> BoundSockets.bind(new HostPort("127.71.3.2", port)))
          .isInstanceOf(SerfException.class)
          .hasMessage(
              "Failed to create memberlist: could not set up network transport: failed to obtain an"
                  + " address: failed to start TCP listener on \"127.71.3.2\" port %1$d: listen tcp"
                  + " 127.71.3.2:%1$d: bind: address already in use (another process is using it:"
                  + " stop that process, or bind to another port)",
              port);
    }
  }

  @Test
  void aTakenUdpPortFreesTheTcpPortAgain() throws Exception {
    try (var other = new DatagramSocket(0, InetAddress.getByName("127.71.3.3"))) {
      int port = other.getLocalPort();
      assertThatThrownBy(() -> BoundSockets.bind(new HostPort("127.71.3.3", port)))
          .hasMessageContaining("failed to start UDP listener on \"127.71.3.3\" port " + port);
      // A process that another test is starting may hold a copy of the closed socket for a moment.
      await()
          .atMost(Members.SOON)
          .pollDelay(Duration.ZERO)
          .ignoreExceptionsInstanceOf(BindException.class)
          .until(
              () -> {
                new ServerSocket(port, 1, InetAddress.getByName("127.71.3.3")).close();
                return true;
              });
    }
  }

  @Test
  void anAddressOfAnotherMachineIsReported() {
    assertThatThrownBy(() -> BoundSockets.bind(new HostPort("192.0.2.1", 7946)))
        .hasMessageEndingWith(
            "bind: cannot assign requested address (it is not an address of this machine)");
  }

  @Test
  void aHostThatDoesNotResolveIsNamed() {
    assertThatThrownBy(() -> BoundSockets.bind(new HostPort("nosuch.invalid", 7946)))
        .hasMessageStartingWith("bind 'nosuch.invalid:7946': no such host");
  }
}
