package io.kserf.daemon.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kserf.binaries.Patience;
import io.kserf.rpc.RpcClient;
import io.kserf.rpc.RpcOptions;
import io.kserf.rpc.tls.ClientTls;
import io.kserf.rpc.tls.TestAuthority;
import io.kserf.swim.wire.PortProtocol;
import java.io.IOException;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Real clients connect to the wrong port of an agent. */
@Timeout(120)
class WrongPortTest {
  private final TestAuthority authority = new TestAuthority("agents");
  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({
    "gossip, HTTP, -http-addr",
    "gossip, RPC, -rpc-addr",
    "gossip, TLS, -rpc-addr",
    "RPC, HTTP, -http-addr",
    "RPC, gossip, -bind",
    "RPC, TLS, -rpc-tls-cert",
    "TLS, HTTP, -http-addr",
    "TLS, gossip, -bind"
  })
  void theLogNamesTheProtocolAndItsPort(String port, String protocol, String flag) {
    try (var served = port.equals("TLS") ? startWithTls() : ServedAgent.start("one")) {
      var gossip = served.agent().serf().members().getFirst().address().toString();

      assertThatThrownBy(
          () -> connect(protocol, port.equals("gossip") ? gossip : served.rpcAddress()));

      await()
          .untilAsserted(
              () ->
                  assertThat(served.logged())
                      .anyMatch(
                          line ->
                              line.contains("this is probably " + protocol)
                                  && line.contains(flag)));
    }
  }

  @Test
  void aClientAtTheRightPortOrWithAnUnknownProtocolGetsNoHint() {
    assertThat(
            List.of(
                PortProtocol.GOSSIP.hintFor(6),
                PortProtocol.TLS.hintFor(0x82),
                PortProtocol.RPC.hintFor(99),
                PortProtocol.RPC.hintFor(-1)))
        .containsOnly("");
  }

  private ServedAgent startWithTls() {
    var files = authority.issue(ServedAgent.IP).serverIn(directory);
    return ServedAgent.start(
        "one", "-rpc-tls-cert=" + files.certificate(), "-rpc-tls-key=" + files.key());
  }

  private void connect(String protocol, String address) throws IOException {
    var trust = ClientTls.trusting(authority.certificateIn(directory));
    var options = RpcOptions.of(address).withTimeouts(Patience.DEADLINE, Patience.DEADLINE);
    switch (protocol) {
      case "HTTP" ->
          URI.create("http://" + address + "/metrics")
              .toURL()
              .openConnection(Proxy.NO_PROXY)
              .getInputStream()
              .close();
      case "RPC" -> RpcClient.connect(options).close();
      case "TLS" -> RpcClient.connect(options.withTls(trust)).close();
      default -> {
        try (var other = ServedAgent.start("two")) {
          other.agent().join(List.of(address), false);
        }
      }
    }
  }
}
