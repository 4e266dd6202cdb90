package io.kserf.rpc.tls;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import javax.net.ssl.SNIServerName;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.StandardConstants;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a TLS client and server over loopback. */
@Timeout(120)
class TlsTest {
  private final TestAuthority authority = new TestAuthority("test");
  private final List<String> warnings = Collections.synchronizedList(new ArrayList<>());
  private final AtomicLong nanos = new AtomicLong();
  private ServerSocket listener;

  @TempDir Path directory;

  @BeforeEach
  void listen() throws IOException {
    listener = new ServerSocket(0, 16, InetAddress.getByName("127.0.0.1"));
  }

  @AfterEach
  void stopListening() throws IOException {
    listener.close();
  }

  /** The error of each side; empty if it received the other's byte. */
  private record Outcome(
      Optional<String> client, Optional<String> server, Optional<X509Certificate> shown) {}

  private Outcome exchange(ClientTls clientFiles, TlsServer server) throws Exception {
    return exchange(new TlsClient(clientFiles, warnings::add), server);
  }

  private Outcome exchange(TlsClient client, TlsServer server) throws Exception {
    var serverSide = new CompletableFuture<Optional<String>>();
    Thread.ofVirtual().start(() -> serverSide.complete(serve(server)));
    Optional<String> clientSide = Optional.empty();
    Optional<X509Certificate> shown = Optional.empty();
    try (var raw = new Socket(listener.getInetAddress(), listener.getLocalPort());
        SSLSocket socket = client.wrap(raw, "127.0.0.1")) {
      try {
        socket.getOutputStream().write(1);
        assertThat(socket.getInputStream().read()).isEqualTo(2);
        shown = Optional.of((X509Certificate) socket.getSession().getPeerCertificates()[0]);
      } catch (IOException e) {
        clientSide =
            Optional.of(
                client.explain(e, "AGENT").orElseThrow(() -> new AssertionError(e)).getMessage());
      }
    }
    return new Outcome(clientSide, serverSide.get(1, TimeUnit.MINUTES), shown);
  }

  private Optional<String> serve(TlsServer server) {
    try (Socket raw = listener.accept();
        SSLSocket socket = server.handshake(raw)) {
      assertThat(socket.getInputStream().read()).isEqualTo(1);
      socket.getOutputStream().write(2);
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(TlsServer.explain(e).orElse("not related to TLS: " + e));
    }
  }

  private TlsServer server(ServerTls files) {
    return new TlsServer(files, warnings::add, nanos::get);
  }

  private ClientTls trusting() {
    return ClientTls.trusting(authority.certificateIn(directory));
  }

  private ServerTls demanding(TestAuthority clients) {
    ServerTls files = authority.issue("127.0.0.1").serverIn(directory);
    return new ServerTls(
        files.certificate(), files.key(), Optional.of(clients.certificateIn(directory)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"RSA", "EC", "Ed25519"})
  void aCertificateForTheAddressOfTheAgentIsTrusted(String algorithm) throws Exception {
    TestCertificate issued = authority.issue(TestAuthority.keys(algorithm), "127.0.0.1");
    Outcome outcome = exchange(trusting(), server(issued.serverIn(directory)));
    assertThat(outcome)
        .isEqualTo(
            new Outcome(
                Optional.empty(), Optional.empty(), Optional.of(issued.chain().getFirst())));
    assertThat(warnings).isEmpty();
  }

  /** Docker gives services such names. */
  @Test
  void aNameMayHaveAnUnderscore() throws Exception {
    TlsServer server = server(authority.issue("my_serf_1").serverIn(directory));
    assertThat(exchange(trusting().withServerName("my_serf_1"), server).client()).isEmpty();
    assertThat(exchange(trusting().withServerName("my_serf_2"), server).client().orElseThrow())
        .startsWith("the certificate of agent AGENT is for another name: ");
    ClientTls stranger =
        ClientTls.trusting(
                new TestAuthority("other")
                    .certificateIn(Files.createDirectory(directory.resolve("other"))))
            .withServerName("my_serf_1");
    assertThat(exchange(stranger, server).client().orElseThrow()).contains("was not issued by");
  }

  /** Clients in other languages send such names. */
  @Test
  void aServerTakesClientsThatIndicateANameWithAnUnderscore() throws Exception {
    TlsServer server = server(authority.issue("127.0.0.1").serverIn(directory));
    var serverSide = new CompletableFuture<Optional<String>>();
    Thread.ofVirtual().start(() -> serverSide.complete(serve(server)));
    try (var raw = new Socket(listener.getInetAddress(), listener.getLocalPort());
        SSLSocket socket = new TlsClient(trusting(), warnings::add).wrap(raw, "127.0.0.1")) {
      SSLParameters parameters = socket.getSSLParameters();
      byte[] name = "my_serf_1".getBytes(US_ASCII);
      parameters.setServerNames(
          List.of(new SNIServerName(StandardConstants.SNI_HOST_NAME, name) {}));
      socket.setSSLParameters(parameters);

      socket.getOutputStream().write(1);
      assertThat(socket.getInputStream().read()).isEqualTo(2);
    }
    assertThat(serverSide.get(1, TimeUnit.MINUTES)).isEmpty();
  }

  @Test
  void aConfiguredServerNameReplacesTheDialledOne() throws Exception {
    TlsServer server = server(authority.issue("agent.example").serverIn(directory));
    assertThat(exchange(trusting().withServerName("agent.example"), server).client()).isEmpty();
    assertThat(exchange(trusting(), server).client().orElseThrow())
        .startsWith("the certificate of agent AGENT is for another name: ")
        .contains("-rpc-tls-server-name");
    assertThat(exchange(trusting().withServerName("other.example"), server).client().orElseThrow())
        .startsWith("the certificate of agent AGENT is for another name: ");
  }

  @Test
  void aCertificateOfAnotherAuthorityIsRefused() throws Exception {
    TlsServer server = server(new TestAuthority("test").issue("127.0.0.1").serverIn(directory));
    // A server that still writes when the client disconnects does not read the client's reason.
    await()
        .untilAsserted(
            () -> {
              Outcome outcome = exchange(trusting(), server);
              assertThat(outcome.client().orElseThrow())
                  .startsWith(
                      "the certificate of agent AGENT was not issued by the CA " + directory);
              assertThat(outcome.server().orElseThrow())
                  .startsWith("it does not accept this agent's certificate");
            });
    assertThat(exchange(ClientTls.ofRuntime(), server).client().orElseThrow())
        .startsWith(
            "the certificate of agent AGENT was not issued by a CA that this Java runtime trusts");
  }

  @Test
  void anExpiredCertificateIsShownWithAWarningAndRefusedByTheClient() throws Exception {
    ServerTls files = authority.issueExpired("127.0.0.1").serverIn(directory);
    TlsServer server = server(files);
    assertThat(warnings)
        .singleElement()
        .asString()
        .startsWith("the certificate %s expired at ".formatted(files.certificate()));
    assertThat(exchange(trusting(), server).client().orElseThrow())
        .startsWith("the certificate of agent AGENT has expired");
  }

  @Test
  void aClientShowsItsCertificateWhereOneIsDemanded() throws Exception {
    var clients = new TestAuthority("clients");
    TestCertificate issued = clients.issue("operator");
    ClientTls files =
        trusting()
            .withCertificate(issued.certificateIn(directory), issued.traditionalKeyIn(directory));
    assertThat(exchange(files, server(demanding(clients))).client()).isEmpty();
  }

  @Test
  void aClientWithoutTheDemandedCertificateIsRefused() throws Exception {
    Outcome outcome = exchange(trusting(), server(demanding(new TestAuthority("clients"))));
    assertThat(outcome.client().orElseThrow())
        .startsWith("agent AGENT requires a client certificate (");
    assertThat(outcome.server().orElseThrow()).startsWith("it presents no certificate");
  }

  @Test
  void aClientCertificateOfAnotherAuthorityOrAnExpiredOneIsRefused() throws Exception {
    var clients = new TestAuthority("clients");
    TlsServer server = server(demanding(clients));
    for (TestCertificate bad :
        List.of(authority.issue("operator"), clients.issueExpired("operator"))) {
      ClientTls files =
          trusting().withCertificate(bad.certificateIn(directory), bad.keyIn(directory));
      Outcome outcome = exchange(files, server);
      assertThat(outcome.client().orElseThrow())
          .startsWith("agent AGENT does not accept this certificate");
      assertThat(outcome.server().orElseThrow()).startsWith("its certificate ");
    }
  }

  /** The signatures are the most expensive part of a handshake for both sides. */
  @Test
  void aClientThatConnectsAgainResumesItsSession() throws Exception {
    TlsServer server = server(demanding(authority));
    TestCertificate own = authority.issue("client");
    var client =
        new TlsClient(
            trusting().withCertificate(own.certificateIn(directory), own.keyIn(directory)),
            warnings::add);

    assertThat(exchange(client, server).client()).isEmpty();
    long began = creationTimes(client).findFirst().orElseThrow();
    assertThat(exchange(client, server).client()).isEmpty();

    // Each connection is given a new ticket, which is as old as the first handshake.
    assertThat(creationTimes(client)).containsOnly(began);
  }

  private static Stream<Long> creationTimes(TlsClient client) {
    SSLSessionContext sessions = client.context().getClientSessionContext();
    return Collections.list(sessions.getIds()).stream()
        .map(id -> sessions.getSession(id).getCreationTime());
  }

  @Test
  void aClientTakesUpARenewedAuthorityForItsNextConnection() throws Exception {
    TlsServer server = server(authority.issue("127.0.0.1").serverIn(directory));
    var other = new TestAuthority("other");
    Path ca = other.certificateIn(Files.createDirectory(directory.resolve("other")));
    var client = new TlsClient(ClientTls.trusting(ca), warnings::add);
    assertThat(exchange(client, server).client().orElseThrow()).contains("AGENT");

    Files.copy(authority.certificateIn(directory), ca, StandardCopyOption.REPLACE_EXISTING);

    assertThat(exchange(client, server).client()).isEmpty();
  }

  @Test
  void renewedFilesAreTakenUpWithinASecondForNewConnections() throws Exception {
    ServerTls files = authority.issue("127.0.0.1").serverIn(directory);
    TlsServer server = server(files);
    X509Certificate first = exchange(trusting(), server).shown().orElseThrow();
    TestCertificate renewed = authority.issue(TestAuthority.ecKeys(), "127.0.0.1");
    renewed.replace(files.certificate(), files.key());

    nanos.addAndGet(Duration.ofMillis(999).toNanos());
    assertThat(exchange(trusting(), server).shown()).contains(first);
    nanos.addAndGet(Duration.ofMillis(1).toNanos());
    assertThat(exchange(trusting(), server).shown()).contains(renewed.chain().getFirst());
    assertThat(warnings).isEmpty();
  }

  @Test
  void whileOnlyHalfOfTheFilesIsRenewedTheLastGoodOnesStayInUse() throws Exception {
    ServerTls files = authority.issue("127.0.0.1").serverIn(directory);
    TlsServer server = server(files);
    TestCertificate renewed = authority.issue(TestAuthority.ecKeys(), "127.0.0.1");
    byte[] oldKey = Files.readAllBytes(files.key());
    renewed.replace(files.certificate(), files.key());
    Files.write(files.key(), oldKey);

    X509Certificate shown = null;
    for (int second = 0; second < 3; second++) {
      nanos.addAndGet(Duration.ofSeconds(1).toNanos());
      shown = exchange(trusting(), server).shown().orElseThrow();
    }
    assertThat(shown).isNotEqualTo(renewed.chain().getFirst());
    assertThat(warnings)
        .singleElement()
        .asString()
        .startsWith(
            "the last good TLS files stay in use: the private key %s does not match"
                .formatted(files.key()));

    renewed.replace(files.certificate(), files.key());
    nanos.addAndGet(Duration.ofSeconds(1).toNanos());
    assertThat(exchange(trusting(), server).shown()).contains(renewed.chain().getFirst());
  }

  @Test
  void filesThatCannotBeUsedAreReported() throws IOException {
    ServerTls good = authority.issue("127.0.0.1").serverIn(directory);
    ServerTls other = authority.issue("127.0.0.1").serverIn(directory);
    Path missing = directory.resolve("missing.pem");
    assertThatThrownBy(
            () -> server(new ServerTls(good.certificate(), other.key(), Optional.empty())))
        .hasMessageStartingWith(
            "the private key %s does not match the certificate %s ("
                .formatted(other.key(), good.certificate()));
    assertThatThrownBy(() -> server(new ServerTls(good.key(), good.key(), Optional.empty())))
        .hasMessageStartingWith("the certificate %s contains no certificate".formatted(good.key()));
    assertThatThrownBy(
            () -> server(new ServerTls(good.certificate(), good.key(), Optional.of(missing))))
        .hasMessageStartingWith(
            "cannot read the CA's certificate %s: no such file".formatted(missing));
    assertThatThrownBy(
            () ->
                new TlsClient(
                        new ClientTls(
                            Optional.empty(), Optional.empty(), Optional.of(good.key()), ""),
                        warnings::add)
                    .context())
        .hasMessageStartingWith("a private key without a certificate: " + good.key());
    Path broken =
        Files.writeString(
            directory.resolve("broken.pem"),
            "-----BEGIN CERTIFICATE-----\nMIIB\n-----END CERTIFICATE-----\n");
    assertThatThrownBy(() -> new TlsClient(ClientTls.trusting(broken), warnings::add).context())
        .hasMessageStartingWith("the CA's certificate %s cannot be read: ".formatted(broken))
        .hasMessageNotContaining("\n");
  }

  @Test
  void aServerWithoutTlsIsReported() throws Exception {
    Thread.ofVirtual()
        .start(
            () -> {
              try (Socket plain = listener.accept()) {
                plain
                    .getOutputStream()
                    .write("HTTP/1.1 400 Bad Request\r\n\r\n".getBytes(US_ASCII));
                plain.getInputStream().readAllBytes();
              } catch (IOException e) {
                // The client disconnected.
              }
            });
    TlsClient client = new TlsClient(trusting(), warnings::add);
    try (var raw = new Socket(listener.getInetAddress(), listener.getLocalPort());
        SSLSocket socket = client.wrap(raw, "127.0.0.1")) {
      assertThatThrownBy(socket::startHandshake)
          .isInstanceOfSatisfying(
              IOException.class,
              e ->
                  assertThat(client.explain(e, "AGENT").orElseThrow())
                      .hasMessageStartingWith(
                          "agent AGENT does not speak TLS (start it with -rpc-tls-cert"));
    }
  }

  @Test
  void aClientWithoutTlsIsReportedByTheServer() throws Exception {
    TlsServer server = server(authority.issue("127.0.0.1").serverIn(directory));
    var serverSide = new CompletableFuture<Optional<String>>();
    Thread.ofVirtual().start(() -> serverSide.complete(serve(server)));
    try (var raw = new Socket(listener.getInetAddress(), listener.getLocalPort())) {
      raw.getOutputStream()
          .write(new byte[] {(byte) 0x82, (byte) 0xa7, 'C', 'o', 'm', 'm', 'a', 'n', 'd'});
      byte[] answer = raw.getInputStream().readAllBytes();
      assertThat(answer).startsWith(0x15, 3, 3); // a TLS alert
    }
    assertThat(serverSide.get(1, TimeUnit.MINUTES)).contains("it does not speak TLS");
  }
}
