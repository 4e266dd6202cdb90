package io.kserf.daemon.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.rpc.protocol.RpcCall;
import io.kserf.rpc.protocol.RpcEncoder;
import io.kserf.rpc.protocol.RpcRequest;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Replays the recorded client sessions, in order, against a Kserf cluster. The responses and
 * records must match those of HashiCorp's agent, except for values that vary between runs. {@link
 * RpcReplayTest} covers the responses that can match byte for byte.
 */
@Execution(ExecutionMode.CONCURRENT)
@Order(1)
class ClusterReplayTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  /** Longer than any recorded query takes. */
  private static final Duration QUERY_TIMEOUT = Duration.ofSeconds(6);

  private static final int QUERY_ATTEMPTS = 10;
  private static final Duration POLL_INTERVAL = Duration.ofMillis(5);

  /** Sessions that cannot be compared, with the reason. */
  private static final Map<String, String> LEFT_OUT =
      Map.of(
          "monitor", "its records are the lines of that run's log",
          "no-agent", "no agent listened");

  /** {@link RpcReplayTest} covers these sessions, which need an agent with a token. */
  private static final Set<String> WITH_TOKEN = Set.of("auth-required", "cli-auth-ok");

  private static Stream<RecordedSession> sessions(String file) {
    return RecordedSession.all(file).stream()
        .filter(session -> !LEFT_OUT.containsKey(session.name()))
        .filter(session -> !WITH_TOKEN.contains(session.name()));
  }

  @ParameterizedTest
  @CsvSource({
    "rpc.json,    rpc, 61, 127.0.11, JSLwTNLLnJJNo3ZF1kwGxqEj63v+Myd0lLS0X/u80lM=",
    "rpc-v2.json, nu,  161, 127.0.13, VUFb+CyP592Dujq/TcRA+mnrizMC7F4ITpjHs6+BTMY="
  })
  @Timeout(600)
  void aClusterAnswersAsHashiCorpsDoes(
      String file, String prefix, int firstHost, String network, String key) {
    try (var cluster = new RecordedCluster(prefix, firstHost, network, key)) {
      sessions(file).forEach(session -> replay(session, cluster));
    }
  }

  @Test
  void sessionsThatAreLeftOutOrReplayedElsewhereExist() {
    Set<String> names =
        Stream.of("rpc.json", "rpc-v2.json")
            .flatMap(file -> RecordedSession.all(file).stream())
            .map(RecordedSession::name)
            .collect(Collectors.toSet());
    assertThat(names).containsAll(LEFT_OUT.keySet()).containsAll(WITH_TOKEN);
  }

  /**
   * Retries a session that queries all members, because their responses arrive too late if the host
   * is paused until the query ends.
   */
  private static void replay(RecordedSession session, RecordedCluster cluster) {
    cluster.prepare(session.name());
    if (!asksMembers(session)) {
      replay(session, cluster, TIMEOUT);
      return;
    }
    for (int attempt = 1; ; attempt++) {
      try {
        replay(session, cluster, QUERY_TIMEOUT);
        return;
      } catch (ConditionTimeoutException e) {
        if (attempt == QUERY_ATTEMPTS) {
          throw e;
        }
      }
    }
  }

  private static boolean asksMembers(RecordedSession session) {
    return session.steps().stream()
        .filter(RecordedSession.Step::fromClient)
        .flatMap(step -> calls(step.bytes()).stream())
        .anyMatch(
            call ->
                switch (call.request()) {
                  case RpcRequest.Query _,
                      RpcRequest.InstallKey _,
                      RpcRequest.UseKey _,
                      RpcRequest.RemoveKey _,
                      RpcRequest.ListKeys _ ->
                      true;
                  default -> false;
                });
  }

  private static List<RpcCall> calls(byte[] requests) {
    try {
      return RpcTranscript.calls(requests);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void replay(RecordedSession session, RecordedCluster cluster, Duration timeout) {
    try (Socket socket = cluster.agent().connect()) {
      var expected = new RpcTranscript(new NormalisedMessage(Map.of()));
      var received = new RpcTranscript(new NormalisedMessage(cluster.addresses()));
      Thread.ofVirtual().start(() -> read(received, socket));
      var soon = await().atMost(timeout).pollDelay(Duration.ZERO).pollInterval(POLL_INTERVAL);
      for (RecordedSession.Step step : session.steps()) {
        if (step.fromClient()) {
          byte[] requests = here(step.bytes(), cluster);
          expected.addRequests(requests);
          received.addRequests(requests);
          socket.getOutputStream().write(requests);
        } else {
          int before = expected.records().size();
          expected.read(new ByteArrayInputStream(step.bytes()));
          // A stream has started only once its request is answered.
          soon.untilAsserted(
              () ->
                  assertThat(received.answers())
                      .as(session.name())
                      .containsAllEntriesOf(expected.answers()));
          if (expected.records().size() > before) {
            cluster.causeEvents(session.name());
            soon.untilAsserted(
                () ->
                    assertThat(received.records())
                        .as(session.name())
                        .containsAll(expected.records()));
          }
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(session.name(), e);
    }
  }

  private static void read(RpcTranscript received, Socket socket) {
    try {
      InputStream in = socket.getInputStream();
      received.read(in);
    } catch (IOException e) {
      // The session is over.
    }
  }

  /**
   * Replaces the recorded join addresses with those of this test, and leaves everything else
   * unchanged.
   */
  private static byte[] here(byte[] recorded, RecordedCluster cluster) throws IOException {
    List<RpcCall> calls = RpcTranscript.calls(recorded);
    if (calls.size() == 1 && calls.getFirst().request() instanceof RpcRequest.Join join) {
      List<String> existing = join.existing().stream().map(cluster::here).toList();
      return RpcEncoder.request(
          new RpcCall(calls.getFirst().seq(), new RpcRequest.Join(existing, join.replay())));
    }
    return recorded;
  }
}
