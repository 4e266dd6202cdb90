package io.kserf.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.kserf.rpc.RpcClient;
import io.kserf.rpc.RpcException;
import io.kserf.rpc.RpcOptions;
import io.kserf.rpc.RpcQuery;
import io.kserf.rpc.protocol.RpcEvent;
import io.kserf.rpc.protocol.RpcMember;
import io.kserf.rpc.protocol.RpcQueryRecord;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Recorded sessions of clients other than the command line: our client sends the same bytes, and
 * decodes the answers of HashiCorp's agent. {@link GoldenSessionTest} replays the sessions of the
 * command line.
 */
class RecordedClientTest {
  /** Sessions that our client cannot repeat, with the reason. */
  private static final Map<String, String> NOT_OURS =
      Map.of(
          "handshake-bad-version-0", "it supports one version",
          "handshake-bad-version-2", "it supports one version",
          "handshake-twice", "it sends one handshake",
          "no-handshake", "it always sends a handshake",
          "unsupported", "it has no such command",
          "stream-duplicate-seq", "it gives each request a new number",
          "auth-required", "it sends its token before other requests",
          "query-internal-ping-payload", "the recorded request leaves out a field that it writes");

  static Stream<Named<JsonNode>> sessions() {
    return Stream.of("rpc.json", "rpc-v2.json")
        .flatMap(
            file ->
                RecordedCommands.of(file).stream()
                    .filter(vector -> !vector.has("cli"))
                    .filter(vector -> !NOT_OURS.containsKey(name(vector)))
                    .map(vector -> Named.of(file + " " + name(vector), vector)));
  }

  private static String name(JsonNode vector) {
    return vector.get("name").asText();
  }

  @ParameterizedTest
  @MethodSource("sessions")
  @Timeout(60)
  void ourClientSendsTheSameRequestsAndDecodesTheAnswers(JsonNode vector) throws Exception {
    String requests;
    String expected;
    try (var agent = new ReplayingAgent(vector)) {
      replay(vector, agent.address());
      agent.close();
      requests = agent.received();
      expected = agent.expected();
    }
    assertThat(requests).isEqualTo(sameSpelling(expected));
  }

  /** Without a node filter our client sends nil, and the recorded client an empty list. */
  private static String sameSpelling(String hex) {
    String filterNodes = "ab46696c7465724e6f646573";
    return hex.replace(filterNodes + "90", filterNodes + "c0");
  }

  private static void replay(JsonNode vector, String address) {
    String name = name(vector);
    if (name.equals("auth-without-key")) {
      assertThatThrownBy(() -> RpcClient.connect(RpcOptions.of(address).withAuthKey("x")))
          .hasMessage("Invalid authentication token");
      return;
    }
    try (var client = RpcClient.connect(RpcOptions.of(address))) {
      switch (name) {
        case "members-plain" ->
            assertThat(client.members()).extracting(RpcMember::status).contains("alive");
        case "members-filtered-badregex" ->
            assertThatThrownBy(() -> client.members(Map.of(), "", "("))
                .isInstanceOf(RpcException.class)
                .hasMessageStartingWith("client closed");
        case "stream-invalid" ->
            assertThatThrownBy(() -> client.stream("nosuch", _ -> {}))
                .hasMessage("Invalid event filter");
        case "stream-user-query-respond" -> answerAQuery(client);
        case "stream-member-events" -> followMembers(client);
        case "monitor-errors" -> monitorErrors(client);
        case "get-coordinate-unknown" -> assertThat(client.coordinate("nosuch")).isEmpty();
        case "get-coordinate" ->
            assertThat(client.coordinate(vector.findValue("Node").asText())).isPresent();
        case "stats" -> assertThat(client.stats()).containsKeys("agent", "serf", "runtime");
        case "query-internal-ping" -> ping(client);
        default -> throw new AssertionError("this test cannot replay " + name);
      }
    }
  }

  private static void answerAQuery(RpcClient client) {
    List<RpcEvent> records = new CopyOnWriteArrayList<>();
    RpcClient.Subscription stream = client.stream("user:deploy,query", records::add);
    await().untilAsserted(() -> assertThat(records).hasSize(2));
    assertThat(((RpcEvent.User) records.getFirst()).payload()).isEqualTo(bytes("to-stream"));
    assertThat(((RpcEvent.Query) records.getLast()).id()).isEqualTo(1);
    client.respond(1, bytes("answer from rpc client"));
    assertThatThrownBy(() -> client.respond(1, bytes("second")))
        .hasMessage("failed to respond to key query: response already sent");
    assertThatThrownBy(() -> client.respond(999, bytes("x")))
        .hasMessage("No pending queries matching ID");
    stream.stop();
  }

  private static void followMembers(RpcClient client) {
    Set<String> events = Collections.synchronizedSet(new TreeSet<>());
    client.stream(
        "member-join,member-leave,member-failed,member-update,member-reap",
        record -> events.add(((RpcEvent.Members) record).event()));
    await()
        .untilAsserted(
            () ->
                assertThat(events).containsExactly("member-join", "member-leave", "member-update"));
  }

  private static void monitorErrors(RpcClient client) {
    List<String> lines = new CopyOnWriteArrayList<>();
    assertThatThrownBy(() -> client.monitor("nope", _ -> {})).hasMessage("Unknown log level: NOPE");
    RpcClient.Subscription monitor = client.monitor("err", lines::add);
    assertThatThrownBy(() -> client.monitor("info", _ -> {})).hasMessage("Monitor already exists");
    monitor.stop();
    assertThat(lines).hasSize(5).allMatch(line -> line.contains("[ERR]"));
  }

  private static void ping(RpcClient client) {
    List<RpcQueryRecord> answers = new CopyOnWriteArrayList<>();
    var briefly = Duration.ofMillis(500);
    client.query(
        new RpcQuery("_serf_ping", new byte[0], List.of(), Map.of(), true, 0, briefly, false),
        answers::add);
    await().untilAsserted(() -> assertThat(answers).endsWith(new RpcQueryRecord.Done()));
    assertThat(answers).hasSize(3);
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  @Test
  void allSessionsThatAreLeftOutExist() {
    var names = new TreeSet<String>();
    Stream.of("rpc.json", "rpc-v2.json")
        .flatMap(file -> RecordedCommands.of(file).stream())
        .filter(vector -> !vector.has("cli"))
        .forEach(vector -> names.add(name(vector)));
    assertThat(names).containsAll(NOT_OURS.keySet());
  }
}
