package io.kserf.healing.actions.policy;

import io.kserf.healing.evidence.Canary;
import io.kserf.rpc.protocol.RpcAddressProbe;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The canaries of a {@link PolicyWorld}. Addresses have the forms n1/canary, n1/pod, n1/host,
 * n1/proxy and service:20000.
 */
final class FakePodNetwork {
  /** Whether a probe by an agent to an address is lost. */
  BiPredicate<String, String> drops = (_, _) -> false;

  BiPredicate<String, String> dropsLarge = (_, _) -> false;

  /** The addresses that the Service has had. */
  final List<String> serviceAddresses = new ArrayList<>();

  /** The address that each node with stale rules still serves. */
  final Map<String, String> staleRules = new HashMap<>();

  boolean isServiceReadable = true;
  final Set<String> deletedPods = new HashSet<>();
  final Map<String, Integer> probesByAgent = new HashMap<>();
  private List<Canary> canaries;

  FakePodNetwork(int size) {
    canaries =
        IntStream.rangeClosed(1, size)
            .mapToObj(i -> "n" + i)
            .map(
                node ->
                    new Canary(
                        node,
                        node,
                        node + "/canary",
                        node + "/host",
                        node + "/canary",
                        node + "/proxy"))
            .toList();
  }

  List<Canary> canaries() {
    return canaries;
  }

  void removeCanary(String node) {
    deletedPods.add(node + "/canary");
    canaries = canaries.stream().filter(it -> !it.node().equals(node)).toList();
  }

  List<String> podsOn(String node) {
    return Stream.of(node + "/canary", node + "/pod")
        .filter(it -> !deletedPods.contains(it))
        .toList();
  }

  Optional<String> service() {
    return isServiceReadable && !serviceAddresses.isEmpty()
        ? Optional.of(serviceAddresses.getLast())
        : Optional.empty();
  }

  List<String> echo(String agent, List<String> addresses, boolean large) {
    return addresses.stream()
        .filter(it -> !deletedPods.contains(it) && !drops.test(agent, it))
        .filter(it -> !large || !dropsLarge.test(agent, it))
        .filter(
            it ->
                !it.startsWith("service:")
                    || it.equals(staleRules.getOrDefault(agent, serviceAddresses.getLast())))
        .toList();
  }

  RpcAddressProbe probe(String agent, List<String> addresses) {
    probesByAgent.merge(agent, addresses.size(), Integer::sum);
    return new RpcAddressProbe(
        addresses.stream()
            .filter(it -> !deletedPods.contains(it) && !drops.test(agent, it))
            .toList(),
        List.of());
  }
}
