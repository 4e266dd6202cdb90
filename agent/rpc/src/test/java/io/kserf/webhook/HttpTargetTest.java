package io.kserf.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HttpTargetTest {
  @Test
  void aHostWithAnUnderscoreReceivesItsNameInTheRequest() throws Exception {
    var received = new CompletableFuture<String>();
    var server = HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          received.complete(
              exchange.getRequestHeaders().get("Host") + " " + exchange.getRequestURI());
          exchange.sendResponseHeaders(204, -1);
          exchange.close();
        });
    server.start();
    int port = server.getAddress().getPort();
    var request = HttpTarget.request(URI.create("http://hook_sink:%d/a%%20b?c=d".formatted(port)));
    try (var client = HttpClient.newHttpClient()) {
      var response = client.send(request.build(), BodyHandlers.discarding());
      assertThat(response.statusCode()).isEqualTo(204);

      assertThat(received.join()).isEqualTo("[hook_sink:%d] /a%%20b?c=d", port);
    } finally {
      server.stop(0);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "http://hook_sink:8080/, hook_sink",
    "https://hook_sink, hook_sink",
    "http://hook.example/a_b, hook.example",
    "http://[::1]:80/, [::1]"
  })
  void urlsHaveAHost(URI uri, String host) {
    assertThat(HttpTarget.host(uri)).contains(host);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"http:///path", "http://user:secret@hook_sink/", "http:a", "http://a_b:c/"})
  void otherUrlsHaveNone(URI uri) {
    assertThat(HttpTarget.host(uri)).isEmpty();
    assertThatThrownBy(() -> HttpTarget.request(uri)).isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void anUnknownHostIsReported() {
    assertThatThrownBy(() -> HttpTarget.request(URI.create("http://no_such.invalid/")))
        .isInstanceOf(UnknownHostException.class);
  }
}
