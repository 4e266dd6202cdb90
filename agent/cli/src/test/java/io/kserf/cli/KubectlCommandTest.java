package io.kserf.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.daemon.ProgramFile;
import io.kserf.rpc.protocol.RpcEncoder;
import io.kserf.rpc.protocol.RpcMember;
import io.kserf.rpc.protocol.RpcRequest;
import io.kserf.rpc.protocol.RpcResponse;
import io.kserf.rpc.tls.ServerTls;
import io.kserf.rpc.tls.TestAuthority;
import io.kserf.rpc.tls.TlsServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Uses a fake kubectl. The tests in testing/e2e use a real kubectl and a real kubelet. */
@DisabledOnOs(OS.WINDOWS)
@Timeout(60)
class KubectlCommandTest {
  private static final RpcMember NODE =
      new RpcMember(
          "node-1", new byte[] {10, 0, 0, 1}, 7946, Map.of(), "alive", "", 1, 5, 2, 2, 5, 5, false);

  private static final ScriptedAgent.Script LISTING =
      (call, out) ->
          out.write(
              call.request() instanceof RpcRequest.Auth
                  ? RpcEncoder.response(call.seq(), "")
                  : RpcEncoder.response(call.seq(), "", new RpcResponse.MemberList(List.of(NODE))));

  @TempDir Path folder;
  private CliRunner kserf;

  @BeforeEach
  void useTheStandInForKubectl() {
    kserf = new CliRunner(Map.of("KUBECTL", folder.resolve("kubectl").toString()));
  }

  /**
   * Writes the fake kubectl. Each line of {@code cases} is a branch of a shell case statement that
   * matches its arguments.
   */
  private void kubectl(String cases) throws IOException {
    ProgramFile.write(
        folder.resolve("kubectl"),
        """
        #!/bin/sh
        cd %s
        echo "$*" >> calls
        case "$*" in
        %s
        esac
        """
            .formatted(folder, cases));
  }

  @Test
  void aCommandFindsTheAgentThroughTheApiServerAndVerifiesItsCertificate() throws Exception {
    var authority = new TestAuthority("test");
    var ca = authority.certificateIn(folder);
    var agent = authority.issue("agents.fleet.clusters.kserf.io");
    var tls = new ServerTls(agent.certificateIn(folder), agent.keyIn(folder), Optional.of(ca));
    var client = authority.issue("client");
    secret(
        Map.of(
            "ca.crt",
            Files.readString(ca),
            "tls.crt",
            Files.readString(client.certificateIn(folder)),
            "tls.key",
            Files.readString(client.keyIn(folder)),
            "token",
            "s3cret",
            "server-name",
            "agents.fleet.clusters.kserf.io"));
    try (var served = new ScriptedAgent(LISTING, TlsServer.load(tls, warning -> {})::handshake)) {
      kubectl(
          """
          *pods*) printf 'ns\\tfleet\\tfleet-agent-x\\tnode-1\\t["-rpc-addr","[::1]:7373"]\\tfalse\\nns\\tfleet\\tfleet-agent-y\\tnode-2\\t["-rpc-addr","[::1]:7373"]\\ttrue\\n' ;;
          *secret*) cat secret ;;
          *port-forward*) echo $$ > forwarding; echo 'Forwarding from %s -> 7373'; exec sleep 50 ;;"""
              .formatted(served.address()));

      assertThat(kserf.run(List.of("kubectl", "-n", "clusters", "members")))
          .as(kserf.out())
          .isZero();

      assertThat(kserf.out()).startsWith("node-1  10.0.0.1:7946  alive");
      assertThat(served.requests()).contains(new RpcRequest.Auth("s3cret"));
      assertThat(folder.resolve("calls"))
          .content()
          .contains("--namespace=clusters get secret fleet-client")
          .contains("port-forward --address=127.0.0.1 pod/fleet-agent-y :7373");
      long forwarding = Long.parseLong(Files.readString(folder.resolve("forwarding")).strip());
      await().until(() -> ProcessHandle.of(forwarding).filter(ProcessHandle::isAlive).isEmpty());
    }
  }

  private void secret(Map<String, String> texts) throws IOException {
    var lines = new StringBuilder();
    texts.forEach(
        (key, text) ->
            lines
                .append(key)
                .append(' ')
                .append(Base64.getEncoder().encodeToString(text.getBytes()))
                .append('\n'));
    Files.writeString(folder.resolve("secret"), lines);
  }

  @Test
  void aUserWithoutAccessToTheSecretSeesTheErrorOfKubernetes() throws Exception {
    kubectl(
        """
        *pods*) printf 'ns\\tfleet\\tfleet-agent-x\\tnode-1\\t["-rpc-addr","[::1]:7373"]\\ttrue\\n' ;;
        *) echo 'Error from server (Forbidden): secrets "fleet-client" is forbidden' >&2; exit 1 ;;""");

    assertThat(kserf.run(List.of("kubectl", "members"))).isEqualTo(1);
    assertThat(kserf.out())
        .isEqualTo("Error from server (Forbidden): secrets \"fleet-client\" is forbidden\n");
  }

  @Test
  void aNamespaceWithoutAClusterOrWithSeveralIsReportedInOneLineWithAdvice() throws Exception {
    kubectl("*) ;;");
    assertThat(kserf.run(List.of("kubectl", "members"))).isEqualTo(1);
    kubectl(
        "*) printf 'ns\\ta\\tx\\tnode-1\\t[\"-rpc-addr\",\"[::1]:7373\"]\\ttrue\\nns\\tb\\ty\\tnode-1\\t[\"-rpc-addr\",\"[::1]:7373\"]\\ttrue\\n' ;;");
    assertThat(kserf.run(List.of("kubectl", "members"))).isEqualTo(1);

    assertThat(kserf.out())
        .isEqualTo(
            "no agent is running in this namespace\nthis namespace has several SerfClusters: a, b\n");
    assertThat(kserf.err())
        .contains("choose the namespace with -n", "choose one with -serfcluster");
  }

  @ParameterizedTest
  @CsvSource({
    "-n fleet members, --namespace=fleet",
    "--namespace fleet --context=prod members, --namespace=fleet --context=prod",
    "--kubeconfig /k --as admin --request-timeout=5s members, --kubeconfig=/k --as=admin --request-timeout=5s",
    "--insecure-skip-tls-verify members, --insecure-skip-tls-verify=true",
    "members -name web -n fleet --context prod, --namespace=fleet --context=prod",
    "-n fleet event -- -n other, --namespace=fleet"
  })
  void kubectlsFlagsArePassedOnFromBeforeAndAfterTheCommand(String words, String passed)
      throws Exception {
    kubectl("*) ;;");

    kserf.run(List.of(("kubectl " + words).split(" ")));

    assertThat(folder.resolve("calls")).content().startsWith(passed + " get pods ");
  }

  @Test
  void commandsThatNeedNoAgentAreRefused() {
    assertThat(kserf.run(List.of("kubectl", "keygen"))).isEqualTo(1);
    assertThat(kserf.out())
        .startsWith("'keygen' does not connect to an agent: use one of event, force-leave, ");
  }

  @Test
  void withoutKubectlTheErrorContainsThePathThatWasTried() {
    assertThat(kserf.run(List.of("kubectl", "members"))).isEqualTo(1);
    assertThat(kserf.out()).isEqualTo("cannot run " + folder.resolve("kubectl") + "\n");
    assertThat(kserf.err()).contains("set KUBECTL to its path");
  }
}
