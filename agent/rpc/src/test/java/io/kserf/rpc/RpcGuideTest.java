package io.kserf.rpc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.rpc.protocol.RpcCall;
import io.kserf.rpc.protocol.RpcCoordinate;
import io.kserf.rpc.protocol.RpcEncoder;
import io.kserf.rpc.protocol.RpcEvent;
import io.kserf.rpc.protocol.RpcMember;
import io.kserf.rpc.protocol.RpcQueryRecord;
import io.kserf.rpc.protocol.RpcRequest;
import io.kserf.rpc.protocol.RpcResponse;
import io.kserf.rpc.tls.ClientTls;
import io.kserf.rpc.tls.ServerTls;
import io.kserf.rpc.tls.TestAuthority;
import io.kserf.rpc.tls.TestCertificate;
import io.kserf.rpc.tls.TlsServer;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the examples of the client's guide, and checks that the guide contains the same text. */
@Timeout(120)
class RpcGuideTest {
  private static final Path ROOT = Path.of(System.getProperty("kserf.root"));
  private static final RpcMember WEB =
      new RpcMember(
          "web1", new byte[] {10, 0, 0, 1}, 7946, Map.of(), "alive", "", 1, 5, 2, 2, 5, 5, false);

  private final BlockingQueue<RpcRequest> requests = new LinkedBlockingQueue<>();
  private final List<String> seen = new CopyOnWriteArrayList<>();

  @TempDir Path temporary;

  private void show(List<RpcMember> members) {
    members.forEach(member -> seen.add(member.name()));
  }

  private void answer(RpcCall call, OutputStream out) throws IOException {
    requests.add(call.request());
    long seq = call.seq();
    switch (call.request()) {
      case RpcRequest.Members _ ->
          out.write(RpcEncoder.response(seq, "", new RpcResponse.MemberList(List.of(WEB))));
      case RpcRequest.GetCoordinate _ ->
          out.write(RpcEncoder.response(seq, "", new RpcResponse.Coordinate(Optional.empty())));
      case RpcRequest.Join _ -> out.write(RpcEncoder.response(seq, "", new RpcResponse.Joined(1)));
      case RpcRequest.Query _ -> {
        out.write(RpcEncoder.response(seq, ""));
        out.write(RpcEncoder.response(seq, "", new RpcQueryRecord.Done()));
      }
      case RpcRequest.StreamEvents _ -> {
        out.write(RpcEncoder.response(seq, ""));
        out.write(RpcEncoder.response(seq, "", new RpcEvent.Members("member-join", List.of(WEB))));
      }
      default -> out.write(RpcEncoder.response(seq, ""));
    }
  }

  @Test
  void theFirstExampleListsMembersAndSendsAnEvent() throws IOException {
    try (var agent = FakeRpcServer.answering(this::answer)) {
      String address = agent.address();
      String token = "s3cret";
      // Start of the guide's example.
      try (RpcClient client = RpcClient.connect(RpcOptions.of(address).withAuthKey(token))) {
        for (RpcMember member : client.members()) {
          System.out.println(member.name() + " " + member.status());
        }
        client.userEvent("deploy", "v42".getBytes(UTF_8), true);
      }
      // End of the guide's example.
    }
    assertThat(requests).hasSize(3).last().isInstanceOf(RpcRequest.Event.class);
  }

  @Test
  void theExampleOfTlsShowsBothSidesCertificates() throws IOException {
    var authority = new TestAuthority("test");
    TestCertificate own = authority.issue("operator");
    own.replace(temporary.resolve("tls.crt"), temporary.resolve("tls.key"));
    Files.copy(authority.certificateIn(temporary), temporary.resolve("ca.pem"));
    ServerTls files = authority.issue("agent.example").serverIn(temporary);
    var demanding =
        new ServerTls(files.certificate(), files.key(), Optional.of(temporary.resolve("ca.pem")));
    String folder = temporary.toString();
    try (var agent =
        FakeRpcServer.answeringOverTls(TlsServer.load(demanding, warning -> {}), this::answer)) {
      String address = agent.address();
      // Start of the guide's example.
      RpcOptions secure =
          RpcOptions.of(address)
              .withTls(
                  ClientTls.trusting(Path.of(folder, "ca.pem"))
                      .withCertificate(Path.of(folder, "tls.crt"), Path.of(folder, "tls.key"))
                      .withServerName("agent.example"));
      // End of the guide's example.
      try (var client = RpcClient.connect(secure)) {
        assertThat(client.members()).hasSize(1);
      }
    }
  }

  @Test
  void theExamplesOfStagesAndPublishersWork() throws Exception {
    List<String> names = List.of("a", "b");
    try (var agent = FakeRpcServer.answering(this::answer);
        var client = RpcClient.connect(RpcOptions.of(agent.address()))) {
      // Start of the guide's example.
      List<CompletableFuture<Optional<RpcCoordinate>>> coordinates =
          names.stream().map(name -> client.async(c -> c.coordinate(name))).toList();
      CompletableFuture<Integer> reached =
          client.within(Duration.ofSeconds(60)).async(c -> c.join(List.of("10.0.0.9"), false));
      // End of the guide's example.
      assertThat(coordinates).hasSize(2);
      assertThat(reached.toCompletableFuture().get(1, TimeUnit.MINUTES)).isEqualTo(1);
      Collected<RpcQueryRecord> subscriber = Collected.subscriber();
      Collected<RpcEvent> records = Collected.subscriber();
      // Start of the guide's next example.
      client.query(RpcQuery.of("load", new byte[0])).subscribe(subscriber);
      client.stream("member-join,user:deploy").subscribe(records);
      // End of the guide's example.
      subscriber.end().get(1, TimeUnit.MINUTES);
      assertThat(records.next()).isInstanceOf(RpcEvent.Members.class);
    }
  }

  @Test
  void theExampleOfTheReconnectingClientFollowsTheMembers() throws IOException {
    try (var agent = FakeRpcServer.answering(this::answer)) {
      String address = agent.address();
      String otherAddress = agent.address();
      // Start of the guide's example.
      var agents = ReconnectOptions.of(RpcOptions.of(address), RpcOptions.of(otherAddress));
      RpcReconnector.Listener onConnected =
          client -> {
            client.stream("raw:member-join,member-failed", System.out::println);
            show(client.members());
          };
      try (var reconnector = RpcReconnector.start(agents, onConnected)) {
        reconnector.client().userEvent("deploy", "v43".getBytes(UTF_8), true);
        // ...
        // Not in the guide:
        await().untilAsserted(() -> assertThat(seen).containsExactly("web1"));
      }
    }
    assertThat(requests).anyMatch(RpcRequest.Event.class::isInstance);
  }

  static Stream<String> examples() throws IOException {
    return Pattern.compile("```java\n(.*?)```", Pattern.DOTALL)
        .matcher(Files.readString(ROOT.resolve("docs/guides/rpc-client.md")))
        .results()
        .map(block -> block.group(1).replaceAll("\\s*// \\.\\.\\.\\s*}\\s*$", ""));
  }

  @ParameterizedTest
  @MethodSource("examples")
  void theGuideShowsExamplesThatRun(String example) throws IOException {
    String test =
        Files.readString(ROOT.resolve("agent/rpc/src/test/java/io/kserf/rpc/RpcGuideTest.java"));

    assertThat(withoutSpace(test)).contains(withoutSpace(example));
  }

  private static String withoutSpace(String text) {
    return text.replaceAll("\\s+", "");
  }
}
