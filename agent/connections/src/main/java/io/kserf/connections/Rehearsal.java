package io.kserf.connections;

import io.kserf.connections.netfilter.LinuxException;
import io.kserf.connections.netfilter.Netfilter;
import io.kserf.connections.sync.WatchedNode;
import io.kserf.swim.Cidr;
import io.kserf.swim.SocketError;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Finds out at start whether this node can reset connections, by resetting one over loopback. */
final class Rehearsal {
  /** No other program is likely to use this loopback address. */
  private static final String SERVER = "127.79.46.1";

  private static final int TIMEOUT_MILLIS = 3_000;

  /** Network plugins that translate Services outside netfilter, by a device that each creates. */
  private static final Map<String, String> BYPASSING_DEVICES =
      Map.of(
          "cilium_host",
          "Cilium bypasses connection tracking",
          "bpfin.cali",
          "Calico's eBPF data plane bypasses connection tracking",
          "kube-ipvs0",
          "kube-proxy has used IPVS on this node, which translates Services outside netfilter's NAT: use its nftables mode, and delete the device kube-ipvs0",
          "ovs-system",
          "Open vSwitch bypasses netfilter");

  /** This node cannot reset connections. The message says why. */
  static final class UnsupportedNodeException extends Exception {
    UnsupportedNodeException(String message) {
      super(message);
    }
  }

  private Rehearsal() {}

  /**
   * Returns a data path that has passed the rehearsal.
   *
   * @param table the name of the nftables table
   */
  static Netfilter open(String table) throws UnsupportedNodeException {
    Netfilter netfilter = null;
    try {
      checkDevices(Files.readAllLines(Path.of("/proc/self/net/dev")));
      netfilter = new Netfilter(table);
      resetOneConnection(netfilter);
      return netfilter;
    } catch (LinuxException | IOException e) {
      if (netfilter != null) {
        netfilter.close();
      }
      throw new UnsupportedNodeException(explain(e));
    }
  }

  /** Java lists only devices that have an address, so this reads the kernel's list. */
  private static void checkDevices(List<String> lines) throws UnsupportedNodeException {
    for (var line : lines) {
      if (BYPASSING_DEVICES.get(line.replaceFirst(":.*", "").strip()) instanceof String problem) {
        throw new UnsupportedNodeException(problem);
      }
    }
  }

  private static void resetOneConnection(Netfilter netfilter) throws IOException {
    var node = new WatchedNode("rehearsal", List.of(), List.of(Cidr.parse(SERVER)), true);
    // A rule must exist first, because the kernel tracks connections only while a rule needs them.
    netfilter.setRules(List.of(node), List.of());
    try (var server = new ServerSocket(0, 1, InetAddress.ofLiteral(SERVER));
        var client = new Socket()) {
      client.connect(server.getLocalSocketAddress(), TIMEOUT_MILLIS);
      client.setSoTimeout(TIMEOUT_MILLIS);
      netfilter.setRules(List.of(node), List.of(node));
      netfilter.connections(connection -> connection.leadsTo(node)).forEach(netfilter::provoke);
      try {
        client.getInputStream().skipNBytes(1);
      } catch (SocketException reset) {
        // This is the expected outcome. A timeout is no SocketException.
      }
    }
    netfilter.setRules(List.of(), List.of());
  }

  private static String explain(Exception failure) {
    if (failure instanceof LinuxException e) {
      return e.errno() == LinuxException.EPERM
          ? e.getMessage()
              + ": the container needs the capabilities NET_ADMIN and NET_RAW, and must run as root"
          : e.getMessage()
              + ": the node needs Linux 5.13 or later with nf_tables, nft_ct, nft_reject_inet and nf_conntrack_netlink";
    }
    return "a test connection over loopback was not reset (%s): connection tracking must be enabled for it"
        .formatted(SocketError.text(failure));
  }
}
