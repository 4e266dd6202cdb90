package io.kserf.daemon.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kserf.daemon.agent.AgentException;
import io.kserf.rpc.protocol.RpcRequest;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnixSocketServerTest {

  @TempDir Path directory;

  private ServedAgent served(String... more) {
    var flags = Stream.concat(Stream.of("-rpc-socket=" + socket()), Stream.of(more));
    return ServedAgent.start("one", flags.toArray(String[]::new));
  }

  private Path socket() {
    return directory.resolve("rpc.sock");
  }

  private Path withToken() throws IOException {
    return Files.writeString(directory.resolve("c.json"), "{\"rpc_auth\": \"right\"}");
  }

  private static void assertServes(RawClient client) throws IOException {
    client.send(9, new RpcRequest.Members());
    assertThat(client.error(9)).isEmpty();
    assertThat(RawClient.field(client.read(), "Members").asArrayValue().size()).isEqualTo(1);
  }

  @Test
  void itIsServedBesideThePortAndItsClientsAreNamedByTheirUser() throws IOException {
    try (var agent = served();
        var overTcp = RawClient.of(agent.connect()).handshake();
        var client = RawClient.unix(socket()).handshake()) {
      assertServes(client);
      assertServes(overTcp);
      String line =
          "agent.ipc: Accepted client: %s (user %s)"
              .formatted(socket(), System.getProperty("user.name"));
      await().untilAsserted(() -> assertThat(agent.logged()).anyMatch(l -> l.endsWith(line)));
    }
  }

  @Test
  void onlyItsOwnerMayConnectAndNothingElseIsLeftBesideIt() throws IOException {
    try (var agent = served("-rpc-addr=none")) {
      assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(socket())))
          .isEqualTo("rw-------");
      assertThat(directory).isDirectoryContaining(socket()::equals);
      try (var files = Files.list(directory)) {
        assertThat(files).hasSize(1);
      }
      try (var client = RawClient.unix(socket()).handshake()) {
        assertServes(client);
      }
      assertThat(agent.server().isListening()).isTrue();
    }
    assertThat(socket()).doesNotExist();
  }

  @Test
  void noTokenIsRequiredButAWrongOneIsRefused() throws IOException {
    try (var _ = served("-config-file=" + withToken());
        var silent = RawClient.unix(socket()).handshake();
        var client = RawClient.unix(socket()).handshake()) {
      assertServes(silent);
      client.send(2, new RpcRequest.Auth("wrong"));
      assertThat(client.error(2)).isEqualTo("Invalid authentication token");
      client.send(3, new RpcRequest.Auth("right"));
      assertThat(client.error(3)).isEmpty();
      assertServes(client);
    }
  }

  @Test
  void theSocketOfADeadAgentIsReplaced() throws IOException {
    // The socket must never listen, because a process that another test starts may briefly hold a
    // copy of it.
    try (var dead = SocketChannel.open(StandardProtocolFamily.UNIX)) {
      dead.bind(UnixDomainSocketAddress.of(socket()));
    }
    assertThat(socket()).exists();
    try (var _ = served();
        var client = RawClient.unix(socket()).handshake()) {
      assertServes(client);
    }
  }

  @Test
  void theSocketOfARunningAgentIsNotReplaced() throws IOException {
    try (var _ = served();
        var client = RawClient.unix(socket()).handshake()) {
      assertThatThrownBy(() -> Listener.unix(socket()))
          .isInstanceOf(AgentException.class)
          .hasMessage(
              "Error starting RPC listener: listen unix %s: a running agent uses this socket (stop that agent, or set -rpc-socket to another path)"
                  .formatted(socket()));
      assertServes(client);
      RawClient.unix(socket()).handshake().close();
    }
  }

  @Test
  void aSocketThatAnotherAgentHasPutThereMeanwhileIsLeftAlone() throws IOException {
    var first = Listener.unix(socket());
    Files.delete(socket());
    var second = Listener.unix(socket());
    first.close();
    assertThat(socket()).exists();
    second.close();
    assertThat(socket()).doesNotExist();
  }

  @Test
  void aFileThatIsNoSocketIsNeverReplaced() throws IOException {
    Files.writeString(socket(), "important data");
    assertRefused(
        socket(), "the file is not a socket (remove it, or set -rpc-socket to another path)");
    assertThat(socket()).hasContent("important data");
    Path link = Files.createSymbolicLink(directory.resolve("link"), socket());
    assertRefused(link, "the file is not a socket");
  }

  @Test
  void aNamedPipeIsNeverReplaced() throws IOException, InterruptedException {
    assertThat(new ProcessBuilder("mkfifo", socket().toString()).start().waitFor()).isZero();
    assertRefused(socket(), "the file is not a socket");
  }

  @Test
  void aPathThatIsTooLongIsRefusedWithItsLimit() {
    Path longest = directory.resolve("x".repeat(106 - 1 - directory.toString().length()));
    Listener.unix(longest).close();
    assertRefused(
        Path.of(longest + "x"),
        "the path is too long: it may have 106 bytes, and its directory 98");
    assertRefused(
        directory.resolve("y".repeat(99 - 1 - directory.toString().length()) + "/s"),
        "the path is too long");
  }

  @Test
  void aDirectoryThatDoesNotExistIsNamed() {
    Path nowhere = directory.resolve("nowhere");
    assertRefused(
        nowhere.resolve("s"),
        "the directory %s does not exist (create it first)".formatted(nowhere));
  }

  private static void assertRefused(Path path, String why) {
    assertThatThrownBy(() -> Listener.unix(path))
        .isInstanceOf(AgentException.class)
        .hasMessageStartingWith(
            "Error starting RPC listener: listen unix %s: %s".formatted(path, why));
  }
}
