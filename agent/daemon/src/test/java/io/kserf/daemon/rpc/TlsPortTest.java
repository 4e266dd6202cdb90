package io.kserf.daemon.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kserf.daemon.agent.AgentException;
import io.kserf.daemon.rpc.RpcServer.RpcTimeouts;
import io.kserf.rpc.protocol.RpcRequest;
import io.kserf.rpc.tls.ClientTls;
import io.kserf.rpc.tls.ServerTls;
import io.kserf.rpc.tls.TestAuthority;
import io.kserf.rpc.tls.TestCertificate;
import io.kserf.rpc.tls.TlsClient;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(180)
class TlsPortTest {
  private final TestAuthority authority = new TestAuthority("agents");
  private final TestAuthority clients = new TestAuthority("clients");
  private final List<AutoCloseable> opened = new ArrayList<>();

  @TempDir Path folder;
  private ServedAgent served;
  private ServerTls files;

  private void serve(String... more) {
    serve(ServedAgent.NO_TIMEOUTS, more);
  }

  private void serve(RpcTimeouts timeouts, String... more) {
    files = authority.issue(ServedAgent.IP).serverIn(folder);
    var flags =
        new ArrayList<>(
            List.of("-rpc-tls-cert=" + files.certificate(), "-rpc-tls-key=" + files.key()));
    flags.addAll(List.of(more));
    served = ServedAgent.start(timeouts, "one", flags.toArray(String[]::new));
  }

  private String demanding() {
    return "-rpc-tls-client-ca=" + clients.certificateIn(folder);
  }

  @AfterEach
  void stop() throws Exception {
    for (AutoCloseable each : opened) {
      each.close();
    }
    if (served != null) {
      served.close();
    }
  }

  private ClientTls trusting() {
    return ClientTls.trusting(authority.certificateIn(folder));
  }

  private ClientTls showing(TestCertificate certificate) {
    return trusting().withCertificate(certificate.certificateIn(folder), certificate.keyIn(folder));
  }

  private Socket connect() throws IOException {
    Socket socket = served.connect();
    opened.add(socket);
    return socket;
  }

  private SSLSocket secured(ClientTls tls) throws IOException {
    return new TlsClient(tls, _ -> {}).wrap(connect(), ServedAgent.IP);
  }

  private RawClient client(ClientTls tls) throws IOException {
    return RawClient.of(secured(tls)).handshake();
  }

  private static void assertServes(RawClient client) throws IOException {
    client.send(9, new RpcRequest.Members());
    assertThat(client.error(9)).isEmpty();
    assertThat(RawClient.field(client.read(), "Members").asArrayValue().size()).isEqualTo(1);
  }

  private List<String> logged(String part) {
    return served.logged().stream().filter(line -> line.contains(part)).toList();
  }

  @Test
  void aClientThatTrustsTheAgentStillNeedsTheToken() throws IOException {
    Path token = Files.writeString(folder.resolve("c.json"), "{\"rpc_auth\": \"right\"}");
    serve("-config-file=" + token);
    RawClient client = client(trusting());
    client.send(2, new RpcRequest.Members());
    assertThat(client.error(2)).isEqualTo("Authentication required");
    client.send(3, new RpcRequest.Auth("right"));
    assertThat(client.error(3)).isEmpty();
    assertServes(client);
  }

  @Test
  void aClientIsIdentifiedByItsCertificateWhereOneIsDemanded() throws IOException {
    serve(demanding());
    assertServes(client(showing(clients.issue("operator"))));
    assertThat(logged("agent.ipc: Accepted client: 127.0.0.1:"))
        .singleElement()
        .asString()
        .endsWith(" (CN=test)");
  }

  @Test
  void aClientWithoutACertificateIsRefusedWithTheReason() {
    serve(demanding());
    assertRefused(trusting(), "it presents no certificate, but rpc_tls_client_ca requires one");
  }

  @Test
  void aCertificateOfAnotherAuthorityIsRefusedWithTheReason() {
    serve(demanding());
    assertRefused(
        showing(authority.issue("operator")),
        "its certificate was not issued by rpc_tls_client_ca");
  }

  private void assertRefused(ClientTls tls, String why) {
    assertThatThrownBy(() -> client(tls)).isInstanceOf(IOException.class);
    await()
        .untilAsserted(
            () ->
                assertThat(logged("agent.ipc: Refused client "))
                    .singleElement()
                    .asString()
                    .endsWith(why));
    assertThat(logged("Accepted client")).isEmpty();
  }

  @Test
  void clientsWithoutTlsAreDisconnectedAndLoggedAtMostOnceASecond() throws IOException {
    serve();
    for (int i = 0; i < 20; i++) {
      RawClient plain = RawClient.of(connect());
      plain.send(1, new RpcRequest.Handshake(1));
    }
    await().untilAsserted(() -> assertThat(logged("it does not speak TLS")).isNotEmpty());
    assertServes(client(trusting()));
    assertThat(logged("it does not speak TLS")).hasSizeLessThan(10);
    assertThat(logged("[WARN] agent.ipc: Refused client 127.0.0.1:")).isNotEmpty();
  }

  @Test
  void aConnectionThatClosesAtOnceIsNotLogged() throws IOException {
    serve();
    connect().close();
    assertServes(client(trusting()));
    assertThat(logged("Refused client")).isEmpty();
  }

  @Test
  void anUnfinishedHandshakeDoesNotBlockOtherClients() throws IOException {
    serve();
    RawClient early = client(trusting());
    Socket first = connect();
    // Sends only the start of a TLS record.
    first.getOutputStream().write(new byte[] {22, 3, 1, 1});
    for (int i = 0; i < 2 * ConnectionRegistry.MAX_UNAUTHENTICATED; i++) {
      connect();
    }
    assertDisconnected(first);
    assertServes(early);
    assertServes(client(trusting()));
  }

  @Test
  void aHandshakeThatTakesTooLongIsEnded() throws IOException {
    serve(new RpcTimeouts(Duration.ofMillis(300), Duration.ofSeconds(60), Duration.ofMillis(20)));
    Socket slow = connect();
    slow.getOutputStream().write(new byte[] {22, 3, 1, 1});
    assertDisconnected(slow);
  }

  /** If the server has not read all bytes before, the connection is reset. */
  private static void assertDisconnected(Socket socket) throws IOException {
    try {
      assertThat(socket.getInputStream().read()).isEqualTo(-1);
    } catch (SocketException e) {
      assertThat(e).hasMessage("Connection reset");
    }
  }

  @Test
  void aClientThatDoesNotReadIsDisconnectedInTheMiddleOfARecord() throws IOException {
    serve(new RpcTimeouts(Duration.ofSeconds(60), Duration.ofMillis(300), Duration.ofMillis(20)));
    SSLSocket stalled = secured(trusting());
    RawClient client = RawClient.of(stalled).handshake();
    Thread asking =
        Thread.ofVirtual()
            .start(
                () -> {
                  try {
                    while (true) {
                      client.send(2, new RpcRequest.Stats());
                    }
                  } catch (IOException e) {
                    // Disconnected by the agent.
                  }
                });
    await()
        .atMost(Duration.ofMinutes(2))
        .untilAsserted(() -> assertThat(logged("it does not read")).hasSize(1));
    await().until(() -> !asking.isAlive());
    assertServes(client(trusting()));
  }

  @Test
  void renewedFilesApplyToNewConnectionsAndOldOnesStayOpen() throws IOException {
    serve();
    RawClient early = client(trusting());
    X509Certificate before = shownBy(secured(trusting()));
    authority.issue(ServedAgent.IP).replace(files.certificate(), files.key());
    served.server().reload();
    assertThat(shownBy(secured(trusting()))).isNotEqualTo(before);
    assertServes(early);
  }

  @Test
  void brokenFilesAreLoggedOnceAndTheOldOnesStayInUse() throws IOException {
    serve();
    X509Certificate before = shownBy(secured(trusting()));
    Files.writeString(files.certificate(), "-----BEGIN CERTIFICATE-----\nMII");
    served.server().reload();
    assertThat(shownBy(secured(trusting()))).isEqualTo(before);
    assertThat(logged("[ERR] agent.ipc: RPC over TLS: the last good TLS files stay in use: "))
        .singleElement()
        .asString()
        .contains(files.certificate().toString());
  }

  private static X509Certificate shownBy(SSLSocket socket) throws IOException {
    assertServes(RawClient.of(socket).handshake());
    return (X509Certificate) socket.getSession().getPeerCertificates()[0];
  }

  @Test
  void theEndOfAConnectionIsAnnouncedInTls() throws IOException {
    serve();
    RawClient client = client(trusting());
    client.send(2, new RpcRequest.Unsupported("nope"));
    assertThat(client.error(2)).isEqualTo("Unsupported command");
    // Without a close_notify the client would have to treat the end as an attack.
    assertThat(client.isClosed()).isTrue();
  }

  @Test
  void anAgentDoesNotStartWithFilesThatItCannotUse() {
    assertThatThrownBy(
            () -> ServedAgent.start("one", "-rpc-tls-cert=" + folder.resolve("missing.pem")))
        .isInstanceOf(AgentException.class)
        .hasMessageStartingWith(
            "Error starting RPC listener: TLS: cannot read the certificate "
                + folder.resolve("missing.pem"));
  }
}
