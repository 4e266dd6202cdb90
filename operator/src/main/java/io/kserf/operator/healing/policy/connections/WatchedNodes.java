package io.kserf.operator.healing.policy.connections;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.kserf.api.v1alpha1.healing.Diagnosis;
import io.kserf.api.v1alpha1.healing.HealingEvidence;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.connections.sync.WatchedNode;
import io.kserf.healing.diagnosis.NodeHealth;
import io.kserf.healing.permission.Action;
import io.kserf.healing.permission.Permission.Allowed;
import io.kserf.healing.permission.Permission.Held;
import io.kserf.healing.permission.Permissions;
import io.kserf.swim.Address;
import io.kserf.swim.Cidr;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides to which nodes connections may be reset, and which addresses belong to them. Pure.
 *
 * <ul>
 *   <li>Every Node is listed, so that the nodes can ignore the members of deleted Nodes.
 *   <li>A node is spared if it is not selected, is paused or exempt, or if the operator knows it to
 *       be alive although its member has failed.
 *   <li>If some nodes cannot reach the pods of a live node, its canary is listed instead of its
 *       ports. Each node then finds out for itself whether to avoid these pods.
 *   <li>If the network plugin follows {@code spec.podCIDRs}, the ranges are listed in advance, and
 *       a failure needs neither the operator nor the API server.
 *   <li>Otherwise the addresses of a node's pods are listed only while the node is silent.
 *   <li>A kubelet can claim any addresses, so those outside {@code podNetworks} are left out.
 *   <li>If several policies watch a node, a policy in mode Enforce wins, and then one that lists
 *       the canary. A port is spared if any policy in the winner's mode spares it. If these ports
 *       do not fit into a rule, the whole node is spared.
 * </ul>
 */
final class WatchedNodes {
  /** The nodes have removed their rules by then. */
  private static final Duration SUPPLY_ADDRESSES_FOR = Duration.ofMinutes(3);

  private static final Comparator<WatchedNode> PRECEDENCE =
      Comparator.comparing(WatchedNode::isEnforced)
          .thenComparing(WatchedNode::isDegraded)
          .thenComparing(node -> !node.isSpared());

  private WatchedNodes() {}

  /**
   * Whether these pods show that the network plugin follows {@code spec.podCIDRs}. With plugins
   * such as Calico, a Node has a range that may contain the pods of other nodes.
   *
   * @param nodes all Nodes, by name
   */
  static boolean followsPodCidrs(List<Pod> pods, Map<String, Node> nodes) {
    var known =
        pods.stream()
            .filter(
                pod ->
                    nodes.containsKey(pod.getSpec().getNodeName())
                        && addressesOf(pod).findAny().isPresent())
            .toList();
    return !known.isEmpty()
        && known.stream()
            .allMatch(
                pod -> {
                  var ranges =
                      podCidrs(Objects.requireNonNull(nodes.get(pod.getSpec().getNodeName())));
                  return addressesOf(pod)
                      .allMatch(
                          address -> ranges.stream().anyMatch(range -> range.contains(address)));
                });
  }

  /**
   * Returns an entry for every Node, by name.
   *
   * @param nodes the nodes that the policy selects
   * @param all the names of all Nodes
   * @param podsOn lists the pods of a node; null if the network plugin follows {@code
   *     spec.podCIDRs}
   */
  static Map<String, WatchedNode> of(
      SerfHealingPolicy policy,
      Collection<NodeHealth> nodes,
      Set<String> all,
      int gossipPort,
      @Nullable Function<String, List<Pod>> podsOn,
      Permissions permissions,
      Instant now) {
    var resets = policy.getSpec().traffic().resetConnections();
    var isInPodNetwork = within(resets.podNetworks());
    var watched = new HashMap<String, WatchedNode>();
    all.forEach(name -> watched.put(name, WatchedNode.spared(name)));
    for (var node : nodes) {
      var silent = node.silentAddresses().stream().map(Address::parse).toList();
      boolean isDegraded = !silent.isEmpty();
      var probes =
          isDegraded ? silent : probes(node.node(), policy.getSpec().evidence(), gossipPort);
      var permission =
          permissions.permit(
              new Action.ResetConnections(
                  policy.getSpec(), isDegraded ? node.forHealingOf(Diagnosis.DEGRADED) : node));
      if (probes.isEmpty() || permission instanceof Held || (!isDegraded && isAlive(node))) {
        continue;
      }
      List<Cidr> pods = List.of();
      if (podsOn == null) {
        pods = podCidrs(node.node());
      } else if (isDegraded
          || (node.finding().isSilent() && !node.isAwayFor(SUPPLY_ADDRESSES_FOR, now))) {
        pods = podsOn.apply(node.name()).stream().flatMap(WatchedNodes::addressesOf).toList();
      }
      watched.put(
          node.name(),
          new WatchedNode(
                  node.name(),
                  probes,
                  pods,
                  permission instanceof Allowed,
                  isDegraded,
                  resets.sparedPorts())
              .withOnlyPods(isInPodNetwork));
    }
    return watched;
  }

  private static Predicate<Cidr> within(List<String> networks) {
    var ranges = networks.stream().flatMap(WatchedNodes::range).toList();
    return pods -> networks.isEmpty() || ranges.stream().anyMatch(range -> range.contains(pods));
  }

  /** Combines the lists of all policies of a SerfCluster. */
  static Map<String, WatchedNode> merge(Collection<Map<String, WatchedNode>> lists) {
    var merged = new HashMap<String, WatchedNode>();
    for (var list : lists) {
      for (var node : list.values()) {
        merged.merge(node.name(), node, WatchedNodes::combine);
      }
    }
    merged.replaceAll(
        (name, node) ->
            node.sparedPorts().size() > WatchedNode.MAX_SPARED_PORTS
                ? WatchedNode.spared(name)
                : node);
    return merged;
  }

  private static WatchedNode combine(WatchedNode first, WatchedNode second) {
    var winner = PRECEDENCE.compare(first, second) >= 0 ? first : second;
    return first.isEnforced() == second.isEnforced()
        ? winner.sparing(first.sparedPorts()).sparing(second.sparedPorts())
        : winner;
  }

  private static boolean isAlive(NodeHealth node) {
    return node.diagnosis() == Diagnosis.AGENT_DOWN || node.diagnosis() == Diagnosis.PARTITIONED;
  }

  /**
   * Returns nothing if the node lacks one of {@code addressTags}, because it can then never be
   * proven silent.
   */
  private static List<Address> probes(Node node, HealingEvidence evidence, int gossipPort) {
    var tagged =
        evidence.addressTags().stream()
            .flatMap(tag -> range(node.getMetadata().getLabels().getOrDefault(tag, "")))
            .toList();
    var internal =
        node.getStatus().getAddresses().stream()
            .filter(address -> address.getType().equals("InternalIP"))
            .flatMap(address -> range(address.getAddress()))
            .toList();
    if (internal.isEmpty() || tagged.size() < evidence.addressTags().size()) {
      return List.of();
    }
    return Stream.concat(internal.stream(), tagged.stream())
        .flatMap(
            host ->
                IntStream.of(gossipPort, evidence.probePort())
                    .filter(port -> port != 0)
                    .mapToObj(host.address()::withPort))
        .distinct()
        .toList();
  }

  private static List<Cidr> podCidrs(Node node) {
    return node.getSpec().getPodCIDRs().stream().flatMap(WatchedNodes::range).toList();
  }

  /**
   * A pod that has finished keeps its address in its status, although another pod may have it by
   * now.
   */
  private static Stream<Cidr> addressesOf(Pod pod) {
    boolean hasOwnAddress =
        !Boolean.TRUE.equals(pod.getSpec().getHostNetwork())
            && "Running".equals(pod.getStatus().getPhase());
    return hasOwnAddress
        ? pod.getStatus().getPodIPs().stream().flatMap(ip -> range(ip.getIp()))
        : Stream.empty();
  }

  private static Stream<Cidr> range(String text) {
    try {
      return Stream.of(Cidr.parse(text));
    } catch (IllegalArgumentException e) {
      return Stream.empty();
    }
  }
}
