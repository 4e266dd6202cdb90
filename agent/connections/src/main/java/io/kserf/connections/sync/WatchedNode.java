package io.kserf.connections.sync;

import io.kserf.rpc.protocol.ResetSync;
import io.kserf.swim.Address;
import io.kserf.swim.Cidr;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A node of the Kubernetes cluster. The operator derives it from the Node object, so nothing in it
 * comes from gossip.
 *
 * @param name the name of the node and of its member
 * @param probes TCP ports at each of the node's addresses. An answer from any of them is a sign of
 *     life. Empty if the node is {@link #spared}
 * @param pods the addresses of the node's pods; empty while they are not known
 * @param isEnforced false if connections to the node are only counted
 * @param isDegraded whether the node is alive, but some nodes cannot reach its pods. Then {@code
 *     probes} has the address of its canary pod instead
 * @param sparedPorts the server ports, after any DNAT, whose connections are left alone
 */
public record WatchedNode(
    String name,
    List<Address> probes,
    List<Cidr> pods,
    boolean isEnforced,
    boolean isDegraded,
    List<Integer> sparedPorts) {
  /** Each spared port takes one of the 128 expressions that an nftables rule can have. */
  public static final int MAX_SPARED_PORTS = 64;

  /**
   * The port at which pods are probed. It is the discard port, so no application sees the probes.
   */
  public static final int POD_PROBE_PORT = 9;

  private static final int SAMPLES_PER_RANGE = 3;

  public WatchedNode {
    probes = List.copyOf(probes);
    pods = List.copyOf(pods);
    sparedPorts = sparedPorts.stream().distinct().sorted().toList();
  }

  /** A node that is probed only while its member is lost. */
  public WatchedNode(String name, List<Address> probes, List<Cidr> pods, boolean isEnforced) {
    this(name, probes, pods, isEnforced, false, List.of());
  }

  /** Returns a node whose connections are never reset. Its member still counts as alive or lost. */
  public static WatchedNode spared(String name) {
    return new WatchedNode(name, List.of(), List.of(), false);
  }

  static WatchedNode of(ResetSync.Node node) {
    return new WatchedNode(
        node.name(),
        node.probes().stream().map(Address::parse).toList(),
        node.pods().stream().map(Cidr::parse).toList(),
        node.isEnforced(),
        node.isDegraded(),
        node.sparedPorts());
  }

  public ResetSync.Node toRpc() {
    return new ResetSync.Node(
        name,
        probes.stream().map(Address::toString).toList(),
        pods.stream().map(Cidr::toString).toList(),
        isEnforced,
        isDegraded,
        sparedPorts);
  }

  /** Returns this node with only those ranges of pods that match. */
  public WatchedNode withOnlyPods(Predicate<Cidr> filter) {
    return new WatchedNode(
        name, probes, pods.stream().filter(filter).toList(), isEnforced, isDegraded, sparedPorts);
  }

  /** Returns this node with these spared ports in addition to its own. */
  public WatchedNode sparing(List<Integer> ports) {
    var all = Stream.concat(sparedPorts.stream(), ports.stream()).toList();
    return new WatchedNode(name, probes, pods, isEnforced, isDegraded, all);
  }

  public boolean isSpared() {
    return probes.isEmpty();
  }

  /** Returns the node's own addresses, which its pods on the host network use. */
  public List<Cidr> hosts() {
    return probes.stream().map(Address::ipText).distinct().map(Cidr::parse).toList();
  }

  /** Whether this is the address of a pod that is not on the host network. */
  public boolean hasPod(Address address) {
    return pods.stream().anyMatch(range -> range.contains(address));
  }

  /** Whether this is one of the node's own addresses, whatever its port. */
  public boolean hasHost(Address address) {
    return probes.stream().anyMatch(probe -> probe.host().equals(address.host()));
  }

  /**
   * Chooses some addresses from each range, so that a silent range cannot hide one that answers.
   */
  public List<Address> sample(List<Address> servers) {
    return Stream.concat(pods.stream(), hosts().stream())
        .flatMap(range -> servers.stream().filter(range::contains).limit(SAMPLES_PER_RANGE))
        .toList();
  }
}
