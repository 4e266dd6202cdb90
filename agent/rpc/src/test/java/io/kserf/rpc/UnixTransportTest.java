package io.kserf.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kserf.binaries.Patience;
import io.kserf.rpc.protocol.RpcEncoder;
import io.kserf.rpc.protocol.RpcEvent;
import io.kserf.rpc.protocol.RpcRequest;
import java.io.IOException;
import java.io.OutputStream;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class UnixTransportTest {
  @TempDir Path folder;
  private Path socket;
  private ServerSocketChannel listener;

  @BeforeEach
  void listen() throws IOException {
    socket = folder.resolve("rpc.sock");
    listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    listener.bind(UnixDomainSocketAddress.of(socket), 1);
  }

  @AfterEach
  void close() throws IOException {
    listener.close();
  }

  private RpcOptions options() {
    return RpcOptions.of("unix:" + socket).withTimeouts(Patience.DEADLINE, Patience.DEADLINE);
  }

  private void serve(FakeRpcServer.Handler handler) {
    Thread.ofVirtual()
        .start(
            () -> {
              try (SocketChannel client = listener.accept()) {
                FakeRpcServer.answer(
                    Channels.newInputStream(client), Channels.newOutputStream(client), handler);
              } catch (IOException e) {
                // The test is over.
              }
            });
  }

  @Test
  void callsAreMadeOverAUnixSocket() {
    serve((call, out) -> out.write(RpcEncoder.response(call.seq(), "")));
    try (var client = RpcClient.connect(options())) {
      client.forceLeave("gone", false);
    }
  }

  /** Both directions are full at once: a side that could not write while it reads would hang. */
  @Test
  void readingAndWritingDoNotWaitForEachOther() throws Exception {
    int records = 200;
    byte[] payload = new byte[64 << 10]; // all together far more than the kernel buffers
    var received = new CountDownLatch(records);
    serve(
        (call, out) -> {
          if (call.request() instanceof RpcRequest.StreamEvents) {
            Thread.ofVirtual().start(() -> sendRecords(out, call.seq(), records, payload));
          } else {
            synchronized (out) {
              out.write(RpcEncoder.response(call.seq(), ""));
            }
          }
        });
    try (var client = RpcClient.connect(options())) {
      client.stream("*", record -> received.countDown());
      for (int i = 0; i < records; i++) {
        client.userEvent("big", payload, false);
      }
      assertThat(received.await(1, TimeUnit.MINUTES)).isTrue();
    }
  }

  private static void sendRecords(OutputStream out, long seq, int records, byte[] payload) {
    try {
      synchronized (out) {
        out.write(RpcEncoder.response(seq, ""));
      }
      for (int i = 0; i < records; i++) {
        synchronized (out) {
          out.write(RpcEncoder.response(seq, "", new RpcEvent.User(i, "big", payload, false)));
        }
      }
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void closingEndsAReadThatWaits() throws Exception {
    serve((call, out) -> {});
    var client = RpcClient.connect(options());
    var closed = new CountDownLatch(1);
    client.onClosed(_ -> closed.countDown());
    client.close();
    assertThat(closed.await(1, TimeUnit.MINUTES)).isTrue();
  }

  @Test
  void failuresNameThePathAndSayWhatToDo() throws IOException {
    assertFailure(
        "unix:" + folder + "/none",
        "dial unix %s/none: connect: no such file or directory (is an agent running with -rpc-socket=%s/none?)"
            .formatted(folder, folder));
    listener.close();
    assertFailure(
        "unix:" + socket,
        "dial unix %s: connect: connection refused (is an agent running".formatted(socket));
    assertFailure("unix:", "dial unix: address unix:: missing path");
    assertFailure("unix:" + "x".repeat(200), "dial unix xxx");
    Path file = Files.createFile(folder.resolve("file"));
    assertFailure("unix:" + file, "dial unix %s: connect: ".formatted(file));
  }

  /** No process accepts connections, so a blocking connect would wait forever. */
  @Test
  void aFullQueueFailsAtOnce() throws IOException {
    try (var first = dialed();
        var second = dialed()) {
      assertThat(first.isConnected() && second.isConnected()).isTrue();
      assertFailure(
          "unix:" + socket,
          "dial unix %s: connect: resource temporarily unavailable (the socket's backlog is full"
              .formatted(socket));
    }
  }

  private SocketChannel dialed() throws IOException {
    return SocketChannel.open(UnixDomainSocketAddress.of(socket));
  }

  private static void assertFailure(String address, String message) {
    assertThatThrownBy(() -> RpcClient.connect(RpcOptions.of(address)))
        .isInstanceOf(RpcException.class)
        .hasMessageStartingWith(message);
  }
}
