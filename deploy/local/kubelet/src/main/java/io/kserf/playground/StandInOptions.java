package io.kserf.playground;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The options of the command line.
 *
 * @param kubeconfig how to reach the API server
 * @param state where pods get their files, logs and pid files. It must contain {@code kubelet.crt}
 *     and {@code kubelet.key}, with which the nodes serve TLS
 * @param nodes the nodes to stand in for
 * @param podNetwork the first three numbers of the loopback addresses that pods get
 * @param paths folders of the image and where they are on this machine
 * @param restartDelay how long an exited container stays down before it is started again
 */
record StandInOptions(
    Path kubeconfig,
    Path state,
    List<StandInNode> nodes,
    String podNetwork,
    PathMap paths,
    Duration restartDelay) {

  static final String USAGE =
      """
      usage: kubelet-standin --kubeconfig FILE --state DIR --node NAME=IP [--node NAME=IP ...]
                             [--map IMAGE_FOLDER=LOCAL_FOLDER ...] [--restart-delay SECONDS]
                             [--pod-network 127.X.Y]
      """;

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
   * Whether a user has turned the node off, by a file of its name: its kubelet sends nothing then,
   * and starts nothing.
   */
  boolean isOff(StandInNode node) {
    return Files.exists(state.resolve("off").resolve(node.name()));
  }

  /** Pods in different namespaces can have the same name. */
  Path log(String namespace, String pod) {
    return state.resolve("logs").resolve(namespace + "_" + pod + ".log");
  }

  /**
   * @throws IllegalArgumentException with a message for the user
   */
  static StandInOptions parse(List<String> args) {
    Path kubeconfig = null;
    Path state = null;
    var nodes = new ArrayList<StandInNode>();
    var podNetwork = "127.0.10";
    var paths = PathMap.EMPTY;
    var restartDelay = Duration.ofSeconds(20);
    for (int i = 0; i < args.size(); i += 2) {
      String flag = args.get(i);
      if (i + 1 == args.size()) {
        throw new IllegalArgumentException("'" + flag + "' needs a value");
      }
      String value = args.get(i + 1);
      switch (flag) {
        case "--kubeconfig" -> kubeconfig = Path.of(value);
        case "--state" -> state = Path.of(value).toAbsolutePath();
        case "--node" -> nodes.add(node(value, nodes.size() + 1));
        case "--pod-network" -> podNetwork = loopbackNetwork(value);
        case "--map" -> {
          String[] map = pair(flag, value);
          paths = paths.with(map[0], Path.of(map[1]).toAbsolutePath().toString());
        }
        case "--restart-delay" -> restartDelay = Duration.ofSeconds(Long.parseLong(value));
        default -> throw new IllegalArgumentException("unknown flag '" + flag + "'");
      }
    }
    if (kubeconfig == null || state == null || nodes.isEmpty()) {
      throw new IllegalArgumentException(
          "--kubeconfig, --state and at least one --node are needed");
    }
    return new StandInOptions(
        kubeconfig, state, List.copyOf(nodes), podNetwork, paths, restartDelay);
  }

  private static StandInNode node(String value, int number) {
    String[] pair = pair("--node", value);
    var podIp = (pair[1].contains(":") ? "2001:db8::" : "192.0.2.") + number;
    return new StandInNode(pair[0], pair[1], podIp);
  }

  /** Agents send requests to these addresses, so they must belong to this machine. */
  private static String loopbackNetwork(String value) {
    if (!value.matches("127(\\.\\d{1,3}){2}")) {
      throw new IllegalArgumentException("--pod-network takes 127.X.Y, not '" + value + "'");
    }
    return value;
  }

  private static String[] pair(String flag, String value) {
    String[] pair = value.split("=", 2);
    if (pair.length != 2 || pair[0].isEmpty() || pair[1].isEmpty()) {
      throw new IllegalArgumentException(flag + " takes NAME=VALUE, not '" + value + "'");
    }
    return pair;
  }
}
