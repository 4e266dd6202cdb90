package io.kserf.daemon.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kserf.binaries.Patience;
import io.kserf.daemon.rpc.RpcServer.RpcTimeouts;
import io.kserf.rpc.RpcClient;
import io.kserf.rpc.RpcException;
import io.kserf.rpc.RpcQuery;
import io.kserf.rpc.protocol.RpcCall;
import io.kserf.rpc.protocol.RpcEncoder;
import io.kserf.rpc.protocol.RpcEvent;
import io.kserf.rpc.protocol.RpcMember;
import io.kserf.rpc.protocol.RpcPortProbe;
import io.kserf.rpc.protocol.RpcQueryRecord;
import io.kserf.rpc.protocol.RpcRequest;
import io.kserf.serf.QueryParams;
import io.kserf.swim.Address;
import io.kserf.swim.wire.Message;
import io.kserf.swim.wire.MessageCodec;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RpcServerTest {
  private ServedAgent served;
  private RpcClient client;

  @BeforeEach
  void start() throws IOException {
    start("-tag=role=web");
  }

  private void start(String... more) throws IOException {
    served = ServedAgent.start("one", more);
    client = RpcClient.connect(served.options());
  }

  @AfterEach
  void stop() {
    client.close();
    served.close();
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  @Test
  void membersAreFilteredByExpressionsThatAreAnchoredWithoutAGroup() {
    assertThat(client.members()).extracting(RpcMember::name).containsExactly("one");
    assertThat(client.members(Map.of("role", "w.b"), "alive", "o.e")).hasSize(1);
    assertThat(client.members(Map.of("role", "we"), "", "")).isEmpty();
    assertThat(client.members(Map.of("nosuch", ""), "", "")).hasSize(1);
    // ^x or ne$
    assertThat(client.members(Map.of(), "", "x|ne")).hasSize(1);
  }

  @Test
  void aQueryThatIsMarkedAsAnEventIsDeliveredAsOneAndAcknowledged() {
    List<RpcEvent> records = new CopyOnWriteArrayList<>();
    client.stream("user:deploy,query:deploy", records::add);
    List<RpcQueryRecord> answers = new CopyOnWriteArrayList<>();
    var toWeb = Map.of("role", "^(?:web)$");

    client.query(
        new RpcQuery("deploy", bytes("v2"), List.of(), toWeb, false, 0, Duration.ofHours(1), true),
        answers::add);

    await().untilAsserted(() -> assertThat(answers).containsExactly(new RpcQueryRecord.Ack("one")));
    await().untilAsserted(() -> assertThat(records).isNotEmpty());
    assertThat(records)
        .singleElement()
        .isInstanceOfSatisfying(
            RpcEvent.User.class,
            user -> {
              assertThat(user.name()).isEqualTo("deploy");
              assertThat(user.payload()).isEqualTo(bytes("v2"));
              assertThat(user.coalesce()).isFalse();
            });
  }

  @Test
  void anEventForSomeMembersIsRefusedWithTheMessageOfEvents() {
    var tooLarge =
        new RpcQuery(
            "deploy", new byte[507], List.of("one"), Map.of(), true, 0, Duration.ZERO, true);

    assertThatThrownBy(() -> client.query(tooLarge, answer -> {}))
        .isInstanceOf(RpcException.class)
        .hasMessageContaining("user event exceeds configured limit of 512 bytes before encoding");
  }

  @Test
  void openAndClosedAddressesAnswerAProbe() {
    var addresses = List.of(served.rpcAddress(), "127.0.0.1:9");
    assertThatThrownBy(() -> client.probeAddresses(List.of("nosuch:9")))
        .hasMessageContaining("nosuch");
    assertThatThrownBy(() -> client.probeAddresses(Collections.nCopies(101, "127.0.0.1:9")))
        .hasMessageContaining("More than 100");
    assertThat(client.probeAddresses(addresses).prompt()).isEqualTo(addresses);
  }

  @ParameterizedTest
  @CsvSource({"false, 100, true", "true, 8000, false", "true, 10000, true"})
  void anEchoMustBeAsLongAsItsRequest(boolean large, int length, boolean counts) throws Exception {
    try (var server = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
      server.setSoTimeout(30_000);
      var address = "127.0.0.1:" + server.getLocalPort();
      var probe =
          CompletableFuture.supplyAsync(
              () -> client.probeEcho(List.of(address, "127.0.0.1:9"), large));
      try (var connection = server.accept()) {
        connection.getOutputStream().write(new byte[length]);

        assertThat(probe.get()).isEqualTo(counts ? List.of(address) : List.of());
      }
    }
  }

  @Test
  void onlyPortsOfMembersAreProbed() {
    int open = Integer.parseInt(served.rpcAddress().replaceAll(".*:", ""));
    assertThat(client.probePort(List.of("one", "nosuch"), open, List.of()))
        .isEqualTo(new RpcPortProbe(List.of("one"), List.of(), List.of(), List.of("nosuch")));
    assertThat(client.probePort(List.of("nosuch"), open, List.of()))
        .isEqualTo(new RpcPortProbe(List.of(), List.of(), List.of(), List.of("nosuch")));
    assertThatThrownBy(() -> client.probePort(List.of("one"), 0, List.of()))
        .hasMessageContaining("1 to 65535");
    var many = IntStream.range(0, 101).mapToObj(i -> "n" + i).toList();
    assertThatThrownBy(() -> client.probePort(many, open, List.of()))
        .hasMessage("More than 100 nodes");
  }

  @Test
  void tagsAreDeletedBeforeOthersAreSet() {
    client.tags(Map.of("a", "1", "role", "db"), List.of("role", "a"));
    assertThat(client.members().getFirst().tags())
        .containsOnly(Map.entry("a", "1"), Map.entry("role", "db"));
    client.tags(Map.of(), List.of("a"));
    assertThat(client.members().getFirst().tags()).containsOnly(Map.entry("role", "db"));
  }

  @Test
  void tagsAreWrittenToTheirFileUnlessTheyAreRefused(@TempDir Path directory) throws IOException {
    stop();
    Path file = directory.resolve("tags.json");
    start("-tags-file=" + file);
    client.tags(Map.of("role", "<web>"), List.of());
    assertThat(file).hasContent("{\n  \"role\": \"\\u003cweb\\u003e\"\n}");
    assertThat(Files.getPosixFilePermissions(file)).hasSize(2);
    assertThatThrownBy(() -> client.tags(Map.of("big", "x".repeat(600)), List.of()))
        .isInstanceOf(RpcException.class)
        .hasMessage("Encoded length of tags exceeds limit of 512 bytes");
    assertThat(file).hasContent("{\n  \"role\": \"\\u003cweb\\u003e\"\n}");
    stop();
    start("-tags-file=" + file);
    assertThat(client.members().getFirst().tags()).containsOnly(Map.entry("role", "<web>"));
  }

  @Test
  void tagsThatSpreadTooSlowlyStayInTheirFile(@TempDir Path directory) throws IOException {
    stop();
    Path file = directory.resolve("tags.json");
    start("-tags-file=" + file, "-profile=wan", "-broadcast-timeout=1s");
    try (var other = ServedAgent.start("two")) {
      other.agent().join(List.of(served.agent().serf().localMember().address().toString()), false);
      await().untilAsserted(() -> assertThat(client.members()).hasSize(2));
      // Each member sends 12 copies of an announcement, two per second.
      await()
          .untilAsserted(
              () -> {
                announceMembersThatHaveLeft(100);
                assertThat(client.members(Map.of(), "left", "")).hasSize(100);
              });

      assertThatThrownBy(() -> client.tags(Map.of("role", "db"), List.of()))
          .hasMessageContaining("timeout");

      assertThat(client.members().getFirst().tags()).containsOnly(Map.entry("role", "db"));
      assertThat(file).content().contains("\"role\": \"db\"");
    }
  }

  private void announceMembersThatHaveLeft(int count) throws IOException {
    Address one = served.agent().serf().localMember().address();
    var receiver = new InetSocketAddress(InetAddress.getByAddress(one.ip()), one.port());
    try (var socket = new DatagramSocket()) {
      for (int i = 0; i < count; i++) {
        String name = "left-" + i;
        for (Message message :
            List.of(
                new Message.Alive(1, name, one.ip(), 1 + i, new byte[0], null),
                new Message.Dead(1, name, name))) {
          byte[] packet = MessageCodec.encode(message);
          socket.send(new DatagramPacket(packet, packet.length, receiver));
        }
      }
    }
  }

  @Test
  void aStreamSendsWhatItsFilterMatchesAndARawStreamSendsItAtOnce() {
    List<RpcEvent.User> coalesced = new CopyOnWriteArrayList<>();
    List<RpcEvent.User> raw = new CopyOnWriteArrayList<>();
    client.stream("user:deploy", record -> coalesced.add((RpcEvent.User) record));
    client.stream("raw:user:deploy", record -> raw.add((RpcEvent.User) record));

    long sent = System.nanoTime();
    client.userEvent("other", bytes(""), true);
    client.userEvent("deploy", bytes("41"), true);
    client.userEvent("deploy", bytes("42"), true);

    await().untilAsserted(() -> assertThat(payloads(coalesced)).endsWith("42"));
    assertThat(Duration.ofNanos(System.nanoTime() - sent)).isGreaterThan(Duration.ofMillis(900));
    assertThat(coalesced).allMatch(event -> event.name().equals("deploy") && event.coalesce());
    // If the agent delayed the events for the raw stream too, the second would replace the first.
    await().untilAsserted(() -> assertThat(payloads(raw)).containsExactly("41", "42"));
  }

  @Test
  void anEventThatAnotherClientRepeatsWithItsIdIsNotSentAgain() {
    List<RpcEvent.User> received = new CopyOnWriteArrayList<>();
    client.stream("raw:user:deploy", record -> received.add((RpcEvent.User) record));
    client.userEventOnce("first", "deploy", bytes("41"), false);

    try (var next = RpcClient.connect(served.options())) {
      next.userEventOnce("first", "deploy", bytes("41"), false);
      assertThat(next.lamportTime()).isEqualTo(client.lamportTime());
      next.userEventOnce("second", "deploy", bytes("42"), false);
    }

    await().untilAsserted(() -> assertThat(payloads(received)).containsExactly("41", "42"));
  }

  private static List<String> payloads(List<RpcEvent.User> events) {
    return events.stream()
        .map(event -> new String(event.payload(), StandardCharsets.UTF_8))
        .toList();
  }

  @Test
  void aQueryIsAnsweredOnceUnderItsNumberOnThisConnection() {
    List<RpcEvent> queries = new CopyOnWriteArrayList<>();
    client.stream("query", queries::add);
    served.agent().query("load", bytes("?"), QueryParams.DEFAULT.timeout(Duration.ofHours(1)));
    await().untilAsserted(() -> assertThat(queries).hasSize(1));
    var query = (RpcEvent.Query) queries.getFirst();
    assertThat(query.id()).isEqualTo(1);
    client.respond(1, bytes("0.42"));
    assertThatThrownBy(() -> client.respond(1, bytes("again")))
        .hasMessage("failed to respond to key query: response already sent");
    assertThatThrownBy(() -> client.respond(2, bytes("x")))
        .hasMessage("No pending queries matching ID");
  }

  @Test
  void aMonitorSendsEarlierLinesAndThenNewOnes() {
    List<String> lines = new CopyOnWriteArrayList<>();
    client.monitor("debug", lines::add);
    await()
        .untilAsserted(
            () ->
                assertThat(lines)
                    .anyMatch(
                        line -> line.endsWith("serf: EventMemberJoin: one " + ServedAgent.IP)));
    client.userEvent("later", bytes(""), true);
    await()
        .untilAsserted(
            () -> assertThat(lines).anyMatch(line -> line.contains("user event send: later")));
  }

  @Test
  void aConnectionHasOneMonitorAtATimeOfALevelThatExists() {
    RpcClient.Subscription monitor = client.monitor("err", line -> {});

    assertThatThrownBy(() -> client.monitor("info", line -> {}))
        .hasMessage("Monitor already exists");
    monitor.stop();
    assertThatThrownBy(() -> client.monitor("nope", line -> {}))
        .hasMessage("Unknown log level: NOPE");
    client.monitor("info", line -> {});
  }

  @Test
  void keyOperationsAndEventsThatCannotBeSentAreLogged() {
    client.gatherKeys();
    assertThatThrownBy(() -> client.userEvent("deploy", new byte[600], true))
        .isInstanceOf(RpcException.class);
    await()
        .untilAsserted(
            () ->
                assertThat(served.logged())
                    .anyMatch(line -> line.endsWith("[INFO] agent: Initiating key listing"))
                    .anyMatch(
                        line ->
                            line.contains("[WARN] agent: failed to send user event: user event ")));
  }

  @Test
  void aLeaveIsAnsweredBeforeTheAgentEnds() throws Exception {
    client.leave();
    served.left().get(1, TimeUnit.MINUTES);
    assertThat(client.members().getFirst().status()).isIn("left", "leaving");
  }

  @Test
  void garbageClosesOnlyItsOwnConnectionAndIsLogged() throws IOException {
    try (Socket socket = served.connect()) {
      socket.getOutputStream().write(new byte[] {(byte) 0xc1, 1, 2, 3});
      assertThat(socket.getInputStream().read()).isEqualTo(-1);
    }
    await()
        .untilAsserted(
            () ->
                assertThat(served.logged())
                    .anyMatch(
                        line ->
                            line.contains("[ERR] agent.ipc: failed to decode request header: ")));
    assertThat(client.members()).hasSize(1);
  }

  @Test
  void connectionsWithoutAHandshakeReplaceOnlyEachOther() throws IOException {
    List<Socket> unauthenticated = new ArrayList<>();
    try {
      for (int i = 0; i < 2 * ConnectionRegistry.MAX_UNAUTHENTICATED; i++) {
        unauthenticated.add(served.connect());
      }
      assertThat(unauthenticated.getFirst().getInputStream().read()).isEqualTo(-1);
      assertThat(client.members()).hasSize(1);
      try (var late = RpcClient.connect(served.options())) {
        assertThat(late.members()).hasSize(1);
      }
    } finally {
      for (Socket socket : unauthenticated) {
        socket.close();
      }
    }
  }

  @Test
  void aClientThatSendsNothingIsDisconnectedButMayBeIdleAfterItsHandshake() throws IOException {
    stop();
    served =
        ServedAgent.start(
            new RpcTimeouts(Duration.ofSeconds(1), Duration.ofSeconds(60), Duration.ofMillis(20)),
            "one");
    // A busy host may not finish a handshake within the second.
    client =
        await()
            .pollDelay(Duration.ZERO)
            .ignoreExceptionsInstanceOf(RpcException.class)
            .until(() -> RpcClient.connect(served.options()), connected -> true);
    try (Socket silent = served.connect()) {
      assertThat(silent.getInputStream().read()).isEqualTo(-1);
    }
    assertThat(client.members()).hasSize(1);
  }

  @Test
  void aClientThatDoesNotReadIsDisconnectedAndLogged() throws IOException {
    restartWith(
        new RpcTimeouts(Duration.ofSeconds(60), Duration.ofMillis(300), Duration.ofMillis(20)));
    try (Socket stalled = served.connect()) {
      stalled.setReceiveBufferSize(4096);
      Thread asking = Thread.ofVirtual().start(() -> sendRequestsForEver(stalled));
      await()
          .atMost(Duration.ofMinutes(2))
          .untilAsserted(
              () ->
                  assertThat(served.logged()).anyMatch(line -> line.endsWith("it does not read")));
      assertThat(client.members()).hasSize(1);
      stalled.close();
      assertThat(asking.join(Patience.DEADLINE)).isTrue();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static void sendRequestsForEver(Socket socket) {
    try {
      var out = socket.getOutputStream();
      out.write(RpcEncoder.request(new RpcCall(1, new RpcRequest.Handshake(1))));
      byte[] stats = RpcEncoder.request(new RpcCall(2, new RpcRequest.Stats()));
      while (true) {
        out.write(stats);
      }
    } catch (IOException e) {
      // Disconnected by the agent.
    }
  }

  private void restartWith(RpcTimeouts timeouts) throws IOException {
    stop();
    served = ServedAgent.start(timeouts, "one");
    client = RpcClient.connect(served.options());
  }

  @Test
  void manyWrongTokensEndTheConnection(@TempDir Path directory) throws IOException {
    stop();
    Path config = Files.writeString(directory.resolve("c.json"), "{\"rpc_auth\": \"right\"}");
    served = ServedAgent.start("one", "-config-file=" + config);
    client = RpcClient.connect(served.options().withAuthKey("right"));
    assertThatThrownBy(() -> RpcClient.connect(served.options().withAuthKey("wrong")))
        .hasMessageContaining("Invalid authentication token");
    var authenticator = new RpcAuthenticator("right", "", true);
    authenticator.handshake(1);
    for (int i = 0; i < 5; i++) {
      assertThat(authenticator.hasTooManyWrongTokens()).isFalse();
      assertThat(authenticator.authenticate("wrong")).isFalse();
    }
    assertThat(authenticator.hasTooManyWrongTokens()).isTrue();
    assertThat(authenticator.isAuthenticated()).isFalse();
  }

  @Test
  void theEndOfAStreamDoesNotEndTheMonitor() {
    client.monitor("err", line -> {});
    client.stream("*", event -> {}).stop();

    assertThatThrownBy(() -> client.monitor("err", line -> {}))
        .hasMessage("Monitor already exists");
  }
}
