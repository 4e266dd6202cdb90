package io.kserf.cli.ui;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.rpc.protocol.RpcComparison;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The server of a page that requires a password. */
@Timeout(60)
class UiServerTest {
  private final ClusterFeed feed = new ClusterFeed();
  private final List<Socket> clients = new ArrayList<>();
  private final UiServer server =
      new UiServer(
          new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
          feed,
          () -> new RpcComparison(List.of(), List.of(), Map.of()),
          Optional.of("s3:cret"));

  UiServerTest() throws IOException {}

  @AfterEach
  void stop() throws IOException {
    server.close();
    for (Socket client : clients) {
      client.close();
    }
  }

  private BufferedReader send(String text) throws IOException {
    var client = new Socket(server.address().getAddress(), server.address().getPort());
    clients.add(client);
    client.getOutputStream().write(text.getBytes(UTF_8));
    return new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8));
  }

  private BufferedReader get(String path, String login) throws IOException {
    String encoded = Base64.getEncoder().encodeToString(login.getBytes(UTF_8));
    return send(
        "GET %s HTTP/1.1\r\nHost: any.example\r\nauthorization: Basic %s\r\n\r\n"
            .formatted(path, encoded));
  }

  @Test
  void thePasswordIsAcceptedWithAnyUserName() throws IOException {
    assertThat(get("/?filter=a", "anyone:s3:cret").readLine()).startsWith("HTTP/1.1 200 ");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "anyone:", "anyone:s3", "s3:cret:"})
  void otherPasswordsAreChallenged(String login) throws IOException {
    assertThat(String.join("\n", get("/api/members", login).lines().toList()))
        .startsWith("HTTP/1.1 401 ")
        .contains("WWW-Authenticate: Basic ")
        .doesNotContain("members");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "GET / HTTP/1.1\r\nHost: slo"})
  void idleAndSlowConnectionsDisplaceEachOtherButNoUser(String unfinished) throws IOException {
    BufferedReader openPage = get("/api/stream", ":s3:cret");
    assertThat(openPage.readLine()).startsWith("HTTP/1.1 200 ");

    BufferedReader oldest = send("");
    for (int i = 0; i < HttpListener.MAX_CONNECTIONS; i++) {
      send(unfinished);
    }

    assertThat(get("/", ":s3:cret").readLine()).startsWith("HTTP/1.1 200 ");
    assertThat(oldest.readLine()).isNull();
    feed.update(state -> state.withOutage("stopped"));
    assertThat(openPage.lines().anyMatch(line -> line.contains("stopped"))).isTrue();
  }

  @Test
  void aMalformedRequestGetsNoResponse() throws IOException {
    assertThat(send("GET / SMTP\r\n\r\n").readLine()).isNull();
  }
}
