package io.kserf.rpc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kserf.rpc.protocol.RpcCall;
import io.kserf.rpc.protocol.RpcCoordinate;
import io.kserf.rpc.protocol.RpcEncoder;
import io.kserf.rpc.protocol.RpcEvent;
import io.kserf.rpc.protocol.RpcQueryRecord;
import io.kserf.rpc.protocol.RpcRequest;
import io.kserf.rpc.protocol.RpcResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class AsyncRpcTest {
  private final BlockingQueue<RpcRequest> requests = new LinkedBlockingQueue<>();

  private FakeRpcServer agent(FakeRpcServer.Handler handler) {
    return FakeRpcServer.answering(
        (call, out) -> {
          requests.add(call.request());
          handler.handle(call, out);
        });
  }

  private static RpcClient connect(FakeRpcServer agent) {
    return RpcClient.connect(agent.options());
  }

  private static <T> T get(CompletionStage<T> stage) throws Exception {
    return stage.toCompletableFuture().get(1, TimeUnit.MINUTES);
  }

  private static RpcResponse at(double height) {
    return new RpcResponse.Coordinate(Optional.of(new RpcCoordinate(List.of(0.0), 1.5, 0, height)));
  }

  @Test
  void aThousandCallsAreUnderWayAtOnceAndEachGetsItsAnswer() throws Exception {
    int calls = 1000;
    List<RpcCall> waiting = new ArrayList<>();
    try (var agent =
            FakeRpcServer.answering(
                (call, out) -> {
                  waiting.add(call);
                  if (waiting.size() == calls) {
                    for (RpcCall each : waiting.reversed()) {
                      String node = ((RpcRequest.GetCoordinate) each.request()).node();
                      out.write(RpcEncoder.response(each.seq(), "", at(Integer.parseInt(node))));
                    }
                  }
                });
        var client = connect(agent)) {

      List<CompletionStage<Optional<RpcCoordinate>>> stages = new ArrayList<>();
      for (int i = 0; i < calls; i++) {
        String node = String.valueOf(i);
        stages.add(client.async(c -> c.coordinate(node)));
      }
      for (int i = 0; i < calls; i++) {
        assertThat(get(stages.get(i)).orElseThrow().height()).isEqualTo(i);
      }
    }
  }

  @Test
  void callsBeyondTheLimitOfAConnectionFailAtOnce() throws Exception {
    try (var agent = agent((call, out) -> {});
        var client = connect(agent)) {
      for (int i = 0; i < RpcConnection.MAX_EXCHANGES; i++) {
        assertThat(client.within(Duration.ofMinutes(1)).async(RpcClient::stats)).isNotDone();
      }
      await().until(() -> requests.size() == RpcConnection.MAX_EXCHANGES);
      assertThatThrownBy(() -> get(client.async(RpcClient::stats)))
          .hasRootCauseInstanceOf(RpcException.class)
          .hasMessageContaining("has 1024 unanswered requests");
    }
  }

  @Test
  void aStageFailsAtItsDeadlineAndTheLateAnswerIsDropped() throws Exception {
    try (var agent =
            agent(
                (call, out) -> {
                  if (call.request() instanceof RpcRequest.Stats) {
                    return;
                  }
                  out.write(RpcEncoder.response(2, "", new RpcResponse.Stats(Map.of()))); // late
                  out.write(RpcEncoder.response(call.seq(), "", at(1)));
                });
        var client = connect(agent)) {
      assertThatThrownBy(() -> get(client.within(Duration.ofMillis(100)).async(RpcClient::stats)))
          .hasCauseInstanceOf(RpcException.class)
          .hasMessageContaining("did not answer 'stats' within 0.1 s");
      assertThat(client.coordinate("a")).isPresent();
    }
  }

  @Test
  void dependentStagesMayBlockAndCallTheClient() throws Exception {
    try (var agent = agent((call, out) -> out.write(RpcEncoder.response(call.seq(), "", at(7))));
        var client = connect(agent)) {
      CompletionStage<Double> chained =
          client
              .async(c -> c.coordinate("a"))
              .thenApply(first -> client.coordinate("b").orElseThrow().height());
      assertThat(get(chained)).isEqualTo(7);
    }
  }

  @Test
  void refusalsAndLostConnectionsFailTheStage() throws Exception {
    try (var agent = agent((call, out) -> out.write(RpcEncoder.response(call.seq(), "no")))) {
      var client = connect(agent);
      assertThatThrownBy(() -> get(client.async(RpcClient::stats)))
          .cause()
          .isInstanceOfSatisfying(RpcException.class, e -> assertThat(e.refused()).isTrue())
          .hasMessage("no");
      client.close();
      assertThatThrownBy(() -> get(client.async(RpcClient::members)))
          .cause()
          .hasMessageStartingWith("client closed");
    }
  }

  @Test
  void aStreamReachesItsSubscriberUntilThatCancels() throws Exception {
    try (var agent =
            agent(
                (call, out) -> {
                  out.write(RpcEncoder.response(call.seq(), ""));
                  if (call.request() instanceof RpcRequest.StreamEvents) {
                    out.write(RpcEncoder.response(call.seq(), "", user("one")));
                    out.write(RpcEncoder.response(call.seq(), "", user("two")));
                  }
                });
        var client = connect(agent)) {
      var records = Collected.from(client.stream("*"));
      assertThat(name(records.next())).isEqualTo("one");
      assertThat(name(records.next())).isEqualTo("two");
      assertThat(requests.take()).isEqualTo(new RpcRequest.StreamEvents("*"));
      records.cancel();
      assertThat(requests.poll(1, TimeUnit.MINUTES)).isEqualTo(new RpcRequest.Stop(2));
      assertThat(records.end()).isNotDone();
    }
  }

  @Test
  void aRawStreamFallsBackToThePlainFilter() throws Exception {
    try (var agent =
            agent(
                (call, out) -> {
                  boolean raw =
                      ((RpcRequest.StreamEvents) call.request()).type().startsWith("raw:");
                  out.write(RpcEncoder.response(call.seq(), raw ? "Invalid event filter" : ""));
                  if (!raw) {
                    out.write(RpcEncoder.response(call.seq(), "", user("coalesced")));
                  }
                });
        var client = connect(agent)) {
      assertThat(name(Collected.from(client.stream("raw:*")).next())).isEqualTo("coalesced");
    }
  }

  /** The subscriber cancels before the refusal arrives. */
  @Test
  void aCancelledStreamDoesNotBeginWithThePlainFilter() throws Exception {
    try (var agent =
            agent(
                (call, out) -> {
                  if (call.request() instanceof RpcRequest.Stop(long seq)) {
                    out.write(RpcEncoder.response(seq, "Invalid event filter"));
                  }
                  if (!(call.request() instanceof RpcRequest.StreamEvents)) {
                    out.write(RpcEncoder.response(call.seq(), ""));
                  }
                });
        var client = connect(agent)) {
      Collected.from(client.stream("raw:*")).cancel();
      assertThat(requests.take()).isEqualTo(new RpcRequest.StreamEvents("raw:*"));
      assertThat(requests.take()).isEqualTo(new RpcRequest.Stop(2));
      client.forceLeave("x", false);
      client.forceLeave("y", false);
      assertThat(requests).noneMatch(RpcRequest.StreamEvents.class::isInstance);
    }
  }

  @Test
  void aStreamThatTheAgentRefusesOrLosesFails() throws Exception {
    try (var refusing =
            agent((call, out) -> out.write(RpcEncoder.response(call.seq(), "Invalid log level")));
        var client = connect(refusing)) {
      assertThatThrownBy(() -> get(Collected.from(client.monitor("LOUD")).end()))
          .cause()
          .hasMessage("Invalid log level");
    }
    try (var agent =
            agent(
                (call, out) -> {
                  out.write(RpcEncoder.response(call.seq(), ""));
                  out.close();
                });
        var client = connect(agent)) {
      assertThatThrownBy(() -> get(Collected.from(client.stream("*")).end()))
          .cause()
          .hasMessageStartingWith("client closed");
    }
  }

  @Test
  void aQueryCompletesWhenItIsDone() throws Exception {
    try (var agent =
            agent(
                (call, out) -> {
                  long seq = call.seq();
                  out.write(RpcEncoder.response(seq, ""));
                  out.write(RpcEncoder.response(seq, "", new RpcQueryRecord.Ack("a")));
                  out.write(
                      RpcEncoder.response(
                          seq, "", new RpcQueryRecord.Response("a", "0.42".getBytes(UTF_8))));
                  out.write(RpcEncoder.response(seq, "", new RpcQueryRecord.Done()));
                });
        var client = connect(agent)) {
      var answers = Collected.from(client.query(RpcQuery.of("load", new byte[0])));
      get(answers.end());
      assertThat(answers.next()).isEqualTo(new RpcQueryRecord.Ack("a"));
      assertThat(answers.next()).isInstanceOf(RpcQueryRecord.Response.class);
      assertThat(answers.isEmpty()).isTrue();
    }
  }

  /** One subscriber does not read its records; all other calls must continue. */
  @Test
  void aSubscriberThatFallsBehindFailsAndBlocksNoOther() throws Exception {
    try (var agent =
            agent(
                (call, out) -> {
                  out.write(RpcEncoder.response(call.seq(), ""));
                  if (call.request() instanceof RpcRequest.StreamEvents) {
                    for (int i = 0; i < StreamPublisher.CAPACITY + 10; i++) {
                      out.write(RpcEncoder.response(call.seq(), "", user("e" + i)));
                    }
                  }
                });
        var client = connect(agent)) {
      var slow = Collected.from(client.stream("*"), 1);
      assertThatThrownBy(() -> get(slow.end()))
          .cause()
          .isInstanceOf(RpcException.class)
          .hasMessageStartingWith("a subscriber fell 1024 records behind (");
      client.forceLeave("x", false);
      // The subscriber is notified before the agent, so the two requests may arrive in either
      // order.
      await().until(() -> requests.contains(new RpcRequest.Stop(2)));
    }
  }

  @Test
  void aSubscriberThatThrowsEndsOnlyItsOwnStream() throws Exception {
    try (var agent =
            agent(
                (call, out) -> {
                  out.write(RpcEncoder.response(call.seq(), ""));
                  if (call.request() instanceof RpcRequest.StreamEvents) {
                    out.write(RpcEncoder.response(call.seq(), "", user("one")));
                  }
                });
        var client = connect(agent)) {
      client.stream("*")
          .subscribe(
              new Flow.Subscriber<>() {
                @Override
                public void onSubscribe(Flow.Subscription subscription) {
                  subscription.request(1);
                }

                @Override
                public void onNext(RpcEvent item) {
                  throw new IllegalStateException("subscriber's mistake");
                }

                @Override
                public void onError(Throwable cause) {}

                @Override
                public void onComplete() {}
              });
      assertThat(requests.take()).isInstanceOf(RpcRequest.StreamEvents.class);
      assertThat(requests.poll(1, TimeUnit.MINUTES)).isEqualTo(new RpcRequest.Stop(2));
      client.forceLeave("x", false);
    }
  }

  private static RpcEvent user(String name) {
    return new RpcEvent.User(1, name, new byte[0], true);
  }

  private static String name(RpcEvent record) {
    return ((RpcEvent.User) record).name();
  }
}
