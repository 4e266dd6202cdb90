package io.kserf.node.transport;

import static io.kserf.node.transport.StreamMessages.reply;
import static io.kserf.node.transport.StreamMessages.request;
import static io.kserf.node.transport.StreamMessages.textOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.swim.Address;
import io.kserf.swim.runtime.ConnectFailedException;
import io.kserf.swim.wire.PortState;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class StreamsTest {
  private static final Duration LONG = Duration.ofMinutes(1);
  private static final Duration SHORT = Duration.ofMillis(300);

  private final BareSockets dialler = new BareSockets("127.71.2.1:0", LONG, request -> null);
  private final List<AutoCloseable> open = new ArrayList<>(List.of(dialler));

  @AfterEach
  void closeAll() throws Exception {
    for (AutoCloseable one : open) {
      one.close();
    }
  }

  private <T extends AutoCloseable> T closing(T one) {
    open.add(one);
    return one;
  }

  private BareSockets listener(Duration timeout) {
    return closing(new BareSockets("127.71.2.2:0", timeout, request -> reply("welcome")));
  }

  private static Socket connect(BareSockets endpoint) throws IOException {
    return new Socket(InetAddress.getByAddress(endpoint.address.ip()), endpoint.address.port());
  }

  private static String failure(CompletableFuture<byte[]> reply) {
    await().atMost(LONG).until(reply::isDone);
    assertThat(reply).isCompletedExceptionally();
    return reply.exceptionNow().getMessage();
  }

  @Test
  void anExchangeBringsTheReplyToTheRequest() throws Exception {
    BareSockets listener = listener(LONG);

    byte[] answer =
        dialler.exchange(listener.address, request("hello"), LONG).get(1, TimeUnit.MINUTES);

    assertThat(textOf(answer)).isEqualTo("welcome");
    assertThat(listener.requests.take()).isEqualTo(request("hello"));
  }

  @Test
  void aMessageOfManyPiecesIsHandedOverOnceWhole() throws Exception {
    BareSockets listener = listener(LONG);
    byte[] bytes = request("x".repeat(200_000));

    try (Socket socket = connect(listener)) {
      int at = 0;
      var random = new Random(1);
      while (at < bytes.length) {
        int length = Math.min(1 + random.nextInt(20_000), bytes.length - at);
        socket.getOutputStream().write(bytes, at, length);
        socket.getOutputStream().flush();
        at += length;
      }
      assertThat(textOf(socket.getInputStream().readAllBytes())).isEqualTo("welcome");
    }

    assertThat(listener.requests.take()).isEqualTo(bytes);
    assertThat(listener.requests).isEmpty();
  }

  @Test
  void aRequestWithoutAnAnswerEndsTheStream() throws Exception {
    BareSockets silent = closing(new BareSockets("127.71.2.3:0", LONG, request -> null));

    assertThat(failure(dialler.exchange(silent.address, request("hello"), LONG)))
        .isEqualTo(
            "EOF (%s closed the connection without a response; see its log)"
                .formatted(silent.address));
  }

  @Test
  void aRefusedConnectionNamesTheAddressAndWhatToCheck() {
    Address unused = Address.ipv4(127, 71, 2, 9, 7946);

    assertThat(failure(dialler.exchange(unused, request("hello"), LONG)))
        .isEqualTo(
            "dial tcp 127.71.2.9:7946: connect: connection refused"
                + " (is an agent running there, and is port 7946/tcp open on both hosts?)");
    assertThat(dialler.exchange(unused, request("hello"), LONG))
        .failsWithin(LONG)
        .withThrowableThat()
        .havingCause()
        .isInstanceOfSatisfying(
            ConnectFailedException.class, e -> assertThat(e.port()).isEqualTo(PortState.CLOSED));
  }

  @Test
  void anInvalidAddressFailsTheExchangeLater() {
    assertThat(failure(dialler.exchange(Address.of(new byte[3], 7946), request("hello"), LONG)))
        .contains("is no address to send to");
  }

  @Test
  void anExchangeWithASilentPeerFailsAtTheDeadline() throws Exception {
    var silent = closing(new ServerSocket(0, 50, InetAddress.getByName("127.71.2.4")));
    var address = Address.ipv4(127, 71, 2, 4, silent.getLocalPort());

    assertThat(failure(dialler.exchange(address, request("hello"), SHORT)))
        .isEqualTo(
            "read tcp %s: i/o timeout (connected, but no complete response within 0.3 s)"
                .formatted(address));
  }

  @Test
  void aReplyThatSerfNeverSendsIsReportedAsSuch() throws Exception {
    var web = closing(new ServerSocket(0, 50, InetAddress.getByName("127.71.2.5")));
    var address = Address.ipv4(127, 71, 2, 5, web.getLocalPort());
    CompletableFuture<byte[]> reply = dialler.exchange(address, request("hello"), LONG);

    try (Socket accepted = web.accept()) {
      accepted.getOutputStream().write("HTTP/1.1 400 Bad Request\r\n\r\n".getBytes());
      assertThat(failure(reply))
          .startsWith(address + " sent a response that is not valid in Serf: ");
    }
  }

  @Test
  void aHalfOpenConnectionIsClosedAndDoesNotAffectOthers() throws Exception {
    BareSockets listener = listener(LONG);

    try (Socket halfOpen = halfOpen(listener)) {
      byte[] answer =
          dialler.exchange(listener.address, request("hello"), LONG).get(1, TimeUnit.MINUTES);
      assertThat(textOf(answer)).isEqualTo("welcome");
      assertThat(halfOpen.getInputStream().available()).isZero();
    }
    try (Socket halfOpen = halfOpen(listener(SHORT))) {
      assertThat(BareSockets.isClosedByPeer(halfOpen)).isTrue();
    }
  }

  private static Socket halfOpen(BareSockets listener) throws IOException {
    Socket socket = connect(listener);
    socket.getOutputStream().write(request("never finished"), 0, 3);
    return socket;
  }

  @Test
  void moreThan127StreamsAreRefusedUntilOneEnds() throws Exception {
    BareSockets listener = listener(LONG);
    for (int i = 0; i < TcpServer.MAX_STREAMS; i++) {
      closing(connect(listener));
    }

    assertThat(failure(dialler.exchange(listener.address, request("hello"), LONG))).isNotEmpty();
    assertThat(listener.log.lines()).anyMatch(line -> line.contains("Too many pending push/pull"));

    open.removeLast().close();
    await()
        .atMost(LONG)
        .ignoreExceptions()
        .untilAsserted(
            () ->
                assertThat(
                        textOf(
                            dialler
                                .exchange(listener.address, request("hello"), LONG)
                                .get(1, TimeUnit.MINUTES)))
                    .isEqualTo("welcome"));
  }

  @Test
  void aStreamThatClaimsTooMuchIsClosedAndLogged() throws Exception {
    BareSockets listener = listener(LONG);

    try (Socket socket = connect(listener)) {
      socket.getOutputStream().write(new byte[] {0x0a, 0x7f, 0x7f, 0x7f, 0x7f});
      socket.getOutputStream().flush();
      assertThat(socket.getInputStream().read()).isEqualTo(-1);
    }
    assertThat(listener.requests).isEmpty();
    assertThat(listener.log.lines()).singleElement().asString().contains("failed to receive");
  }

  @Test
  void aStreamThatEndsWithinItsMessageIsLoggedAndAPortScanIsNot() throws Exception {
    BareSockets listener = listener(LONG);

    connect(listener).close();
    try (Socket socket = connect(listener)) {
      socket.getOutputStream().write(new byte[] {6, (byte) 0x83});
    }

    await().atMost(LONG).until(() -> !listener.log.lines().isEmpty());
    assertThat(listener.log.lines())
        .singleElement()
        .asString()
        .contains("memberlist: Failed to read remote state: unexpected EOF from=127.");
  }

  @Test
  void unfinishedStreamsShareOneBudgetOfBytes() throws Exception {
    BareSockets listener = listener(LONG);
    byte[] mebibyte = new byte[1 << 20];
    // Starts an encrypted message of 19 MiB. Four of these exceed the server's limit.
    byte[] header = {0x0a, 0x01, 0x30, 0, 0};

    for (int i = 0; i < 5; i++) {
      Socket socket = closing(connect(listener));
      try {
        socket.getOutputStream().write(header);
        for (int written = 0; written < 18; written++) {
          socket.getOutputStream().write(mebibyte);
        }
      } catch (IOException refused) {
        break;
      }
    }

    await()
        .atMost(LONG)
        .until(
            () ->
                listener.log.lines().stream()
                    .anyMatch(line -> line.contains("unfinished streams")));
  }
}
