package io.kserf.daemon.rpc;

import static io.kserf.serf.MemberStatus.ALIVE;
import static io.kserf.serf.MemberStatus.FAILED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.rpc.protocol.RpcPortProbe;
import io.kserf.serf.FailureCause;
import io.kserf.serf.MemberStatus;
import io.kserf.serf.SerfMember;
import io.kserf.swim.Address;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PortProberTest {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

  private final AtomicLong nanoTime = new AtomicLong();
  private final PortProber prober = new PortProber(nanoTime::get);
  private final List<Socket> waiting = new ArrayList<>();

  @AfterEach
  void close() throws IOException {
    for (var socket : waiting) {
      socket.close();
    }
  }

  private static List<SerfMember> member(MemberStatus status) {
    return List.of(
        new SerfMember(
            "a",
            Address.ipv4(127, 0, 0, 1, 7946),
            Map.of("storage", "127.0.0.2", "broken", "nowhere"),
            status,
            FailureCause.UNKNOWN,
            new SerfMember.Versions(1, 5, 2, 2, 5, 4)));
  }

  private static ServerSocket listen() throws IOException {
    return new ServerSocket(0, 1, LOOPBACK);
  }

  /**
   * Makes the port behave like that of a powered-off host. No process accepts connections, so the
   * kernel drops all packets once the backlog is full.
   */
  private void silence(ServerSocket port) throws IOException {
    while (fits(port)) {
      // The backlog still has room.
    }
  }

  private void assertProbe(
      MemberStatus status, int port, List<String> answering, List<String> silent) {
    assertThat(prober.probe(member(status), port, List.of()))
        .isEqualTo(new RpcPortProbe(answering, List.of(), silent));
  }

  @Test
  void anOpenPortAnswers() throws Exception {
    try (var open = listen()) {
      assertProbe(FAILED, open.getLocalPort(), List.of("a"), List.of());
    }
  }

  @Test
  void aRefusalIsAnAnswer() throws Exception {
    var closed = listen();
    closed.close();
    assertProbe(FAILED, closed.getLocalPort(), List.of("a"), List.of());
  }

  @Test
  void onlyAHostThatHasAnsweredBeforeIsSilent() throws Exception {
    try (var open = listen();
        var neverOpen = listen()) {
      assertProbe(ALIVE, open.getLocalPort(), List.of("a"), List.of());
      silence(open);
      silence(neverOpen);

      assertProbe(FAILED, open.getLocalPort(), List.of(), List.of("a"));
      assertProbe(FAILED, neverOpen.getLocalPort(), List.of(), List.of());
    }
  }

  @Test
  void aLateAnswerCountsForTheNextRequests() throws Exception {
    try (var open = listen()) {
      int port = open.getLocalPort();
      silence(open);
      assertProbe(FAILED, port, List.of(), List.of());
      // The last socket did not fit into the backlog. The probe takes its place when the kernel
      // retransmits the SYN.
      for (int i = 0; i < waiting.size(); i++) {
        open.accept().close();
      }
      silence(open);

      await()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(() -> assertProbe(FAILED, port, List.of("a"), List.of()));
      nanoTime.addAndGet(Duration.ofSeconds(2).toNanos());
      assertProbe(FAILED, port, List.of(), List.of("a"));
    }
  }

  @Test
  void aHostIsSilentOnlyIfItsOtherAddressesAre() throws Exception {
    try (var open = listen()) {
      int port = open.getLocalPort();
      assertProbe(ALIVE, port, List.of("a"), List.of());
      silence(open);
      assertProbe(FAILED, port, List.of(), List.of("a"));

      var storage = prober.probe(member(FAILED), port, List.of("storage"));
      assertThat(storage)
          .as("refused there")
          .isEqualTo(new RpcPortProbe(List.of("a"), List.of("a"), List.of()));
      for (String unknown : List.of("broken", "missing")) {
        assertThat(prober.probe(member(FAILED), port, List.of(unknown)))
            .isEqualTo(new RpcPortProbe(List.of(), List.of(), List.of()));
      }
    }
  }

  @Test
  void aHostAnswersFullyOnlyIfItHasEveryAddress() throws Exception {
    try (var open = listen()) {
      int port = open.getLocalPort();
      var storage = prober.probe(member(ALIVE), port, List.of("storage"));
      var missing = prober.probe(member(ALIVE), port, List.of("missing"));

      assertThat(storage.answeringFully()).containsExactly("a");
      assertThat(missing).isEqualTo(new RpcPortProbe(List.of("a"), List.of("a"), List.of()));
    }
  }

  /**
   * The machine may be behind a new firewall. If its member has failed, however, the failure
   * explains the silence.
   */
  @Test
  void aPortThatIsSilentForTwoMinutesWhileItsMemberIsAliveIsForgotten() throws Exception {
    try (var port = listen()) {
      assertProbe(ALIVE, port.getLocalPort(), List.of("a"), List.of());
      silence(port);
      nanoTime.addAndGet(Duration.ofSeconds(100).toNanos());
      assertProbe(FAILED, port.getLocalPort(), List.of(), List.of("a"));
      nanoTime.addAndGet(Duration.ofSeconds(100).toNanos());
      assertProbe(ALIVE, port.getLocalPort(), List.of(), List.of("a"));
      nanoTime.addAndGet(Duration.ofSeconds(100).toNanos());
      assertProbe(ALIVE, port.getLocalPort(), List.of(), List.of());
    }
  }

  private boolean fits(ServerSocket queue) throws IOException {
    var socket = new Socket();
    waiting.add(socket);
    try {
      socket.connect(queue.getLocalSocketAddress(), 200);
      return true;
    } catch (SocketTimeoutException e) {
      return false;
    }
  }
}
