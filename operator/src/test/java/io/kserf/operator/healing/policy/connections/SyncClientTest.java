package io.kserf.operator.healing.policy.connections;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kserf.binaries.Patience;
import io.kserf.connections.sync.SyncServer;
import io.kserf.connections.sync.WatchedNode;
import io.kserf.operator.agents.connection.RpcCredentials;
import io.kserf.operator.agents.connection.TlsFiles;
import io.kserf.operator.cluster.certificates.ClusterCertificates;
import io.kserf.operator.cluster.privileged.PrivilegedCertificates;
import io.kserf.rpc.RpcClient;
import io.kserf.rpc.RpcOptions;
import io.kserf.rpc.protocol.ResetSync;
import io.kserf.rpc.tls.ClientTls;
import io.kserf.rpc.tls.TlsClient;
import io.kserf.swim.Address;
import io.kserf.swim.Cidr;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The operator's client with the real server of {@code kserf reset-connections}. */
class SyncClientTest implements SyncServer.Receiver {
  private static final WatchedNode A =
      new WatchedNode(
          "a",
          List.of(Address.parse("[fd00::1]:7946")),
          List.of(Cidr.parse("fd44::/64"), Cidr.parse("10.1.0.0/24")),
          true,
          false,
          List.of(80, 65535));
  private static final WatchedNode B =
      new WatchedNode("b", List.of(Address.parse("10.0.0.2:7946")), List.of(), true);

  private final List<Map<String, WatchedNode>> received = new CopyOnWriteArrayList<>();
  private final SyncClient client = new SyncClient(Patience.DEADLINE);
  private final TlsFiles files = new TlsFiles();
  private ClusterCertificates certificates =
      PrivilegedCertificates.next(Optional.empty(), "", Instant.now());
  private SyncServer server;
  @TempDir Path secret;

  @Override
  public ResetSync.Report sync(Map<String, WatchedNode> nodes) {
    received.add(nodes);
    return new ResetSync.Report("an old kernel", Map.of("b", 2));
  }

  @BeforeEach
  void start() throws IOException {
    mount();
    server = new SyncServer(new InetSocketAddress("127.0.0.1", 0), secret, this, _ -> {});
  }

  private void mount() throws IOException {
    for (var file : PrivilegedCertificates.forPods(certificates).entrySet()) {
      Files.writeString(secret.resolve(file.getKey()), file.getValue());
    }
  }

  @AfterEach
  void stop() throws IOException {
    server.close();
    files.close();
  }

  private TlsClient operator() {
    return files.clientFor(PrivilegedCertificates.forOperator(certificates));
  }

  private RpcClient connect(TlsClient tls) {
    return RpcClient.connect(
        RpcOptions.of("127.0.0.1:" + server.port())
            .withTls(tls)
            .withTimeouts(Patience.DEADLINE, Patience.DEADLINE));
  }

  /** Repeats the round, as the operator does, until the server has read its new certificates. */
  private SyncClient.Results send(WatchedNode... nodes) {
    var watched = Stream.of(nodes).collect(Collectors.toMap(WatchedNode::name, node -> node));
    var receivers =
        Map.of(
            "n", Address.parse("127.0.0.1:" + server.port()), "off", Address.parse("127.0.0.1:1"));
    return await()
        .until(
            () -> client.send(watched, receivers, operator()),
            results -> results.reports().containsKey("n"));
  }

  @Test
  void aNodeGetsTheWholeListOnceAndThenOnlyChanges() {
    var results = send(A, WatchedNode.spared("c"));
    var changes = client.changesTo(Map.of("a", A, "b", B), "next");
    try (var rpc = connect(operator())) {
      rpc.syncResets(changes);
    }

    assertThat(changes.nodes()).containsExactly(B.toRpc());
    assertThat(received.getLast()).isEqualTo(Map.of("a", A, "b", B));
    assertThat(results.failures()).containsOnlyKeys("off");
    assertThat(results.reports())
        .containsValue(new ResetSync.Report("an old kernel", Map.of("b", 2)));
  }

  @Test
  void aProcessThatHasRestartedGetsTheWholeListAgain() throws IOException {
    send(A);
    server.close();
    start();
    send(A, B);

    assertThat(received.getLast()).containsOnlyKeys("a", "b");
  }

  @Test
  void changesAreAcceptedOnlyOnce() {
    send(A);
    var changes = client.changesTo(Map.of("b", B), "next");
    try (var rpc = connect(operator())) {
      rpc.syncResets(changes);
      assertThatThrownBy(() -> rpc.syncResets(changes)).hasMessageContaining("another version");
    }
  }

  @Test
  void aListOfTenThousandNodesIsAccepted() {
    send(
        IntStream.range(0, 10_000)
            .mapToObj(i -> new WatchedNode("n" + i, A.probes(), A.pods(), true))
            .toArray(WatchedNode[]::new));

    assertThat(received.getLast()).hasSize(10_000);
  }

  @Test
  void noCertificateThatANodeHoldsIsAcceptedFromAClient() {
    var name = PrivilegedCertificates.forOperator(certificates).serverName();
    var agents =
        ClusterCertificates.selfIssued(
            Optional.empty(), name, "", Instant.now(), new SecureRandom());
    var held =
        Map.of(
            certificates.agentsCertificate(),
            certificates.agentsKey(),
            agents.agentsCertificate(),
            agents.agentsKey(),
            agents.operatorCertificate(),
            agents.operatorKey());

    held.forEach(
        (certificate, key) -> {
          var tls =
              files.clientFor(
                  new RpcCredentials("", certificates.trusted(), certificate, key, name));
          assertThatThrownBy(() -> connect(tls))
              .hasMessageContaining("does not accept this certificate");
        });
    var anonymous =
        new TlsClient(ClientTls.trusting(secret.resolve("ca.crt")).withServerName(name));
    assertThatThrownBy(() -> connect(anonymous))
        .hasMessageContaining("requires a client certificate");
  }

  @Test
  void aRunningPodThatIsOneStepBehindFollowsAChangeOfAuthority() throws IOException {
    var oldAuthority = certificates.trusted();
    var now = Instant.now();
    for (int step = 0; step < 3; step++) {
      mount();
      certificates =
          PrivilegedCertificates.next(
              Optional.of(certificates),
              "renew",
              now.plus(PrivilegedCertificates.STEP.multipliedBy(step)));
      send(A);
    }

    assertThat(certificates.trusted()).doesNotContain(oldAuthority);
  }
}
