package io.kserf.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.kserf.cli.doctor.Finding.Verdict;
import io.kserf.daemon.Loopback;
import io.kserf.swim.Address;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Checks this host's ports and limits, with the test process acting as the agent. */
@EnabledOnOs(OS.LINUX)
class HostChecksTest {
  private static final Path PROC = Path.of("/proc");
  private static final String IP = Loopback.address(40);
  private static final String SELF = "process %d (".formatted(ProcessHandle.current().pid());

  private static InetAddress ip() throws UnknownHostException {
    return InetAddress.getByName(IP);
  }

  private static Address at(int port) throws UnknownHostException {
    return Address.of(ip().getAddress(), port);
  }

  private static List<Finding> ports(Address gossip, Optional<Address> rpc, boolean agentRuns) {
    return new PortCheck(PROC, gossip, rpc, agentRuns).run();
  }

  /** A TCP and a UDP socket on the same port, as an agent has. */
  private record Bound(ServerSocket tcp, DatagramSocket udp) implements AutoCloseable {
    static Bound open() throws IOException {
      var tcp = new ServerSocket(0, 1, ip());
      return new Bound(tcp, new DatagramSocket(new InetSocketAddress(ip(), tcp.getLocalPort())));
    }

    Address address() throws UnknownHostException {
      return at(tcp.getLocalPort());
    }

    @Override
    public void close() throws IOException {
      tcp.close();
      udp.close();
    }
  }

  @Test
  void anAgentsPortsBelongToItsProcess() throws Exception {
    try (var gossip = Bound.open();
        var rpc = new ServerSocket(0, 1, ip())) {
      assertThat(ports(gossip.address(), Optional.of(at(rpc.getLocalPort())), true))
          .hasSize(2)
          .allSatisfy(
              finding -> {
                assertThat(finding.verdict()).isEqualTo(Verdict.OK);
                assertThat(finding.found()).startsWith("belongs to " + SELF);
              });
    }
  }

  @Test
  void aProcessThatHasAllPortsIsAnAgentEvenIfItDoesNotAnswer() throws Exception {
    try (var gossip = Bound.open();
        var rpc = new ServerSocket(0, 1, ip())) {
      assertThat(ports(gossip.address(), Optional.of(at(rpc.getLocalPort())), false))
          .extracting(Finding::verdict)
          .containsExactly(Verdict.OK, Verdict.OK);
    }
  }

  @Test
  void aGossipPortOfAnotherProcessFailsWhileNoAgentAnswers() throws Exception {
    try (var gossip = Bound.open()) {
      assertThat(ports(gossip.address(), Optional.empty(), false))
          .allSatisfy(
              finding -> {
                assertThat(finding.isFailure()).isTrue();
                assertThat(finding.found()).contains(SELF, "and no agent answers");
                assertThat(finding.remedy()).contains("Docker Swarm", "MetalLB");
              });
    }
  }

  @Test
  void theCheckLeavesFreePortsFree() throws Exception {
    Address gossip = at(7946);

    for (int i = 0; i < 2; i++) {
      // A process that another test is starting holds copies of the closed sockets for a moment.
      await()
          .pollDelay(Duration.ZERO)
          .untilAsserted(
              () ->
                  assertThat(ports(gossip, Optional.of(gossip), false))
                      .extracting(Finding::verdict, Finding::found)
                      .containsOnly(tuple(Verdict.OK, "is free on " + IP)));
    }
  }

  @Test
  void anAgentWhosePortsAreNotHereRunsElsewhere() throws Exception {
    assertThat(ports(at(1), Optional.empty(), true))
        .extracting(Finding::verdict)
        .containsExactly(Verdict.WARN, Verdict.WARN);
  }

  @Test
  void anAddressOfAnotherHostCannotBeBound() {
    assertThat(ports(Address.ipv4(192, 0, 2, 1, 7946), Optional.empty(), false).getFirst().remedy())
        .isEqualTo("check that the address belongs to this host");
  }

  @Test
  void theLimitsOfTheProcessThatGossipsAreRead() throws Exception {
    try (var gossip = Bound.open()) {
      assertThat(new LimitsCheck(PROC, gossip.address()).run())
          .extracting(Finding::check)
          .startsWith("open files", "receive buffer");
      // The number must be complete, although the kernel returns it only to the first read call.
      assertThat(new LimitsCheck(PROC, gossip.address()).run().get(1).found())
          .doesNotContainPattern("gets \\d{1,3}$");
    }
  }
}
