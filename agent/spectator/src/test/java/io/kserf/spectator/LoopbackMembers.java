package io.kserf.spectator;

import static org.awaitility.Awaitility.await;

import io.kserf.binaries.Patience;
import io.kserf.node.Serf;
import io.kserf.node.SerfConfig;
import io.kserf.swim.Log;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Starts real members and fake peers on loopback addresses, and closes them after each test. */
final class LoopbackMembers implements AfterEachCallback {
  /** Below the ephemeral range, and different in builds that run at the same time. */
  static final int PORT = 10_000 + (int) (ProcessHandle.current().pid() % 20_000);

  private final List<AutoCloseable> started = new ArrayList<>();

  /** Retries while the port of a member that was just closed is still in use. */
  Serf start(String name, UnaryOperator<SerfConfig> changes) {
    // The local profile closes a stream after one second, which a busy machine may exceed.
    SerfConfig defaults =
        SerfConfig.lan()
            .name(name)
            .broadcastTimeout(Patience.DEADLINE)
            .leavePropagateDelay(Duration.ofMillis(200))
            .log(Log.silent());
    SerfConfig config = changes.apply(defaults);
    Serf member =
        await()
            .pollDelay(Duration.ZERO)
            .ignoreExceptionsMatching(e -> e.getCause() instanceof BindException)
            .until(() -> Serf.create(config), Objects::nonNull);
    started.add(member);
    return member;
  }

  /** Starts a TCP server that answers the first bytes of each request, and returns its address. */
  String fakePeer(String host, UnaryOperator<byte[]> answer) throws IOException {
    var server = new ServerSocket(PORT, 0, InetAddress.getByName(host));
    Thread acceptor =
        Thread.startVirtualThread(
            () -> {
              while (!server.isClosed()) {
                try (var client = server.accept()) {
                  byte[] request = new byte[1024];
                  client.getInputStream().read(request);
                  client.getOutputStream().write(answer.apply(request));
                } catch (IOException e) {
                  // The client or the test has closed the socket.
                }
              }
            });
    started.add(server);
    // The port is released only when the thread has returned from accept().
    started.add(acceptor::join);
    return host + ":" + PORT;
  }

  @Override
  public void afterEach(ExtensionContext context) throws Exception {
    for (AutoCloseable closeable : started) {
      closeable.close();
    }
  }
}
