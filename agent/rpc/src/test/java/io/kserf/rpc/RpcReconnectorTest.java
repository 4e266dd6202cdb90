package io.kserf.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kserf.rpc.protocol.RpcEncoder;
import io.kserf.rpc.protocol.RpcEvent;
import io.kserf.rpc.protocol.RpcRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class RpcReconnectorTest {
  private static final Duration LONG = Duration.ofSeconds(20);
  private static final Duration MIN = Duration.ofMillis(500);
  private static final Duration MAX = Duration.ofSeconds(8);
  private static final AtomicInteger ADDRESSES = new AtomicInteger();
  private static final Duration SILENCE = RpcReconnector.MAX_SILENCE;

  private final BlockingQueue<RpcRequest> requests = new LinkedBlockingQueue<>();
  private final BlockingQueue<String> changes = new LinkedBlockingQueue<>();
  private final BlockingQueue<RpcEvent> events = new LinkedBlockingQueue<>();
  private final VirtualTimer alarm = new VirtualTimer();
  private final List<AutoCloseable> open = new ArrayList<>();

  @AfterEach
  void closeAll() throws Exception {
    for (AutoCloseable each : open.reversed()) {
      each.close();
    }
  }

  private RpcReconnector link(RpcOptions... agents) {
    return link(_ -> {}, agents);
  }

  private RpcReconnector link(Consumer<RpcClient> onConnected, RpcOptions... agents) {
    var options = ReconnectOptions.of(agents).withPauses(MIN, MAX);
    var listener =
        new RpcReconnector.Listener() {
          @Override
          public void connected(RpcClient client) {
            changes.add("connected " + client.connection().agent());
            onConnected.accept(client);
          }

          @Override
          public void disconnected(RpcException why) {
            changes.add("disconnected: " + why.reason());
          }
        };
    var link = RpcReconnector.start(options, listener, alarm, new SplittableRandom(1));
    open.add(link);
    return link;
  }

  private RpcReconnector streamingLink(String address) {
    return link(client -> client.stream("raw:*", events::add), to(address));
  }

  private static RpcOptions to(String address) {
    return RpcOptions.of(address).withTimeouts(LONG, LONG);
  }

  private FakeRpcServer agentAt(String address, FakeRpcServer.Handler handler) {
    var agent =
        FakeRpcServer.answeringAt(
            address,
            (call, out) -> {
              requests.add(call.request());
              handler.handle(call, out);
            });
    open.add(agent);
    return agent;
  }

  /**
   * Starts an agent that accepts every request, and begins each stream with an event of the given
   * name.
   */
  private FakeRpcServer streamingAt(String address, String event) {
    return agentAt(
        address,
        (call, out) -> {
          out.write(RpcEncoder.response(call.seq(), ""));
          if (call.request() instanceof RpcRequest.StreamEvents) {
            out.write(
                RpcEncoder.response(
                    call.seq(), "", new RpcEvent.User(1, event, new byte[0], true)));
          }
        });
  }

  private String nextChange() throws InterruptedException {
    String next = changes.poll(1, TimeUnit.MINUTES);
    assertThat(next).isNotNull();
    return next;
  }

  /** Waits for the reconnector's next pause, which must match the given backoff step. */
  private Duration awaitPause(Duration step) throws InterruptedException {
    Duration pause = alarm.nextSleep();
    if (pause.equals(SILENCE)) {
      // That sleep belonged to the previous connection. It is missing if the connection was lost at
      // once.
      pause = alarm.nextSleep();
    }
    assertThat(pause).isBetween(step.dividedBy(2), step);
    return pause;
  }

  /**
   * Returns an address on which no other test ever listens. A free port on a shared address might
   * be taken before this test reuses it.
   */
  private static String unusedAddress() {
    long pid = ProcessHandle.current().pid();
    int number = ADDRESSES.incrementAndGet();
    return "127.%d.%d.%d:7373".formatted(200 + pid % 50, pid / 50 % 250, number);
  }

  private String nextEvent() throws InterruptedException {
    return ((RpcEvent.User) events.take()).name();
  }

  @Test
  void whileNoAgentIsThereThePausesGrowToTheLongest() throws Exception {
    link(to(unusedAddress()));
    for (Duration step :
        List.of(MIN, MIN.multipliedBy(2), MIN.multipliedBy(4), MIN.multipliedBy(8), MAX, MAX)) {
      assertThat(nextChange()).startsWith("disconnected: dial tcp 127.");
      alarm.advance(awaitPause(step));
    }
  }

  @Test
  void afterAPauseTheClientReconnectsAndTheListenerStartsItsStreamAgain() throws Exception {
    var first = streamingAt(unusedAddress(), "before");
    streamingLink(first.address());

    assertThat(nextEvent()).isEqualTo("before");
    assertThat(nextChange()).isEqualTo("connected " + first.address());
    assertThat(alarm.nextSleep()).isEqualTo(SILENCE);

    first.close();
    assertThat(nextChange()).isEqualTo("disconnected: client closed");
    Duration pause = awaitPause(MIN);
    streamingAt(first.address(), "after");
    assertThat(events).isEmpty();
    alarm.advance(pause);

    assertThat(nextEvent()).isEqualTo("after");
    assertThat(requests.stream().filter(RpcRequest.StreamEvents.class::isInstance)).hasSize(2);
  }

  @Test
  void reconnectNowEndsAPause() throws Exception {
    String address = unusedAddress();
    RpcReconnector link = link(to(address));
    awaitPause(MIN);
    link.reconnectNow();
    awaitPause(MIN.multipliedBy(2));
  }

  @Test
  void theNextAddressIsTriedAtOnceAndTheOneThatWasReachedStaysTheFirst() throws Exception {
    String dead = unusedAddress();
    var agent = streamingAt(unusedAddress(), "x");
    link(to(dead), to(agent.address()));
    assertThat(nextChange()).isEqualTo("connected " + agent.address());
    assertThat(alarm.nextSleep()).isEqualTo(SILENCE);
    agent.close();
    assertThat(nextChange()).isEqualTo("disconnected: client closed");
    Duration pause = awaitPause(MIN);
    var again = streamingAt(agent.address(), "x");
    alarm.advance(pause);
    assertThat(nextChange()).isEqualTo("connected " + again.address());
  }

  @Test
  void itAuthenticatesOnEachConnection() throws Exception {
    var agent = streamingAt(unusedAddress(), "x");
    link(to(agent.address()).withAuthKey("s3cret"));
    assertThat(requests.poll(1, TimeUnit.MINUTES)).isEqualTo(new RpcRequest.Auth("s3cret"));
    assertThat(alarm.nextSleep()).isEqualTo(SILENCE);
    agent.close();
    Duration pause = awaitPause(MIN);
    streamingAt(agent.address(), "x");
    alarm.advance(pause);
    assertThat(requests.poll(1, TimeUnit.MINUTES)).isEqualTo(new RpcRequest.Auth("s3cret"));
  }

  @Test
  void aCallWaitsForAConnectionAndIsSentAfterTheStreams() throws Exception {
    String address = unusedAddress();
    RpcReconnector link = streamingLink(address);
    Duration pause = awaitPause(MIN);
    var call =
        CompletableFuture.runAsync(
            () -> link.client().userEvent("deploy", new byte[0], false),
            Thread::startVirtualThread);
    assertThat(call).isNotDone();

    streamingAt(address, "x");
    alarm.advance(pause);

    call.get(1, TimeUnit.MINUTES);
    assertThat(requests.take()).isInstanceOf(RpcRequest.StreamEvents.class);
    assertThat(requests.take()).isInstanceOf(RpcRequest.Event.class);
  }

  @Test
  void aCallWithoutAnAgentFailsAtItsDeadlineWithTheReasonAndIsNeverSent() throws Exception {
    String address = unusedAddress();
    RpcReconnector link = link(RpcOptions.of(address).withTimeouts(LONG, Duration.ofMillis(200)));
    Duration pause = awaitPause(MIN);
    assertThatThrownBy(() -> link.client().userEvent("deploy", new byte[0], false))
        .isInstanceOf(RpcException.class)
        .hasMessage(
            "no agent is connected: dial tcp %s: connect: connection refused (nothing was sent)"
                .formatted(address));

    streamingAt(address, "x");
    alarm.advance(pause);
    assertThat(nextChange()).startsWith("disconnected");
    assertThat(nextChange()).startsWith("connected");
    // A busy machine may take longer than the deadline of the other calls.
    assertThat(alarm.nextSleep()).isEqualTo(SILENCE);
    link.client().within(LONG).tags(Map.of(), List.of());
    assertThat(requests).containsExactly(new RpcRequest.Tags(Map.of(), List.of()));
  }

  @Test
  void aCallWhoseConnectionIsLostFailsAndIsNotSentAgain() throws Exception {
    var agent =
        agentAt(
            unusedAddress(),
            (call, out) -> {
              if (call.request() instanceof RpcRequest.Event) {
                out.close(); // The agent may have executed the command.
              } else {
                out.write(RpcEncoder.response(call.seq(), ""));
              }
            });
    RpcReconnector link = link(to(agent.address()));
    assertThatThrownBy(() -> link.client().userEvent("deploy", new byte[0], false))
        .isInstanceOfSatisfying(RpcException.class, e -> assertThat(e.refused()).isFalse())
        .hasMessageStartingWith("client closed");
    alarm.advance(awaitPause(MIN));
    link.client().forceLeave("x", false);
    assertThat(requests.stream().filter(RpcRequest.Event.class::isInstance)).hasSize(1);
  }

  @Test
  void aSilentAgentGetsARequestAndIsDisconnectedIfItDoesNotAnswer() throws Exception {
    var connections = new AtomicInteger();
    var agent =
        FakeRpcServer.behaving(
            client -> {
              boolean halfOpen = connections.incrementAndGet() == 1;
              FakeRpcServer.answer(
                  client.getInputStream(),
                  client.getOutputStream(),
                  (call, out) -> {
                    requests.add(call.request());
                    if (!halfOpen) {
                      out.write(RpcEncoder.response(call.seq(), ""));
                    }
                  });
            });
    open.add(agent);
    RpcReconnector link = link(to(agent.address()));
    assertThat(nextChange()).startsWith("connected");
    assertThat(alarm.nextSleep()).isEqualTo(SILENCE);
    alarm.advance(SILENCE);
    assertThat(requests.poll(1, TimeUnit.MINUTES)).isEqualTo(new RpcRequest.Stop(0));
    assertThat(alarm.nextSleep()).isEqualTo(LONG);
    alarm.advance(LONG);
    assertThat(nextChange())
        .isEqualTo("disconnected: agent %s has sent nothing for 50 s".formatted(agent.address()));
    alarm.advance(awaitPause(MIN));

    assertThat(nextChange()).startsWith("connected");
    assertThat(alarm.nextSleep()).isEqualTo(SILENCE);
    alarm.advance(SILENCE);
    assertThat(requests.poll(1, TimeUnit.MINUTES)).isEqualTo(new RpcRequest.Stop(0));
    link.client().forceLeave("x", false); // The response follows that to the keep-alive.
    alarm.nextSleep();
    alarm.advance(LONG);
    link.client().forceLeave("x", false);
    assertThat(connections).hasValue(2);
    assertThat(changes).isEmpty();
  }

  @Test
  void afterAConnectionThatLastedThePausesBeginWithTheShortest() throws Exception {
    String address = unusedAddress();
    link(to(address));
    alarm.advance(awaitPause(MIN));
    alarm.advance(awaitPause(MIN.multipliedBy(2)));
    Duration pause = awaitPause(MIN.multipliedBy(4));
    var agent = streamingAt(address, "x");
    alarm.advance(pause);
    assertThat(alarm.nextSleep()).isEqualTo(SILENCE);
    agent.close(); // The connection was short, so the pauses keep growing.
    pause = awaitPause(MIN.multipliedBy(8));
    agent = streamingAt(address, "x");
    alarm.advance(pause);
    assertThat(alarm.nextSleep()).isEqualTo(SILENCE);
    alarm.advance(MAX);
    agent.close();
    awaitPause(MIN);
  }

  @Test
  void aStreamThatTheAgentRefusesLeavesTheConnectionOpen() throws Exception {
    var agent =
        agentAt(
            unusedAddress(),
            (call, out) ->
                out.write(
                    RpcEncoder.response(
                        call.seq(),
                        call.request() instanceof RpcRequest.StreamEvents ? "no" : "")));

    streamingLink(agent.address()).client().forceLeave("x", false);

    assertThat(changes).containsExactly("connected " + agent.address());
  }

  @Test
  void aStreamThatTheAgentDoesNotAnswerCausesAReconnect() throws Exception {
    var agent = agentAt(unusedAddress(), (call, out) -> {});

    link(
        client -> client.within(Duration.ofMillis(100)).stream("*", events::add),
        to(agent.address()));

    assertThat(nextChange()).startsWith("connected");
    assertThat(nextChange()).startsWith("disconnected").contains("did not answer 'stream'");
    alarm.advance(awaitPause(MIN));
    assertThat(nextChange()).startsWith("connected");
  }

  @Test
  void aListenerThatFailsDoesNotStopTheClient() throws Exception {
    var agent = streamingAt(unusedAddress(), "x");
    var listener =
        new RpcReconnector.Listener() {
          @Override
          public void connected(RpcClient client) {
            throw new IllegalStateException("listener's mistake");
          }

          @Override
          public void disconnected(RpcException why) {
            throw new IllegalStateException("listener's mistake");
          }
        };
    var options = ReconnectOptions.of(to(agent.address())).withPauses(MIN, MAX);
    RpcReconnector link = RpcReconnector.start(options, listener, alarm, new SplittableRandom(1));
    open.add(link);
    link.client().forceLeave("x", false);
    agent.close();
    Duration pause = awaitPause(MIN);
    streamingAt(agent.address(), "x");
    alarm.advance(pause);
    link.client().forceLeave("x", false);
  }

  @Test
  void closeEndsCallsAndSubscriptionsAndThreads() throws Exception {
    var agent =
        agentAt(
            unusedAddress(),
            (call, out) -> {
              if (call.request() instanceof RpcRequest.StreamEvents) {
                out.write(RpcEncoder.response(call.seq(), ""));
              }
            });
    RpcReconnector link = link(to(agent.address()));
    var watched = Collected.from(link.client().stream("*"));
    var sent = link.client().async(RpcClient::stats);
    await().until(() -> requests.stream().anyMatch(RpcRequest.Stats.class::isInstance));
    link.close();
    link.close();

    assertClosed(watched.end());
    assertClosed(sent);
    assertThatThrownBy(() -> link.client().members()).hasMessage("client closed");
    await().until(link::hasEnded);
    assertThat(changes).hasSize(1); // Closing the reconnector is not reported.
  }

  @Test
  void closeEndsCallsThatWaitForAnAgent() throws Exception {
    RpcReconnector link = link(to(unusedAddress()));
    awaitPause(MIN);
    var waiting = CompletableFuture.supplyAsync(link::client, Thread::startVirtualThread);
    link.close();
    assertClosed(waiting);
  }

  private static void assertClosed(CompletableFuture<?> call) {
    assertThatThrownBy(() -> call.get(1, TimeUnit.MINUTES))
        .cause()
        .isInstanceOf(RpcException.class)
        .hasMessage("client closed");
  }
}
