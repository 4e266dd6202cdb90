package io.kserf.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kserf.binaries.Patience;
import io.kserf.rpc.protocol.RpcEncoder;
import io.kserf.rpc.protocol.RpcRequestReader;
import io.kserf.rpc.tls.ClientTls;
import io.kserf.rpc.tls.ServerTls;
import io.kserf.rpc.tls.TestAuthority;
import io.kserf.rpc.tls.TestCertificate;
import io.kserf.rpc.tls.TlsServer;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** How a client reports TLS failures. TlsTest tests the rules of TLS itself. */
@Timeout(120)
class TlsRpcTest {
  private final TestAuthority authority = new TestAuthority("test");

  @TempDir Path directory;

  private ClientTls trusting(TestAuthority trusted) {
    return ClientTls.trusting(trusted.certificateIn(directory));
  }

  private static TlsServer server(ServerTls files) {
    return TlsServer.load(files, warning -> {});
  }

  private FakeRpcServer agent(TestCertificate certificate) {
    return agent(certificate.serverIn(directory));
  }

  private static FakeRpcServer agent(ServerTls files) {
    return FakeRpcServer.answeringOverTls(
        server(files), (call, out) -> out.write(RpcEncoder.response(call.seq(), "")));
  }

  private static void assertFailure(RpcOptions options, String message) {
    assertThatThrownBy(() -> RpcClient.connect(options))
        .isInstanceOfSatisfying(RpcException.class, e -> assertThat(e.refused()).isFalse())
        .hasMessageStartingWith(message)
        .hasMessageNotContaining("\n");
  }

  @Test
  void callsAreMadeOverTls() throws IOException {
    try (var agent = agent(authority.issue("127.0.0.1"));
        var client = RpcClient.connect(agent.options().withTls(trusting(authority)))) {
      client.forceLeave("gone", false);
    }
  }

  @Test
  void anAgentWithAnInvalidCertificateIsRefused() throws IOException {
    try (var agent = agent(authority.issue("127.0.0.1"))) {
      var options = agent.options();
      String the = "the certificate of agent %s ".formatted(agent.address());
      assertFailure(
          options.withTls(trusting(new TestAuthority("test"))), the + "was not issued by the CA ");
      assertFailure(
          options.withTls(trusting(authority).withServerName("other.example")),
          the + "is for another name: ");
    }
    try (var agent = agent(authority.issueExpired("127.0.0.1"))) {
      assertFailure(
          agent.options().withTls(trusting(authority)),
          "the certificate of agent %s has expired".formatted(agent.address()));
    }
  }

  @RepeatedTest(10) // the refusal races with the client's first request
  void anAgentThatDemandsACertificateIsReported() throws IOException {
    ServerTls files = authority.issue("127.0.0.1").serverIn(directory);
    var clients = new TestAuthority("clients");
    var demanding =
        new ServerTls(
            files.certificate(), files.key(), Optional.of(clients.certificateIn(directory)));
    TestCertificate own = clients.issue("operator");
    TestCertificate strange = authority.issue("operator");
    try (var agent = agent(demanding)) {
      var options = agent.options();
      assertFailure(
          options.withTls(trusting(authority)),
          "agent %s requires a client certificate".formatted(agent.address()));
      assertFailure(
          options.withTls(
              trusting(authority)
                  .withCertificate(strange.certificateIn(directory), strange.keyIn(directory))),
          "agent %s does not accept this certificate".formatted(agent.address()));
      RpcClient.connect(
              options.withTls(
                  trusting(authority)
                      .withCertificate(own.certificateIn(directory), own.keyIn(directory))))
          .close();
    }
  }

  @Test
  void aFileThatCannotBeReadIsReportedBeforeAnyAgentIsDialled() {
    assertFailure(
        RpcOptions.of("nosuch.invalid:7373").withTls(ClientTls.trusting(directory.resolve("none"))),
        "cannot read the CA's certificate %s/none: no such file".formatted(directory));
  }

  @Test
  void anAgentWithoutTlsIsDistinguishedFromOneWithTls() throws IOException {
    try (var plain = FakeRpcServer.answering((call, out) -> {});
        var tls = agent(authority.issue("127.0.0.1"))) {
      assertFailure(
          plain.options().withTls(trusting(authority)),
          "agent %s closed the connection in the TLS handshake".formatted(plain.address()));
      assertFailure(tls.options(), "agent %s speaks TLS".formatted(tls.address()));
    }
  }

  @Test
  void anAgentThatResetsInTheHandshakeIsNotTakenForOneThatClosesLater() throws IOException {
    try (var agent =
        FakeRpcServer.behaving(
            client -> {
              client.getInputStream().read();
              client.setSoLinger(true, 0);
              client.close();
            })) {
      assertFailure(
          agent.options().withTls(trusting(authority)),
          "agent %s closed the connection in the TLS handshake".formatted(agent.address()));
    }
  }

  @Test
  void aSilentAgentFailsAfterTheConnectTimeout() throws IOException {
    try (var agent =
        FakeRpcServer.behaving(
            client -> client.getInputStream().transferTo(OutputStream.nullOutputStream()))) {
      assertFailure(
          agent
              .options()
              .withTls(trusting(authority))
              .withTimeouts(Duration.ofMillis(300), Duration.ofSeconds(15)),
          "agent %s did not answer 'handshake' within 0.3 s".formatted(agent.address()));
    }
  }

  @Test
  void closingDoesNotWaitForAnAgentThatHasStoppedReading() throws Exception {
    var done = new CountDownLatch(1);
    TlsServer tls = server(authority.issue("127.0.0.1").serverIn(directory));
    try (var agent =
        FakeRpcServer.behaving(
            client -> {
              var socket = tls.handshake(client);
              var requests = new RpcRequestReader(socket.getInputStream());
              long seq = requests.next().orElseThrow().seq();
              socket.getOutputStream().write(RpcEncoder.response(seq, ""));
              awaitQuietly(done);
            })) {
      var client =
          RpcClient.connect(
              agent
                  .options()
                  .withTls(trusting(authority))
                  .withTimeouts(Patience.DEADLINE, Duration.ofMillis(50)));
      byte[] payload = new byte[1 << 20];
      for (int i = 0; i < 16; i++) {
        assertThatThrownBy(() -> client.userEvent("big", payload, true))
            .hasMessageContaining("did not answer 'event'");
      }
      client.close(); // must return before the test's timeout
    } finally {
      done.countDown();
    }
  }

  private static void awaitQuietly(CountDownLatch latch) {
    try {
      assertThat(latch.await(1, TimeUnit.MINUTES)).isTrue();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Test
  void optionsPrintFilesAndNoKeys() {
    assertThat(
            RpcOptions.of("a:1").withAuthKey("s3cret").withTls(ClientTls.trusting(Path.of("/ca"))))
        .asString()
        .contains("/ca")
        .doesNotContain("s3cret");
  }
}
