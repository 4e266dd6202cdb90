package io.kserf.interop;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.binaries.Patience;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.msgpack.core.MessageBufferPacker;
import org.msgpack.core.MessagePack;
import org.msgpack.core.MessageUnpacker;

/** Checks that both kinds of agent respond the same way to invalid bytes on the RPC port. */
@Tag("full")
class BadRequestIT {
  private static final String HANDSHAKE = request(0, "handshake", "Version", "1");

  /** This request follows each case. The agent answers it unless it has closed the connection. */
  private static final String LAST = request(77, "stop", "Stop", "98");

  @RegisterExtension final MixedCluster cluster = new MixedCluster();

  /**
   * @param hex what the client sends
   */
  private record Case(String what, String hex) {}

  private static List<Case> cases() {
    return List.of(
        new Case("a version of the future", request(0, "handshake", "Version", "9")),
        new Case("no handshake", request(0, "stats")),
        new Case("a second handshake", HANDSHAKE + HANDSHAKE),
        new Case("an unknown command", HANDSHAKE + request(1, "dance")),
        new Case("a token where none is asked for", HANDSHAKE + request(1, "auth", "AuthKey", "x")),
        new Case("no such event", HANDSHAKE + request(1, "stream", "Type", "party")),
        new Case("no such level", HANDSHAKE + request(1, "monitor", "LogLevel", "LOUD")),
        new Case("an answer to an unknown query", HANDSHAKE + request(1, "respond", "ID", "99")),
        new Case("a stream that does not run", HANDSHAKE + request(1, "stop", "Stop", "99")),
        new Case("no expression", HANDSHAKE + request(1, "members-filtered", "Name", "(")),
        new Case("a body that is a number", HANDSHAKE + request(1, "join") + "07"),
        new Case("a header that is a number", HANDSHAKE + "07"),
        new Case("a header that is a list", HANDSHAKE + "93010203"),
        new Case("a byte that msgpack does not have", HANDSHAKE + "c1"),
        new Case("HTTP", HexFormat.of().formatHex("GET / HTTP/1.1\r\n\r\n".getBytes(US_ASCII))));
  }

  @Test
  void bothAnswerInvalidRequestsAlike() throws IOException {
    cluster.expectComplaint("agent.ipc: ");
    AgentPeer theirs = cluster.theirs("theirs");
    AgentPeer ours = cluster.agent("ours", Binary.KSERF, Binary.SERF);

    var softly = new SoftAssertions();
    for (Case bad : cases()) {
      softly.assertThat(answers(ours, bad)).as(bad.what()).isEqualTo(answers(theirs, bad));
    }
    softly.assertAll();
    assertThat(ours.members()).hasSize(1);
  }

  @Test
  void aRequestThatClaimsToBeHugeEndsItsConnectionOnly() throws IOException {
    cluster.expectComplaint("agent.ipc: ");
    AgentPeer ours = cluster.agent("ours", Binary.KSERF, Binary.SERF);

    for (String claim : List.of("dbffffffff", "ddffffffff", "dfffffffff", "c6ffffffff")) {
      var huge =
          new Case("a claim of 4 GiB", HANDSHAKE + request(1, "event") + "81a44e616d65" + claim);
      assertThat(answers(ours, huge)).as(claim).endsWith("closed");
    }
    assertThat(ours.members()).hasSize(1);
  }

  /** A request in hexadecimal, with one field in its body, or without a body. */
  private static String request(int seq, String command, String... field) {
    try (MessageBufferPacker packer = MessagePack.newDefaultBufferPacker()) {
      packer.packMapHeader(2).packString("Command").packString(command);
      packer.packString("Seq").packInt(seq);
      if (field.length > 0) {
        packer.packMapHeader(1).packString(field[0]);
        if (field[1].matches("\\d+")) {
          packer.packInt(Integer.parseInt(field[1]));
        } else {
          packer.packString(field[1]);
        }
      }
      return HexFormat.of().formatHex(packer.toByteArray());
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  /** Reads the agent's responses until it closes the connection or answers the last request. */
  private static List<String> answers(AgentPeer agent, Case bad) throws IOException {
    String[] place = agent.identity().hostAddress().rpcAddress().split(":");
    try (var socket = new Socket(place[0], Integer.parseInt(place[1]))) {
      socket.setSoTimeout((int) Patience.DEADLINE.toMillis());
      socket.getOutputStream().write(HexFormat.of().parseHex(bad.hex() + LAST));
      return answers(socket.getInputStream());
    }
  }

  private static List<String> answers(InputStream in) throws IOException {
    var answers = new ArrayList<String>();
    try (MessageUnpacker unpacker = MessagePack.newDefaultUnpacker(in)) {
      while (unpacker.hasNext()) {
        answers.add(unpacker.unpackValue().toJson());
        if (answers.getLast().contains("\"Seq\":77")) {
          return answers;
        }
      }
      answers.add("closed");
    } catch (SocketException e) {
      answers.add("closed"); // The connection was reset, because the agent did not read everything.
    }
    return answers;
  }
}
