package io.kserf.playground;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The arguments that {@code deploy/local/supervisor} passes.
 *
 * @param state holds the pods' files, logs and pid files. It must contain {@code kubelet.crt} and
 *     {@code kubelet.key}, with which the nodes serve TLS
 * @param agentHome the directory that replaces {@code /opt/kserf} of the agent's image
 * @param podNetwork the first three octets of the loopback addresses that pods get
 */
record StandInOptions(
    Path kubeconfig, Path state, Path agentHome, String podNetwork, List<StandInNode> nodes) {
  /**
   * A node to stand in for.
   *
   * @param hostIp a loopback address; processes of the node's pods are configured to bind it
   * @param podIp reported as the address of pods on the host network. The API server refuses
   *     loopback addresses in EndpointSlices, so this is one of the addresses reserved for
   *     documentation (RFC 5737, RFC 3849).
   */
  record StandInNode(String name, String hostIp, String podIp) {
    /** The node as seen by a pod that has its own address. */
    StandInNode withPodIp(String address) {
      return new StandInNode(name, hostIp, address);
    }
  }

  /**
   * Whether the user has turned the node off, which a file with the node's name records. The node's
   * kubelet then reports nothing and starts nothing.
   */
  boolean isOff(StandInNode node) {
    return Files.exists(state.resolve("off").resolve(node.name()));
  }

  /** Pods in different namespaces can have the same name. */
  Path log(String namespace, String pod) {
    return state.resolve("logs").resolve(namespace + "_" + pod + ".log");
  }

  /** Parses {@code KUBECONFIG STATE AGENT_HOME POD_NETWORK NODE=IP...}. */
  static StandInOptions parse(String... args) {
    // Agents send requests to pod addresses, so these must belong to this machine.
    if (args.length < 5 || !args[3].matches("127(\\.\\d{1,3}){2}")) {
      throw new IllegalArgumentException(
          "usage: kubelet-standin KUBECONFIG STATE AGENT_HOME 127.X.Y NODE=IP...");
    }
    var nodes = new ArrayList<StandInNode>();
    for (String node : List.of(args).subList(4, args.length)) {
      String[] nameAndIp = node.split("=", 2);
      String podIp = (node.contains(":") ? "2001:db8::" : "192.0.2.") + (nodes.size() + 1);
      nodes.add(new StandInNode(nameAndIp[0], nameAndIp[1], podIp));
    }
    Path state = Path.of(args[1]).toAbsolutePath();
    return new StandInOptions(Path.of(args[0]), state, Path.of(args[2]), args[3], nodes);
  }
}
