package io.kserf.daemon.handler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.kserf.rpc.tls.TestAuthority;
import io.kserf.rpc.tls.TestCertificate;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With a real server on loopback. */
@Order(1)
class WebhooksTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  @TempDir Path directory;
  private final HandlerFixture handlerFixture = new HandlerFixture();
  private final List<String> bodies = new CopyOnWriteArrayList<>();
  private final List<Map<String, List<String>>> heads = new CopyOnWriteArrayList<>();
  private final CountDownLatch never = new CountDownLatch(1);
  private ExecutorService threads;
  private HttpServer server;

  /** How the server handles a request. Requests are numbered from 1. */
  private interface Reply {
    void to(HttpExchange exchange, int number) throws IOException, InterruptedException;
  }

  @BeforeEach
  void startTheServer() throws IOException {
    threads = Executors.newCachedThreadPool();
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setExecutor(threads);
    server.start();
  }

  @AfterEach
  void stopTheServer() {
    never.countDown();
    server.stop(0);
    threads.shutdownNow();
  }

  private void replies(Reply reply) {
    server.createContext(
        "/hook",
        exchange -> {
          heads.add(Map.copyOf(exchange.getRequestHeaders()));
          bodies.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
          try (exchange) {
            reply.to(exchange, bodies.size());
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          }
        });
  }

  private static void send(HttpExchange exchange, int status, String body) throws IOException {
    byte[] bytes = HandlerFixture.bytes(body);
    exchange.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
    exchange.getResponseBody().write(bytes);
  }

  private URI uri(String pathAndQuery) {
    return URI.create("http://localhost:" + server.getAddress().getPort() + pathAndQuery);
  }

  private Action.Webhook hook(String pathAndQuery) {
    return new Action.Webhook(uri(pathAndQuery), Map.of(), Optional.empty(), Optional.empty());
  }

  private EventHandlers handlers(Action.Webhook hook, Duration timeout) {
    return handlerFixture.start(List.of(HandlerFixture.handler("*", hook, timeout)));
  }

  private void awaitFailure(String end) {
    await()
        .untilAsserted(
            () ->
                assertThat(handlerFixture.logged)
                    .anyMatch(
                        line ->
                            line.startsWith("ERR agent: Error invoking hook 'http://localhost:")
                                && line.endsWith(end)));
  }

  @Test
  void anEventIsPostedAsACloudEvent() {
    replies((exchange, number) -> send(exchange, 204, ""));
    handlers(hook("/hook"), TIMEOUT).onEvent(HandlerFixture.user("deploy", "v1"));
    await().until(() -> !bodies.isEmpty());
    assertThat(heads.getFirst().get("Content-type"))
        .containsExactly("application/cloudevents+json");
    assertThat(bodies.getFirst())
        .contains("\"type\":\"io.kserf.user\"")
        .contains("\"source\":\"serf://self\"")
        .contains("\"payload\":\"v1\"");
    assertThat(handlerFixture.logged).isEmpty();
  }

  @Test
  void theBodyOfAResponseAnswersAQueryAndNothingElse() {
    replies((exchange, number) -> send(exchange, 200, "load 0.7"));
    var handlers = handlers(hook("/hook"), TIMEOUT);
    handlers.onEvent(HandlerFixture.user("x", ""));
    handlers.onEvent(handlerFixture.query("load", ""));
    await().untilAsserted(() -> assertThat(handlerFixture.answers).containsExactly("load 0.7"));
  }

  @Test
  void anAnswerThatIsTooLongIsAFailureAndNotReadToItsEnd() {
    replies(
        (exchange, number) -> {
          exchange.sendResponseHeaders(200, 0);
          exchange.getResponseBody().write(new byte[Webhooks.MAX_ANSWER_BYTES + 1]);
          exchange.getResponseBody().flush();
          never.await();
        });
    handlers(hook("/hook"), TIMEOUT).onEvent(handlerFixture.query("load", ""));
    awaitFailure("the answer is longer than 8192 bytes");
    assertThat(handlerFixture.answers).isEmpty();
    assertThat(bodies).hasSize(1);
  }

  @Test
  void anEventIsSentAgainWithTheSameIdAfterATemporaryError() {
    replies((exchange, number) -> send(exchange, number == 1 ? 503 : number == 2 ? 429 : 200, ""));
    handlers(hook("/hook"), TIMEOUT).onEvent(HandlerFixture.user("x", ""));
    await().until(() -> bodies.size() == 3);
    assertThat(bodies.stream().distinct()).hasSize(1);
    assertThat(handlerFixture.logged).isEmpty();
  }

  @Test
  void eachEventHasAnIdOfItsOwn() {
    replies((exchange, number) -> send(exchange, 200, ""));
    var handlers = handlers(hook("/hook"), TIMEOUT);
    handlers.onEvent(HandlerFixture.user("x", ""));
    handlers.onEvent(HandlerFixture.user("x", ""));
    await().until(() -> bodies.size() == 2);
    assertThat(bodies.stream().distinct()).hasSize(2);
  }

  @Test
  void afterFourTriesTheEventIsGivenUpAndTheNextOneFollows() {
    replies((exchange, number) -> send(exchange, number <= Webhooks.MAX_ATTEMPTS ? 500 : 200, ""));
    var handlers = handlers(hook("/hook"), TIMEOUT);
    handlers.onEvent(HandlerFixture.user("x", ""));
    handlers.onEvent(HandlerFixture.user("y", ""));
    awaitFailure("status 500 (gave up after attempt 4)");
    await().until(() -> bodies.size() == Webhooks.MAX_ATTEMPTS + 1);
    assertThat(handlerFixture.counted).containsEntry("agent.handler.failed", 1L);
  }

  @Test
  void otherRefusalsAndRedirectsAreNotTriedAgain() {
    replies(
        (exchange, number) -> {
          exchange.getResponseHeaders().add("Location", "/elsewhere");
          send(exchange, number == 1 ? 404 : 307, "");
        });
    var handlers = handlers(hook("/hook"), TIMEOUT);
    handlers.onEvent(HandlerFixture.user("x", ""));
    awaitFailure("status 404");
    handlers.onEvent(HandlerFixture.user("x", ""));
    awaitFailure("status 307: redirects are not followed");
    assertThat(bodies).hasSize(2);
  }

  @Test
  void retryAfterIsObeyedUnlessItIsLongerThanTheTimeout() {
    replies(
        (exchange, number) -> {
          exchange.getResponseHeaders().add("Retry-After", number == 1 ? "1" : "3600");
          send(exchange, 503, "");
        });
    long start = System.nanoTime();
    handlers(hook("/hook"), TIMEOUT).onEvent(HandlerFixture.user("x", ""));
    awaitFailure("status 503 (gave up after attempt 2)");
    assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(Duration.ofSeconds(1));
  }

  @Test
  void aServerThatHangsHoldsUpTheNextEventForTheTimeoutOnly() {
    replies(
        (exchange, number) -> {
          if ("hangs".equals(exchange.getRequestURI().getQuery())) {
            never.await();
          }
          send(exchange, 200, "");
        });
    var handlers =
        handlerFixture.start(
            List.of(
                HandlerFixture.handler("user:x", hook("/hook?hangs"), Duration.ofSeconds(2)),
                HandlerFixture.handler("user:y", hook("/hook"), TIMEOUT)));
    handlers.onEvent(HandlerFixture.user("x", ""));
    handlers.onEvent(HandlerFixture.user("y", ""));
    awaitFailure("timed out after 2s");
    await().until(() -> bodies.stream().anyMatch(body -> body.contains("\"name\":\"y\"")));
    assertThat(handlerFixture.counted).containsEntry("agent.handler.timeout", 1L);
  }

  @Test
  void aRefusedConnectionIsTriedAgainAndThenLogged() {
    var unreachable =
        new Action.Webhook(
            URI.create("http://localhost:1/hook"), Map.of(), Optional.empty(), Optional.empty());
    handlers(unreachable, TIMEOUT).onEvent(HandlerFixture.user("x", ""));
    awaitFailure("the connection was refused (gave up after attempt 4)");
  }

  @Test
  void headersComeFromTheConfigurationAndFromAFileThatIsReadAnewAndAreNeverLogged()
      throws IOException {
    Path file = Files.writeString(directory.resolve("h"), "Authorization: Bearer s3cret\n\n");
    replies((exchange, number) -> send(exchange, number == 3 ? 401 : 200, ""));
    var handlers =
        handlers(
            new Action.Webhook(
                uri("/hook?token=s3cret"),
                Map.of("X-Cluster", "a"),
                Optional.of(file),
                Optional.empty()),
            TIMEOUT);
    handlers.onEvent(HandlerFixture.user("x", ""));
    await().until(() -> heads.size() == 1);
    assertThat(heads.getFirst())
        .containsEntry("X-cluster", List.of("a"))
        .containsEntry("Authorization", List.of("Bearer s3cret"));
    Files.writeString(file, "Authorization: Bearer n3w");
    handlers.onEvent(HandlerFixture.user("x", ""));
    await().until(() -> heads.size() == 2);
    assertThat(heads.getLast()).containsEntry("Authorization", List.of("Bearer n3w"));
    handlers.onEvent(HandlerFixture.user("x", ""));
    awaitFailure("/hook?...': status 401");
    Files.writeString(file, "s3cret");
    handlers.onEvent(HandlerFixture.user("x", ""));
    awaitFailure("line 1: expected 'Name: value'");
    assertThat(handlerFixture.logged)
        .noneMatch(line -> line.contains("s3cret") || line.contains("n3w"));
    assertThat(handlers.all().getFirst().toString()).doesNotContain("s3cret");
  }

  @Test
  void headersThatTheHttpClientSetsAreRefused() {
    HookHeaders.validate("Authorization", "Bearer x y");
    HookHeaders.validate("X-Empty", "");
    assertThatThrownBy(() -> HookHeaders.validate("Host", "x"))
        .hasMessage("the header Host is set by the agent");
    assertThatThrownBy(() -> HookHeaders.validate("a b", "x"))
        .hasMessage("'a b' is not a valid header name");
    assertThatThrownBy(() -> HookHeaders.validate("X-Token", "s3cret\nX-Other: 1"))
        .hasMessageContaining("X-Token")
        .hasMessageNotContaining("s3cret");
  }

  @Test
  void aMissingHeadersFileOrCaIsReportedByItsName() {
    Path missing = directory.resolve("missing");
    handlers(
            new Action.Webhook(uri("/hook"), Map.of(), Optional.of(missing), Optional.empty()),
            TIMEOUT)
        .onEvent(HandlerFixture.user("x", ""));
    awaitFailure("headers_file " + missing + " does not exist");
    handlers(
            new Action.Webhook(uri("/hook"), Map.of(), Optional.empty(), Optional.of(missing)),
            TIMEOUT)
        .onEvent(HandlerFixture.user("x", ""));
    await()
        .until(() -> handlerFixture.logged.stream().anyMatch(line -> line.contains(missing + ":")));
  }

  @Test
  void aServerWithACertificateOfTheGivenAuthorityIsTrustedAndAnotherOneIsNot()
      throws IOException, GeneralSecurityException {
    var authority = new TestAuthority("hooks");
    var secure = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    secure.setHttpsConfigurator(new HttpsConfigurator(serving(authority.issue("localhost"))));
    secure.createContext(
        "/hook",
        exchange -> {
          bodies.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
          try (exchange) {
            send(exchange, 200, "");
          }
        });
    secure.start();
    try {
      var uri = URI.create("https://localhost:" + secure.getAddress().getPort() + "/hook");
      var trusted = Optional.of(authority.certificateIn(directory));
      handlers(new Action.Webhook(uri, Map.of(), Optional.empty(), trusted), TIMEOUT)
          .onEvent(HandlerFixture.user("x", ""));
      await().until(() -> bodies.size() == 1);
      handlers(new Action.Webhook(uri, Map.of(), Optional.empty(), Optional.empty()), TIMEOUT)
          .onEvent(HandlerFixture.user("y", ""));
      await()
          .untilAsserted(
              () ->
                  assertThat(handlerFixture.logged)
                      .anyMatch(line -> line.contains("/hook': TLS: ")));
      assertThat(bodies).hasSize(1);
    } finally {
      secure.stop(0);
    }
  }

  private static SSLContext serving(TestCertificate certificate)
      throws IOException, GeneralSecurityException {
    char[] password = "test".toCharArray();
    var store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    store.setKeyEntry(
        "server",
        certificate.keys().getPrivate(),
        password,
        certificate.chain().toArray(new Certificate[0]));
    var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(store, password);
    var context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), null, null);
    return context;
  }
}
