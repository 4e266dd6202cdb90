package io.kserf.daemon.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kserf.daemon.rpc.RpcServer.RpcTimeouts;
import io.kserf.rpc.RpcClient;
import io.kserf.rpc.protocol.RpcEvent;
import io.kserf.rpc.protocol.RpcRequest;
import io.kserf.serf.QueryParams;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;
import org.msgpack.core.MessagePack;

/** Checks that a hostile, broken or busy client cannot harm the agent. */
@Timeout(120)
@Isolated("It measures the heap of this process.")
class RpcLimitsTest {
  private static final int MIB = 1 << 20;

  /** Key operations end at the query timeout of the profile, and this profile has the longest. */
  private ServedAgent served = ServedAgent.start("one", "-profile=wan");

  @AfterEach
  void stop() {
    served.close();
  }

  private void restartWith(RpcTimeouts timeouts) {
    served.close();
    served = ServedAgent.start(timeouts, "one");
  }

  private RawClient client() throws IOException {
    return RawClient.of(served.connect()).handshake();
  }

  private void assertLogged(String part) {
    await().untilAsserted(() -> assertThat(served.logged()).anyMatch(l -> l.contains(part)));
  }

  private void assertServesOthers() throws IOException {
    try (var other = client()) {
      other.send(2, new RpcRequest.Members());
      assertThat(other.error(2)).isEmpty();
    }
  }

  private static RpcRequest query(String name, Duration timeout) {
    return new RpcRequest.Query(name, new byte[0], List.of(), Map.of(), false, 0, timeout, false);
  }

  /** A request whose body is written by hand. */
  private interface Body {
    void pack(org.msgpack.core.MessagePacker out) throws IOException;
  }

  private static byte[] request(String command, Body body) throws IOException {
    var bytes = new ByteArrayOutputStream();
    try (var out = MessagePack.newDefaultPacker(bytes)) {
      out.packMapHeader(2).packString("Command").packString(command).packString("Seq").packLong(2);
      body.pack(out);
    }
    return bytes.toByteArray();
  }

  @Test
  void aRequestThatIsTooLargeIsRefusedByItsLengthAlone() throws IOException {
    try (var client = client()) {
      client.send(
          request(
              "event",
              out -> out.packMapHeader(1).packString("Payload").packBinaryHeader(2 * MIB)));
      assertThat(client.isClosed()).isTrue();
    }
    assertLogged("a string or byte array of 2097152 bytes is too long");
    assertServesOthers();
  }

  @Test
  void aMapThatClaimsTooManyEntriesIsRefusedByItsLengthAlone() throws IOException {
    try (var client = client()) {
      client.send(
          request("tags", out -> out.packMapHeader(1).packString("Tags").packMapHeader(1 << 30)));
      assertThat(client.isClosed()).isTrue();
    }
    assertLogged("a list or map of 2147483648 values");
    assertServesOthers();
  }

  @Test
  void aBodyOfTheWrongShapeClosesTheConnectionWithoutAnAnswer() throws IOException {
    try (var client = client()) {
      client.send(request("join", out -> out.packString("127.0.0.1")));
      assertThat(client.isClosed()).isTrue();
    }
    assertLogged("[ERR] agent.ipc: Failed to evaluate request: decode failed: join: ");
  }

  @Test
  void anExpressionThatWouldTakeAllMemoryIsRefused() throws IOException {
    try (var client = client()) {
      client.send(2, new RpcRequest.MembersFiltered(Map.of(), "", "((a{1000}){1000}){1000}"));
      assertThat(client.isClosed()).isTrue();
    }
    assertLogged(
        "Failed to compile regex: error parsing regexp: expression too large: `^((a{1000}){1000}){1000}$`");
    assertServesOthers();
  }

  @Test
  void aResponseThatIsTooLargeIsRefusedInSerfsWords() {
    try (var client = RpcClient.connect(served.options())) {
      List<RpcEvent> queries = new CopyOnWriteArrayList<>();
      client.stream("query", queries::add);
      served.agent().query("q", new byte[0], QueryParams.DEFAULT.timeout(Duration.ofSeconds(60)));
      await().untilAsserted(() -> assertThat(queries).hasSize(1));
      assertThatThrownBy(() -> client.respond(1, new byte[2000]))
          .hasMessage("failed to respond to key query: response exceeds limit of 1024 bytes");
    }
  }

  @Test
  void aQueryWhoseTimeIsOverCanNoLongerBeAnswered() {
    try (var client = RpcClient.connect(served.options())) {
      List<RpcEvent> queries = new CopyOnWriteArrayList<>();
      client.stream("query", queries::add);
      var query =
          served
              .agent()
              .query("q", new byte[0], QueryParams.DEFAULT.timeout(Duration.ofMillis(300)));
      await().untilAsserted(() -> assertThat(queries).hasSize(1));
      query.await();
      // The receiver counts the timeout from the query's arrival, which may be a little later.
      await()
          .pollDelay(Duration.ZERO)
          .untilAsserted(
              () ->
                  assertThatThrownBy(() -> client.respond(1, new byte[0]))
                      .hasMessage("No pending queries matching ID"));
    }
  }

  @Test
  void manyRequestsMayBeUnderWayAtOnceAndAreAnsweredInTheirOrder() throws IOException {
    try (var client = client()) {
      for (int seq = 2; seq < 2000; seq++) {
        client.send(seq, seq % 2 == 0 ? new RpcRequest.Stats() : new RpcRequest.ListKeys());
      }
      for (int seq = 2; seq < 2000; seq++) {
        String error = client.error(seq);
        assertThat(error).isEqualTo(seq % 2 == 0 ? "" : "1/1 nodes reported failure");
        client.read();
      }
    }
  }

  @Test
  void eventsDoNotWaitForEachOtherAndAreStillAnsweredInTheirOrder() throws IOException {
    try (var client = client()) {
      for (int seq = 2; seq < 2000; seq++) {
        client.send(seq, seq % 500 == 0 ? new RpcRequest.Stats() : event(seq));
      }
      for (int seq = 2; seq < 2000; seq++) {
        assertThat(client.error(seq)).contains(seq % 100 == 1 ? "exceeds configured limit" : "");
        if (seq % 500 == 0) {
          client.read();
        }
      }
    }
  }

  /** Every hundredth event is too large. */
  private static RpcRequest event(int number) {
    return new RpcRequest.Event("e" + number, new byte[number % 100 == 1 ? 513 : 0], false);
  }

  @Test
  void requestsAreAnsweredAfterTheClientClosedItsOutput() throws IOException {
    try (Socket socket = served.connect()) {
      RawClient client = RawClient.of(socket).handshake();
      client.send(2, event(2));
      client.send(3, event(101));
      socket.shutdownOutput();
      assertThat(client.error(2)).isEmpty();
      assertThat(client.error(3)).contains("exceeds configured limit");
    }
  }

  @Test
  void streamsMonitorsAndQueriesRunBesideOtherRequestsOfTheirConnection() throws IOException {
    try (var client = RpcClient.connect(served.options())) {
      List<RpcEvent> events = new CopyOnWriteArrayList<>();
      List<String> lines = new CopyOnWriteArrayList<>();
      client.stream("user:a,user:b", events::add);
      client.stream("user:b", events::add);
      client.monitor("debug", lines::add);
      client.userEvent("a", new byte[0], false);
      client.userEvent("b", new byte[0], false);
      client.userEvent("c", new byte[0], false);
      await().untilAsserted(() -> assertThat(events).hasSize(3));
      assertThat(lines).isNotEmpty();
      assertThat(client.members()).hasSize(1);
    }
  }

  @Test
  void theNumberOfStreamsOnAConnectionIsLimited() throws IOException {
    try (var client = client()) {
      for (int seq = 2; seq < 66; seq++) {
        client.send(seq, new RpcRequest.StreamEvents("user"));
        assertThat(client.error(seq)).isEmpty();
      }
      client.send(66, new RpcRequest.StreamEvents("user"));
      assertThat(client.error(66)).isEqualTo("More than 64 streams on one connection");
    }
  }

  @Test
  void theNumberOfQueriesUnderWayOnAConnectionIsLimited() throws IOException {
    try (var client = client()) {
      var anHour = Duration.ofHours(1);
      for (int i = 0; i < RpcSession.MAX_QUERIES; i++) {
        client.send(2 + i, query("q", anHour));
        assertThat(client.error(2 + i)).isEmpty();
      }
      client.send(9000, query("q", anHour));
      assertThat(client.error(9000))
          .isEqualTo("More than 1024 queries in progress on one connection");
    }
    try (var client = client()) {
      client.send(2, query("q", Duration.ofMillis(100)));
      assertThat(client.error(2)).isEmpty();
      assertThat(client.error(2)).isEmpty();
      assertThat(RawClient.field(client.read(), "Type")).hasToString("done");
    }
  }

  @Test
  void aClientThatStopsReadingAFloodOfEventsCostsLittleMemory() throws IOException {
    List<Socket> stalled = new ArrayList<>();
    try {
      for (int i = 0; i < 4; i++) {
        Socket socket = served.connect();
        stalled.add(socket);
        RawClient client = RawClient.of(socket).handshake();
        client.send(2, new RpcRequest.StreamEvents("raw:user"));
        assertThat(client.error(2)).isEmpty();
      }
      long before = usedHeap();
      flood(15_000);

      floodUntilLogged("agent.ipc: Dropping events to 127.0.0.1:");
      assertServesOthers();
      // Keeping all events for four clients would take 25 MB; the log lines that this test keeps
      // take 6 MB.
      assertThat(usedHeap() - before).isLessThan(16L * MIB);
    } finally {
      for (Socket socket : stalled) {
        socket.close();
      }
    }
  }

  @Test
  void aClientThatStopsReadingItsStreamIsDisconnected() throws IOException {
    restartWith(
        new RpcTimeouts(Duration.ofHours(1), Duration.ofMillis(300), Duration.ofMillis(20)));
    try (var stalled = client()) {
      stalled.send(2, new RpcRequest.StreamEvents("raw:user"));
      assertThat(stalled.error(2)).isEmpty();

      floodUntilLogged("agent.ipc: Closed 127.0.0.1:");

      assertThat(served.logged()).anyMatch(line -> line.endsWith("it does not read"));
      await().until(() -> served.server().connectionCount() == 0);
    }
  }

  private void flood(int events) {
    byte[] payload = "x".repeat(400).getBytes(StandardCharsets.UTF_8);
    for (int i = 0; i < events; i++) {
      served.agent().userEvent("flood", payload, false).join();
    }
  }

  /** The number of events that fill the kernel's buffers depends on the machine. */
  private void floodUntilLogged(String part) {
    await()
        .pollInterval(Duration.ofMillis(10))
        .until(
            () -> {
              flood(500);
              return served.logged().stream().anyMatch(line -> line.contains(part));
            });
  }

  private static long usedHeap() {
    System.gc();
    return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
  }
}
