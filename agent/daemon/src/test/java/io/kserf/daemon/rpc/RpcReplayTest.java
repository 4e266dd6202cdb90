package io.kserf.daemon.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.daemon.Loopback;
import io.kserf.rpc.protocol.RpcRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that the agent responds to recorded requests as HashiCorp's agent did, byte for byte. */
class RpcReplayTest {
  private static final HexFormat HEX = HexFormat.of();

  /** A sequence number that no recorded session uses. */
  private static final int LAST_SEQ = 1000;

  private ServedAgent served;

  @BeforeEach
  void start() throws IOException {
    served = ServedAgent.start("rpc-a");
  }

  @AfterEach
  void stop() {
    served.close();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "handshake-bad-version-0",
        "handshake-bad-version-2",
        "handshake-twice",
        "no-handshake",
        "unsupported",
        "members-filtered-badregex",
        "auth-without-key",
        "stream-invalid",
        "stream-duplicate-seq",
        "get-coordinate-unknown",
        "query-reserved",
        "query-internal-ping-payload",
        "event",
        "event-nocoalesce",
        "event-toolarge",
        "tags-set",
        "tags-delete",
        "force-leave-unknown",
        "keys-install-bad",
        "leave"
      })
  void theAnswersAreThoseOfHashiCorpsAgent(String name) throws IOException {
    if (name.equals("stream-duplicate-seq")) {
      // The agent's own join is reported a second after its start, and must not be in the stream.
      await().until(() -> served.logged().toString().contains("Received event: member-join"));
    }
    replay(RecordedSession.named("rpc.json", name), "", "");
  }

  /**
   * The port is the recorded port. Each run has its own address, because a process that another
   * test starts briefly holds a copy of a closed socket.
   */
  @ParameterizedTest
  @CsvSource({
    "rpc.json,    auth-required, rpc-z, 127.0.11.4, 51",
    "rpc.json,    cli-auth-ok,   rpc-z, 127.0.11.4, 52",
    "rpc-v2.json, auth-required, nu-z,  127.0.13.4, 53"
  })
  void anAgentWithATokenAnswersAsHashiCorpsDoes(
      String file,
      String session,
      String node,
      String recordedIp,
      int host,
      @TempDir Path directory)
      throws IOException {
    stop();
    Path config = Files.writeString(directory.resolve("c.json"), "{\"rpc_auth\": \"s3cret\"}");
    String ip = Loopback.address(host);
    served = ServedAgent.start(node, "-bind=" + ip + ":7946", "-config-file=" + config);
    replay(RecordedSession.named(file, session), hex(recordedIp), hex(ip));
  }

  private static String hex(String ip) throws IOException {
    return HEX.formatHex(InetAddress.getByName(ip).getAddress());
  }

  private void replay(RecordedSession session, String recorded, String here) throws IOException {
    try (Socket socket = served.connect()) {
      for (RecordedSession.Step step : session.steps()) {
        if (step.fromClient()) {
          socket.getOutputStream().write(step.bytes());
        } else {
          String expected = HEX.formatHex(step.bytes()).replace(recorded, here);
          byte[] answer = socket.getInputStream().readNBytes(step.bytes().length);
          assertThat(HEX.formatHex(answer)).as(session.name()).isEqualTo(expected);
        }
      }
      if (session.closed()) {
        assertThat(socket.getInputStream().read()).as("%s: closed", session.name()).isEqualTo(-1);
      } else {
        assertOpenWithoutMoreData(socket);
      }
    }
  }

  /** The agent answers a handshake in any state, and no other data may precede that answer. */
  private static void assertOpenWithoutMoreData(Socket socket) throws IOException {
    RawClient client = RawClient.of(socket);
    client.send(LAST_SEQ, new RpcRequest.Handshake(1));
    assertThat(client.error(LAST_SEQ)).isIn("", "Handshake already performed");
  }
}
