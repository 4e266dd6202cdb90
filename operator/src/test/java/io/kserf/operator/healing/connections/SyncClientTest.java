package io.kserf.operator.healing.connections;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.connections.sync.SyncReport;
import io.kserf.connections.sync.SyncRequest;
import io.kserf.connections.sync.SyncServer;
import io.kserf.connections.sync.WatchedNode;
import io.kserf.swim.Address;
import io.kserf.swim.Cidr;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The operator's client with the real server of {@code kserf reset-connections}. */
class SyncClientTest implements SyncServer.Receiver {
  private static final byte[] KEY = "a key for tests".getBytes(UTF_8);
  private static final WatchedNode A =
      new WatchedNode(
          "a",
          List.of(Address.parse("[fd00::1]:7946")),
          List.of(Cidr.parse("fd44::/64"), Cidr.parse("10.1.0.0/24")));
  private static final WatchedNode B =
      new WatchedNode("b", List.of(Address.parse("10.0.0.2:7946")), List.of());

  private final List<SyncRequest> received = new CopyOnWriteArrayList<>();
  private final SyncClient client = new SyncClient();
  private SyncServer server;
  private Path keyFile;

  @Override
  public Map<String, Integer> sync(SyncRequest request) {
    received.add(request);
    return Map.of("b", received.size());
  }

  @Override
  public String problem() {
    return "an old kernel";
  }

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    keyFile = Files.write(directory.resolve("hmac"), KEY);
    server = new SyncServer(new InetSocketAddress("127.0.0.1", 0), keyFile, this);
  }

  @AfterEach
  void stop() {
    server.close();
    client.close();
  }

  private Map<String, SyncReport> send(byte[] key, WatchedNode... nodes) {
    var watched = Stream.of(nodes).collect(Collectors.toMap(WatchedNode::name, node -> node));
    var receivers =
        Map.of(
            "n",
            Address.parse("127.0.0.1:" + server.address().getPort()),
            "off",
            Address.parse("127.0.0.1:1"));
    return client.send(watched, true, receivers, key);
  }

  @Test
  void aNodeGetsTheWholeListOnceAndThenOnlyChanges() {
    send(KEY, A);
    var reports = send(KEY, B);

    assertThat(received)
        .containsExactly(
            new SyncRequest(true, true, List.of(A), List.of()),
            new SyncRequest(true, false, List.of(B), List.of("a")));
    assertThat(reports).containsOnlyKeys("n");
    assertThat(reports.get("n"))
        .returns("an old kernel", SyncReport::problem)
        .returns(Map.of("b", 2), SyncReport::resets);
  }

  @Test
  void aProcessThatHasRestartedGetsTheWholeListAgain() throws IOException {
    send(KEY, A);
    server.close();
    server = new SyncServer(new InetSocketAddress("127.0.0.1", 0), keyFile, this);

    send(KEY, A);

    assertThat(received).hasSize(2).allMatch(SyncRequest::isComplete);
  }

  @Test
  void aRequestWithAnotherKeyIsRefused() {
    assertThat(send("another key".getBytes(UTF_8), A)).isEmpty();
    assertThat(received).isEmpty();
  }

  @Test
  void aRequestIsAcceptedOnlyOnce() throws IOException, InterruptedException {
    var body = new SyncRequest(true, true, List.of(B), List.of()).encode();
    var request =
        HttpRequest.newBuilder(
                URI.create("http://127.0.0.1:" + server.address().getPort() + SyncRequest.PATH))
            .POST(HttpRequest.BodyPublishers.ofByteArray(body));
    SyncServer.headers(KEY, send(KEY, A).get("n").challenge(), body).forEach(request::header);

    try (var http = HttpClient.newHttpClient()) {
      assertThat(http.send(request.build(), HttpResponse.BodyHandlers.discarding()).statusCode())
          .isEqualTo(200);
      assertThat(http.send(request.build(), HttpResponse.BodyHandlers.discarding()).statusCode())
          .isEqualTo(409);
    }
    assertThat(received).hasSize(2);
  }
}
