package io.kserf.rpc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kserf.binaries.Patience;
import io.kserf.rpc.protocol.RpcCall;
import io.kserf.rpc.protocol.RpcCoordinate;
import io.kserf.rpc.protocol.RpcEncoder;
import io.kserf.rpc.protocol.RpcEvent;
import io.kserf.rpc.protocol.RpcMember;
import io.kserf.rpc.protocol.RpcQueryRecord;
import io.kserf.rpc.protocol.RpcRequest;
import io.kserf.rpc.protocol.RpcResponse;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
class RpcClientTest {
  private static final RpcMember WEB =
      new RpcMember(
          "web1",
          new byte[] {10, 0, 0, 1},
          7946,
          Map.of("role", "web"),
          "alive",
          "",
          1,
          5,
          2,
          2,
          5,
          5,
          false);

  @Test
  void theKeyIsGivenRightAfterTheHandshake() throws IOException {
    try (var agent =
        FakeRpcServer.answering(
            (call, out) -> {
              String error =
                  switch (call.request()) {
                    case RpcRequest.Auth(String key) when call.seq() == 2 && key.equals("s3cret") ->
                        "";
                    default -> "Invalid authentication token";
                  };
              out.write(RpcEncoder.response(call.seq(), error));
            })) {
      RpcClient.connect(agent.options().withAuthKey("s3cret")).close();
      assertThatThrownBy(() -> RpcClient.connect(agent.options().withAuthKey("wrong")))
          .isInstanceOfSatisfying(RpcException.class, e -> assertThat(e.refused()).isTrue())
          .hasMessage("Invalid authentication token");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "0.0.0.0"})
  void theAddressOfAllInterfacesIsThisMachine(String host) throws IOException {
    try (var agent =
            FakeRpcServer.answering((call, out) -> out.write(RpcEncoder.response(call.seq(), "")));
        var client = RpcClient.connect(RpcOptions.of(host + ":" + agent.port()))) {
      client.leave();
    }
  }

  @Test
  void aRefusalBeforeDispatchHasNoBodyEvenForCommandsThatHaveOneBesideErrors() throws IOException {
    try (var agent =
            FakeRpcServer.answering(
                (call, out) ->
                    out.write(RpcEncoder.response(call.seq(), "Authentication required")));
        var client = RpcClient.connect(agent.options())) {
      assertRefused(() -> client.join(List.of("10.0.0.1"), false));
      assertRefused(client::gatherKeys);
      assertRefused(() -> client.installKey("AAAAAAAAAAAAAAAAAAAAAA=="));
      assertRefused(client::members);
      assertRefused(() -> client.stream("*", record -> {}));
    }
  }

  private static void assertRefused(org.assertj.core.api.ThrowableAssert.ThrowingCallable call) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(RpcException.class, e -> assertThat(e.refused()).isTrue())
        .hasMessage("Authentication required");
  }

  @Test
  void aFailedJoinIsARefusalAndItsBodyIsReadAsWell() throws IOException {
    try (var agent =
            FakeRpcServer.answering(
                (call, out) -> {
                  if (call.request() instanceof RpcRequest.Join) {
                    out.write(
                        RpcEncoder.response(call.seq(), "no route", new RpcResponse.Joined(0)));
                  } else {
                    out.write(
                        RpcEncoder.response(
                            call.seq(), "", new RpcResponse.MemberList(List.of(WEB))));
                  }
                });
        var client = RpcClient.connect(agent.options())) {
      assertThatThrownBy(() -> client.join(List.of("10.0.0.9"), false)).hasMessage("no route");
      assertThat(client.members()).hasSize(1).first().returns("web1", RpcMember::name);
    }
  }

  @Test
  void aPartlyFailedKeyOperationIsAnOutcomeAndNoException() throws IOException {
    var changed = new RpcResponse.Keys(null, Map.of(), Map.of("b", "no keyring"), 1, 2, 2);
    var listed =
        new RpcResponse.Keys(
            Map.of("k", 1, "l", 1), Map.of("k", 1), Map.of("b", "no keyring"), 1, 2, 2);
    try (var agent =
            FakeRpcServer.answering(
                (call, out) ->
                    out.write(
                        RpcEncoder.response(
                            call.seq(),
                            "1/2 nodes reported failure",
                            call.request() instanceof RpcRequest.ListKeys ? listed : changed)));
        var client = RpcClient.connect(agent.options())) {
      assertThat(client.removeKey("k"))
          .isEqualTo(
              new RpcKeys(
                  "1/2 nodes reported failure",
                  Map.of(),
                  Map.of(),
                  Map.of("b", "no keyring"),
                  2,
                  2,
                  1));
      assertThat(client.gatherKeys().keys()).isEqualTo(Map.of("k", 1, "l", 1));
      assertThat(client.gatherKeys().primaryKeys()).isEqualTo(Map.of("k", 1));
      assertThat(client.gatherKeys().error()).isEqualTo("1/2 nodes reported failure");
    }
  }

  @Test
  void concurrentCallersGetTheirOwnAnswersInWhateverOrderTheyCome() throws Exception {
    int callers = 50;
    List<RpcCall> waiting = Collections.synchronizedList(new ArrayList<>());
    try (var agent =
            FakeRpcServer.answering(
                (call, out) -> {
                  waiting.add(call);
                  if (waiting.size() == callers) {
                    for (RpcCall each : waiting.reversed()) {
                      out.write(RpcEncoder.response(each.seq(), "", coordinate(each)));
                    }
                  }
                });
        var client = RpcClient.connect(agent.options())) {
      List<CompletableFuture<Double>> heights = new ArrayList<>();
      for (int i = 0; i < callers; i++) {
        String node = "n" + i;
        var height = new CompletableFuture<Double>();
        heights.add(height);
        Thread.ofVirtual()
            .start(() -> height.complete(client.coordinate(node).orElseThrow().height()));
      }
      for (int i = 0; i < callers; i++) {
        assertThat(heights.get(i).get(1, TimeUnit.MINUTES)).isEqualTo(i);
      }
    }
  }

  private static RpcResponse coordinate(RpcCall call) {
    String node = ((RpcRequest.GetCoordinate) call.request()).node();
    double height = Integer.parseInt(node.substring(1));
    return new RpcResponse.Coordinate(
        Optional.of(new RpcCoordinate(List.of(0.0, 1.0), 1.5, 0, height)));
  }

  @Test
  void aStreamDeliversItsRecordsBetweenTheAnswersOfOtherCalls() throws Exception {
    BlockingQueue<RpcEvent> records = new LinkedBlockingQueue<>();
    try (var agent =
            FakeRpcServer.answering(
                (call, out) -> {
                  switch (call.request()) {
                    case RpcRequest.StreamEvents _ -> {
                      out.write(RpcEncoder.response(call.seq(), ""));
                      out.write(RpcEncoder.response(call.seq(), "", user("one")));
                    }
                    default -> {
                      out.write(RpcEncoder.response(2, "", user("two")));
                      out.write(
                          RpcEncoder.response(
                              call.seq(), "", new RpcResponse.MemberList(List.of(WEB))));
                    }
                  }
                });
        var client = RpcClient.connect(agent.options())) {
      client.stream("*", records::add);
      assertThat(client.members()).hasSize(1);
      assertThat(name(records.poll(1, TimeUnit.MINUTES))).isEqualTo("one");
      assertThat(name(records.poll(1, TimeUnit.MINUTES))).isEqualTo("two");
    }
  }

  @Test
  void afterStopNoRecordIsHandedOutThoughTheAgentStillSendsSome() throws Exception {
    BlockingQueue<RpcEvent> records = new LinkedBlockingQueue<>();
    try (var agent =
            FakeRpcServer.answering(
                (call, out) -> {
                  switch (call.request()) {
                    case RpcRequest.Stop(long seq) -> {
                      out.write(RpcEncoder.response(seq, "", user("under way")));
                      out.write(RpcEncoder.response(call.seq(), ""));
                      out.write(RpcEncoder.response(seq, "", user("straggler")));
                    }
                    default -> out.write(RpcEncoder.response(call.seq(), ""));
                  }
                });
        var client = RpcClient.connect(agent.options())) {
      var stream = client.stream("*", records::add);
      stream.stop();
      stream.stop();
      client.forceLeave("gone", false); // The response follows the late record.
      assertThat(records).isEmpty();
    }
  }

  @Test
  void aRawStreamFallsBackToThePlainFilterWhereTheAgentDoesNotKnowIt() throws IOException {
    List<String> filters = Collections.synchronizedList(new ArrayList<>());
    try (var agent =
            FakeRpcServer.answering(
                (call, out) -> {
                  String type = ((RpcRequest.StreamEvents) call.request()).type();
                  filters.add(type);
                  out.write(
                      RpcEncoder.response(
                          call.seq(), type.equals("*") ? "" : "Invalid event filter"));
                });
        var client = RpcClient.connect(agent.options())) {
      client.stream("raw:*", record -> {});
      assertThat(filters).containsExactly("raw:*", "*");
      filters.clear();
      client.stream("*,member-unreachable", record -> {});
      assertThat(filters).containsExactly("*,member-unreachable", "*");
      assertThatThrownBy(() -> client.stream("nosuch", record -> {}))
          .hasMessage("Invalid event filter");
    }
  }

  @Test
  void aQueryDeliversAcksAndResponsesUntilItIsDone() throws Exception {
    BlockingQueue<RpcQueryRecord> answers = new LinkedBlockingQueue<>();
    try (var agent =
            FakeRpcServer.answering(
                (call, out) -> {
                  out.write(RpcEncoder.response(call.seq(), ""));
                  out.write(RpcEncoder.response(call.seq(), "", new RpcQueryRecord.Ack("a")));
                  out.write(
                      RpcEncoder.response(
                          call.seq(),
                          "",
                          new RpcQueryRecord.Response("a", "0.42".getBytes(UTF_8))));
                  out.write(RpcEncoder.response(call.seq(), "", new RpcQueryRecord.Done()));
                });
        var client = RpcClient.connect(agent.options())) {
      client.query(RpcQuery.of("load", new byte[0]), answers::add);
      assertThat(answers.poll(1, TimeUnit.MINUTES)).isEqualTo(new RpcQueryRecord.Ack("a"));
      assertThat(answers.poll(1, TimeUnit.MINUTES))
          .isInstanceOfSatisfying(
              RpcQueryRecord.Response.class,
              r -> assertThat(r.payload()).asString().isEqualTo("0.42"));
      assertThat(answers.poll(1, TimeUnit.MINUTES)).isEqualTo(new RpcQueryRecord.Done());
    }
  }

  @Test
  void answersToManyStoppedQueriesMayStillArrive() throws Exception {
    int queries = 100;
    BlockingQueue<Long> sequenceNumbers = new LinkedBlockingQueue<>();
    BlockingQueue<RpcQueryRecord> answers = new LinkedBlockingQueue<>();
    try (var agent =
            FakeRpcServer.answering(
                (call, out) -> {
                  if (call.request() instanceof RpcRequest.Query) {
                    sequenceNumbers.add(call.seq());
                  } else if (call.request() instanceof RpcRequest.ForceLeave) {
                    for (long query : sequenceNumbers) {
                      out.write(RpcEncoder.response(query, "", new RpcQueryRecord.Ack("a")));
                      out.write(RpcEncoder.response(query, "", new RpcQueryRecord.Done()));
                    }
                  }
                  out.write(RpcEncoder.response(call.seq(), ""));
                });
        var client = RpcClient.connect(agent.options())) {
      for (int i = 0; i < queries; i++) {
        client.query(RpcQuery.of("load", new byte[0]), answers::add).stop();
      }
      client.forceLeave("gone", false); // The query records precede this response.
      assertThat(sequenceNumbers).hasSize(queries);
      assertThat(answers).isEmpty();
    }
  }

  @Test
  void aStreamThatBeginsTooLateIsEndedAtTheAgent() throws Exception {
    BlockingQueue<RpcRequest> requests = new LinkedBlockingQueue<>();
    try (var agent = FakeRpcServer.answering((call, out) -> requests.add(call.request()));
        var client =
            RpcClient.connect(
                agent.options().withTimeouts(Patience.DEADLINE, Duration.ofMillis(100)))) {
      assertThatThrownBy(() -> client.stream("*", record -> {})).hasMessageContaining("0.1 s");
      assertThat(requests.take()).isEqualTo(new RpcRequest.StreamEvents("*"));
      assertThat(requests.poll(1, TimeUnit.MINUTES)).isEqualTo(new RpcRequest.Stop(2));
    }
  }

  @Test
  void aListenerThatFailsDoesNotEndTheConnection() throws Exception {
    try (var agent =
            FakeRpcServer.answering(
                (call, out) -> {
                  out.write(RpcEncoder.response(call.seq(), ""));
                  if (call.request() instanceof RpcRequest.Monitor) {
                    logLine(out, call.seq());
                  }
                });
        var client = RpcClient.connect(agent.options())) {
      var called = new CompletableFuture<String>();
      client.monitor(
          "INFO",
          line -> {
            called.complete(line);
            throw new IllegalStateException("listener's mistake");
          });
      assertThat(called.get(1, TimeUnit.MINUTES)).isEqualTo("a line");
      client.forceLeave("gone", true);
    }
  }

  private static void logLine(OutputStream out, long seq) throws IOException {
    out.write(RpcEncoder.response(seq, "", new RpcResponse.LogLine("a line")));
  }

  private static RpcEvent user(String name) {
    return new RpcEvent.User(1, name, new byte[0], true);
  }

  private static String name(RpcEvent record) {
    return ((RpcEvent.User) record).name();
  }
}
