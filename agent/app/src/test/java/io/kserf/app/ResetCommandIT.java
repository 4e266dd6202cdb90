package io.kserf.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.daemon.Loopback;
import io.kserf.rpc.RpcClient;
import io.kserf.rpc.RpcOptions;
import io.kserf.rpc.protocol.RpcRequest;
import io.kserf.rpc.tls.ClientTls;
import io.kserf.rpc.tls.TestAuthority;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The process of {@code kserf reset-connections}. */
@Tag("full")
class ResetCommandIT {
  private static final String IP = Loopback.address(124);
  private static final int PORT = 9748;
  private static final int MAX_CONNECTIONS = 8;

  /** A fault that depends on the order in which threads start needs many starts to show. */
  private static final int STARTS = Integer.getInteger("start.runs", 1);

  @TempDir Path directory;

  @BeforeEach
  void mountTheSecrets() throws IOException {
    var reader = Files.createDirectory(directory.resolve("reader"));
    var authority = new TestAuthority("agents");
    var client = authority.issue("reader");
    Files.copy(authority.certificateIn(directory), reader.resolve("ca.crt"));
    Files.copy(client.certificateIn(directory), reader.resolve("tls.crt"));
    Files.copy(client.keyIn(directory), reader.resolve("tls.key"));
    Files.writeString(reader.resolve("token"), "token");
    Files.writeString(reader.resolve("server-name"), "agent");
    Files.createSymbolicLink(directory.resolve("tls"), reader);
  }

  private AgentProcess start(String namespaces, String setup) throws IOException {
    return AgentProcess.isolated(
        directory, namespaces, setup, "reset-connections", "a", IP, "" + PORT, "7373", ".");
  }

  @Test
  void theCommandStartsEveryTime() throws IOException {
    for (int i = 0; i < STARTS; i++) {
      try (var process = start("-n", "ip link set lo up")) {
        process.awaitLine("the rehearsal has passed");
        assertThat(process.errors()).isEmpty();
      }
    }
  }

  /** In the machine's own network, the process has no permission for netfilter. */
  @Test
  void itsServerLimitsTheNumberAndTheTimeOfRequests() throws IOException {
    var sockets = new ArrayList<Socket>();
    try (var process = start("-m", "true")) {
      process.awaitLine("connections cannot be reset on this node");
      await().ignoreExceptions().until(() -> sockets.add(new Socket(IP, PORT)));
      while (sockets.size() <= MAX_CONNECTIONS) {
        sockets.add(new Socket(IP, PORT));
      }
      await().until(() -> isClosed(sockets.getLast()));
      assertThat(isClosed(sockets.getFirst())).isFalse();

      await().atMost(Duration.ofSeconds(25)).until(() -> isClosed(sockets.getFirst()));
    } finally {
      for (Socket socket : sockets) {
        socket.close();
      }
    }
  }

  @Test
  void itsServerAnswersRpcOverMutualTls() throws IOException {
    var secret = directory.resolve("tls");
    var tls =
        ClientTls.trusting(secret.resolve("ca.crt"))
            .withCertificate(secret.resolve("tls.crt"), secret.resolve("tls.key"))
            .withServerName("reader");
    var options = RpcOptions.of(IP + ":" + PORT).withTls(tls);
    try (var process = start("-m", "true")) {
      process.awaitLine("connections cannot be reset on this node");
      await()
          .atMost(Duration.ofMinutes(1))
          .ignoreExceptions()
          .untilAsserted(
              () -> {
                try (var client = RpcClient.connect(options)) {
                  var report =
                      client.syncResets(new RpcRequest.SyncResets("", "1", List.of(), List.of()));
                  assertThat(report.problem()).isNotEmpty();
                }
              });
    }
  }

  private static boolean isClosed(Socket socket) {
    try {
      socket.setSoTimeout(10);
      return socket.getInputStream().read() < 0;
    } catch (IOException e) {
      return !(e instanceof SocketTimeoutException);
    }
  }
}
