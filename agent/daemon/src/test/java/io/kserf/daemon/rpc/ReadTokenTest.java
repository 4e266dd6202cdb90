package io.kserf.daemon.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kserf.rpc.RpcClient;
import io.kserf.rpc.RpcException;
import io.kserf.rpc.protocol.RpcEvent;
import io.kserf.rpc.protocol.RpcRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReadTokenTest {
  private static final String DENIED = "Permission denied: this token may only read";
  private static final byte[] NOTHING = {};

  /** Requests that change something, reveal a secret or start a handler. */
  private static final List<RpcRequest> FORBIDDEN =
      List.of(
          new RpcRequest.Event("deploy", NOTHING, true),
          new RpcRequest.ForceLeave("one", true),
          new RpcRequest.Join(List.of("127.0.0.1:1"), false),
          new RpcRequest.Tags(Map.of("a", "1"), List.of()),
          query(false),
          query(true),
          new RpcRequest.Respond(1, NOTHING),
          new RpcRequest.InstallKey("AAAAAAAAAAAAAAAAAAAAAA=="),
          new RpcRequest.UseKey("AAAAAAAAAAAAAAAAAAAAAA=="),
          new RpcRequest.RemoveKey("AAAAAAAAAAAAAAAAAAAAAA=="),
          new RpcRequest.SetEncryption(List.of(), false, false),
          new RpcRequest.LamportTime(),
          new RpcRequest.SyncHandlers(List.of(), List.of()),
          new RpcRequest.ProbeAddresses(List.of("127.0.0.1:9")),
          new RpcRequest.ProbeEcho(List.of("127.0.0.1:9"), true),
          new RpcRequest.ProbePort(List.of("one"), 22, List.of()),
          new RpcRequest.ListKeys(),
          new RpcRequest.Leave());

  private static RpcRequest query(boolean event) {
    return new RpcRequest.Query("q", NOTHING, List.of(), Map.of(), true, 0, Duration.ZERO, event);
  }

  @TempDir Path folder;
  private ServedAgent served;

  @BeforeEach
  void start() throws IOException {
    Path config =
        Files.writeString(
            folder.resolve("c.json"), "{\"rpc_auth\": \"all\", \"rpc_auth_read\": \"read\"}");
    served =
        ServedAgent.start(
            "one", "-config-file=" + config, "-rpc-socket=" + folder.resolve("s"), "-tag=a=0");
  }

  @AfterEach
  void stop() {
    served.close();
  }

  private RpcClient client(String token) {
    return RpcClient.connect(served.options().withAuthKey(token));
  }

  @Test
  void theReadTokenAllowsReadingEverythingButSecrets() {
    List<RpcEvent> events = new CopyOnWriteArrayList<>();
    List<String> lines = new CopyOnWriteArrayList<>();
    try (var reader = client("read");
        var master = client("all")) {
      assertThat(reader.members()).hasSize(1);
      assertThat(reader.members(Map.of("a", "0"), "alive", "one")).hasSize(1);
      assertThat(reader.stats()).containsKey("serf");
      assertThat(reader.coordinate("one")).isPresent();
      var stream = reader.stream("user", events::add);
      reader.monitor("debug", lines::add);
      master.userEvent("deploy", NOTHING, false);
      await().untilAsserted(() -> assertThat(events).hasSize(1));
      await().untilAsserted(() -> assertThat(lines).isNotEmpty());
      stream.stop();
    }
  }

  @Test
  void everythingElseIsRefusedWithOneAnswerAndTheConnectionStaysOpen() throws IOException {
    try (var client = RawClient.of(served.connect()).handshake()) {
      client.send(2, new RpcRequest.Auth("read"));
      assertThat(client.error(2)).isEmpty();
      long seq = 3;
      for (RpcRequest request : FORBIDDEN) {
        client.send(seq++, request);
      }
      client.send(seq, new RpcRequest.Stats());
      for (int i = 0; i < FORBIDDEN.size(); i++) {
        assertThat(client.error(3 + i)).as(FORBIDDEN.get(i).command()).isEqualTo(DENIED);
        switch (FORBIDDEN.get(i)) {
          case RpcRequest.Join _ -> assertThat(body(client)).hasToString("{\"Num\":0}");
          case RpcRequest.InstallKey _, RpcRequest.UseKey _, RpcRequest.RemoveKey _ ->
              assertThat(body(client)).startsWith("{\"Keys\":null,");
          case RpcRequest.ListKeys _ -> assertThat(body(client)).startsWith("{\"Keys\":{},");
          default -> {}
        }
      }
      assertThat(client.error(seq)).isEmpty();
    }
    assertThat(served.agent().serf().localMember().tags()).containsEntry("a", "0");
    assertThat(served.agent().isAlive()).isTrue();
  }

  @Test
  void withTheFullTokenEncryptionCanBeTurnedOnAndOff() {
    var serf = served.agent().serf();
    try (var master = client("all")) {
      master.setEncryption(List.of("AAAAAAAAAAAAAAAAAAAAAA=="), true, true);
      assertThat(serf.isEncrypted()).isTrue();
      assertThat(master.stats().get("serf"))
          .containsEntry("encrypt_accept_clear", "true")
          .containsEntry("encrypt_send_clear", "true");
      assertThatThrownBy(() -> master.setEncryption(List.of("no key"), false, false))
          .isInstanceOf(RpcException.class);
      master.setEncryption(List.of(), false, false);
      assertThat(serf.isEncrypted()).isFalse();
    }
  }

  private static String body(RawClient client) throws IOException {
    return client.read().toJson();
  }

  @Test
  void ourClientReportsTheRefusalAndStaysConnected() {
    try (var reader = client("read")) {
      assertThatThrownBy(() -> reader.join(List.of("127.0.0.1:1"), false)).hasMessage(DENIED);
      assertThat(reader.gatherKeys().error()).isEqualTo(DENIED);
      assertThatThrownBy(() -> reader.tags(Map.of("a", "1"), List.of())).hasMessage(DENIED);
      assertThatThrownBy(reader::leave).hasMessage(DENIED);
      assertThat(reader.members()).hasSize(1);
    }
  }

  @Test
  void theLastValidTokenAppliesOnTheUnixSocketToo() throws IOException {
    try (var client = RawClient.unix(folder.resolve("s")).handshake()) {
      var setTags = new RpcRequest.Tags(Map.of("a", "1"), List.of());
      client.send(2, new RpcRequest.Auth("read"));
      client.send(3, setTags);
      client.send(4, new RpcRequest.Auth("all"));
      client.send(5, setTags);
      assertThat(client.error(2)).isEmpty();
      assertThat(client.error(3)).isEqualTo(DENIED);
      assertThat(client.error(4)).isEmpty();
      assertThat(client.error(5)).isEmpty();
    }
  }

  @Test
  void noOtherTokenIsValid() {
    var authenticator = new RpcAuthenticator("all", "read", true);
    assertThat(List.of("", "rea", "allread")).noneMatch(authenticator::authenticate);
    assertThat(new RpcAuthenticator("all", "", true).authenticate("")).isFalse();
  }
}
