package io.kserf.connections;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kserf.connections.netfilter.Connection;
import io.kserf.connections.netfilter.Netfilter;
import io.kserf.connections.sync.WatchedNode;
import io.kserf.swim.Address;
import io.kserf.swim.Cidr;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The program that {@link NetfilterTest} runs in a network namespace of its own. All addresses are
 * on loopback, nftables rules stand in for kube-proxy, and a rule that drops packets for a power
 * cut.
 */
final class KernelScenario {
  private static final int TIMEOUT_MILLIS = 30_000;
  private static final int PORT = 8080;
  private static final int SPARED_PORT = 25672;

  private final String nft;
  private final boolean isIpv6;
  private final String family;
  private final List<Socket> accepted = new CopyOnWriteArrayList<>();

  private KernelScenario(String nft, boolean isIpv6) {
    this.nft = nft;
    this.isIpv6 = isIpv6;
    family = isIpv6 ? "ip6" : "ip";
  }

  /**
   * Takes the path of nft, and {@code ipv4}, {@code ipv6} or {@code rehearse}. Leaves rules in
   * place, and waits to be killed.
   */
  public static void main(String[] args) throws Exception {
    try (var netfilter = Rehearsal.open("kserf_test")) {
      if (!args[1].equals("rehearse")) {
        new KernelScenario(args[0], args[1].equals("ipv6")).run(netfilter);
      }
      System.out.println("passed");
      System.in.read();
    } catch (Rehearsal.UnsupportedNodeException e) {
      System.out.println(e.getMessage());
    }
  }

  private String address(int network, int host) {
    return (isIpv6 ? "fd00:%d::%d" : "10.%d.0.%d").formatted(network, host);
  }

  private void run(Netfilter netfilter) throws Exception {
    var deadHost = address(0, 2);
    var deadPod = address(2, 5);
    var livingPod = address(3, 5);
    var podService = address(96, 1);
    var hostService = address(96, 2);
    var balancedService = address(96, 3);
    for (var ip :
        List.of(
            address(0, 1),
            deadHost,
            deadPod,
            livingPod,
            podService,
            hostService,
            balancedService)) {
      run("ip", "address", "add", ip, "dev", "lo");
    }
    run(
        nft,
        """
        table inet proxy { chain out { type nat hook output priority -100;
          FAMILY daddr %s dnat FAMILY to %s; FAMILY daddr %s dnat FAMILY to %s;
          FAMILY daddr %s dnat FAMILY to numgen inc mod 3 map { 0 : %2$s, 1 : %2$s, 2 : %s }; }; }
        """
            .formatted(podService, deadPod, hostService, deadHost, balancedService, livingPod)
            .replace("FAMILY", family));
    serve(PORT);
    var node =
        new WatchedNode(
            "dead",
            List.of(Address.of(InetAddress.ofLiteral(deadHost).getAddress(), 7946)),
            List.of(Cidr.parse(deadPod + (isIpv6 ? "/61" : "/22"))),
            true);
    var doomed = List.of(connect(deadPod), connect(podService), connect(hostService));
    var spared = List.of(connect(livingPod), connect(deadHost));
    var inFlight = connect(podService);
    await().until(() -> accepted.size() == 6);
    run(
        nft,
        "table inet cut { chain in { type filter hook input priority 0; %s daddr { %s, %s } drop; }; }"
            .formatted(family, deadHost, deadPod));
    inFlight.getOutputStream().write(1);
    var balanced = connectLater(balancedService);
    var direct = connectLater(deadPod);
    await().until(() -> netfilter.connections(Connection::isConnecting).size() == 2);
    // The direct client stands for one that has backed off for a long time. If it repeated its SYN,
    // the reject rule would end the attempt without the provocation that is tested here.
    run(
        nft,
        """
        table inet cut { chain out { type filter hook output priority raw;
          %s daddr %s tcp flags == syn drop; }; }
        """
            .formatted(family, deadPod));

    netfilter.setRules(List.of(node), List.of());
    var unanswered = netfilter.unansweredConnections(_ -> true);
    assertThat(unanswered).hasSize(1);
    netfilter.rebalance(unanswered.getFirst());
    // The Service chooses the dead pod once more, and that SYN is dropped without leaving an entry.
    assertThat(balanced.get().isConnected()).isTrue();
    netfilter.connections(Connection::isOpen).forEach(netfilter::rebalance);
    assertThat(netfilter.connections(it -> it.leadsTo(node) && it.isOpen())).hasSize(4);

    netfilter.setRules(List.of(node), List.of(node));
    netfilter.connections(it -> it.leadsTo(node)).forEach(netfilter::provoke);
    for (var socket : Stream.concat(doomed.stream(), Stream.of(inFlight)).toList()) {
      assertThatThrownBy(socket.getInputStream()::read)
          .isInstanceOf(SocketException.class)
          .hasMessageContaining("reset");
    }
    assertThatThrownBy(direct::get).hasMessageContaining("reset");
    // A new connection from the port of a reset one meets its entry, and must wait instead of being
    // refused.
    int port = inFlight.getLocalPort();
    inFlight.close();
    run(
        nft,
        "insert rule inet proxy out %1$s daddr %2$s dnat %1$s to %3$s"
            .formatted(family, podService, livingPod));
    var reused = SocketChannel.open().bind(new InetSocketAddress(address(0, 1), port));
    reused.configureBlocking(false);
    assertThat(reused.connect(new InetSocketAddress(podService, PORT)) || reused.finishConnect())
        .isFalse();
    netfilter.connections(it -> it.leadsTo(node) && !it.isOpen()).forEach(netfilter::rebalance);
    await().atMost(Duration.ofMillis(TIMEOUT_MILLIS)).until(reused::finishConnect);

    run(nft, "delete table inet cut");
    for (var socket : spared) {
      assertEchoes(socket);
    }
    checkSparedPorts(netfilter, node, deadPod, hostService);

    // A rack of nodes with single pod addresses needs more than the default send buffer, which only
    // real root may exceed.
    if (Files.readString(Path.of("/proc/self/uid_map")).strip().endsWith(" 1")) {
      return;
    }
    var pods =
        IntStream.range(1, 2000)
            .mapToObj(i -> Cidr.parse("10.200.%d.%d".formatted(i / 250, i % 250)))
            .toList();
    var rack = List.of(new WatchedNode("rack", List.of(), pods, true));
    netfilter.setRules(rack, rack);
  }

  /** The node answers again while its rules still exist, so only a rule can break a connection. */
  private void checkSparedPorts(
      Netfilter netfilter, WatchedNode node, String pod, String hostService) throws Exception {
    var service = address(96, 4);
    run("ip", "address", "add", service, "dev", "lo");
    // The Service swaps the two ports, because the pod's port must decide.
    var rule = "add rule inet proxy out %1$s daddr %2$s tcp dport %3$d dnat %1$s to %4$s:%5$d";
    var target = isIpv6 ? "[" + pod + "]" : pod;
    run(nft, rule.formatted(family, service, PORT, target, SPARED_PORT));
    run(nft, rule.formatted(family, service, SPARED_PORT, target, PORT));
    serve(SPARED_PORT);
    netfilter.setRules(List.of(), List.of());
    var spared =
        List.of(connect(pod, SPARED_PORT), connect(service), connect(hostService, SPARED_PORT));
    var doomed = connect(service, SPARED_PORT);

    var ports = IntStream.range(SPARED_PORT, SPARED_PORT + WatchedNode.MAX_SPARED_PORTS);
    var nodes = List.of(node.sparing(ports.boxed().toList()));
    netfilter.setRules(nodes, nodes);

    for (var socket : spared) {
      assertEchoes(socket);
    }
    assertEchoes(connect(pod, SPARED_PORT));
    assertEchoes(connect(service));
    assertThatThrownBy(() -> assertEchoes(doomed)).hasMessageContaining("reset");
    assertThatThrownBy(() -> connect(pod)).hasMessageContaining("refused");
  }

  private static void assertEchoes(Socket socket) throws IOException {
    socket.getOutputStream().write(7);
    assertThat(socket.getInputStream().read()).isEqualTo(7);
  }

  /** Starts an echo server on all addresses. */
  private void serve(int port) throws IOException {
    var server = new ServerSocket(port);
    Thread.ofPlatform()
        .daemon()
        .start(
            new FutureTask<>(
                () -> {
                  while (true) {
                    var socket = server.accept();
                    accepted.add(socket);
                    Thread.ofPlatform()
                        .daemon()
                        .start(
                            new FutureTask<>(
                                () ->
                                    socket.getInputStream().transferTo(socket.getOutputStream())));
                  }
                }));
  }

  private Socket connect(String ip) throws IOException {
    return connect(ip, PORT);
  }

  private Socket connect(String ip, int port) throws IOException {
    var socket = new Socket();
    socket.bind(new InetSocketAddress(address(0, 1), 0));
    socket.connect(new InetSocketAddress(ip, port), TIMEOUT_MILLIS);
    socket.setSoTimeout(TIMEOUT_MILLIS);
    return socket;
  }

  private Future<Socket> connectLater(String ip) {
    var task = new FutureTask<>(() -> connect(ip));
    Thread.ofPlatform().daemon().start(task);
    return task;
  }

  private static void run(String... command) throws IOException, InterruptedException {
    assertThat(new ProcessBuilder(command).inheritIO().start().waitFor())
        .as(String.join(" ", command))
        .isZero();
  }
}
