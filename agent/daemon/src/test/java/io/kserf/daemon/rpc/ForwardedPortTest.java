package io.kserf.daemon.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.daemon.Loopback;
import io.kserf.daemon.config.Endpoint;
import io.kserf.daemon.config.RpcConfig;
import io.kserf.daemon.log.LogLine;
import io.kserf.daemon.log.LogWriter;
import io.kserf.rpc.RpcClient;
import io.kserf.rpc.RpcOptions;
import io.kserf.rpc.protocol.RpcMember;
import io.kserf.swim.Log.Level;
import io.kserf.swim.Telemetry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The additional port to which a kubelet forwards. */
class ForwardedPortTest {
  private static final String OWN = Loopback.address(46);
  private static final String KUBELETS = Loopback.address(47);

  /**
   * No other test uses this port. A port that was just closed may still be held by a child process.
   */
  private static final int FREE_PORT = 7373;

  private final List<String> logged = new CopyOnWriteArrayList<>();
  private ServedAgent served;

  @BeforeEach
  void start() {
    served = ServedAgent.start("one");
  }

  @AfterEach
  void stop() {
    served.close();
  }

  private RpcServer serve(int port) {
    var log = new LogWriter(Clock.systemUTC());
    log.follow(Level.WARN, (LogLine line) -> logged.add(line.text()));
    var config =
        new RpcConfig(
            Optional.of(new Endpoint(OWN, 0)),
            Optional.empty(),
            "",
            "",
            Optional.empty(),
            Optional.of(new Endpoint(KUBELETS, port)));
    return RpcServer.start(config, served.agent(), log, Telemetry.none(), () -> {});
  }

  private static ServerSocket taken() throws IOException {
    return new ServerSocket(0, 1, InetAddress.getByName(KUBELETS));
  }

  @Test
  void clientsCanConnectToBothPorts() {
    try (var server = serve(FREE_PORT);
        var near = RpcClient.connect(RpcOptions.of(KUBELETS + ":" + FREE_PORT));
        var far = RpcClient.connect(RpcOptions.of(OWN + ":" + server.address().getPort()))) {
      assertThat(near.members()).extracting(RpcMember::name).containsExactly("one");
      assertThat(far.members()).extracting(RpcMember::name).containsExactly("one");
    }
    assertThat(logged).isEmpty();
  }

  @Test
  void ifAnotherProcessHasThePortTheAgentLogsItAndServesItsOwn() throws IOException {
    try (var other = taken();
        var server = serve(other.getLocalPort());
        var far = RpcClient.connect(RpcOptions.of(OWN + ":" + server.address().getPort()))) {
      assertThat(far.members()).hasSize(1);
      assertThat(logged)
          .singleElement()
          .asString()
          .contains("kubectl port-forward will not work", "address already in use");
    }
  }
}
