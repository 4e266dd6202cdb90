package io.kserf.healing.actions.policy;

import io.kserf.healing.evidence.Canary;
import io.kserf.rpc.protocol.RpcAddressProbe;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The canaries of a {@link PolicyWorld}. Addresses have the forms n1/canary, n1/pod and n1/host.
 */
final class FakePodNetwork {
  /** Whether a probe by an agent to an address is lost. */
  BiPredicate<String, String> drops = (_, _) -> false;

  final Set<String> deletedPods = new HashSet<>();
  final Map<String, Integer> probesByAgent = new HashMap<>();
  private List<Canary> canaries;

  FakePodNetwork(int size) {
    canaries =
        IntStream.rangeClosed(1, size)
            .mapToObj(i -> "n" + i)
            .map(node -> new Canary(node, node, node + "/canary", node + "/host"))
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

  RpcAddressProbe probe(String agent, List<String> addresses) {
    probesByAgent.merge(agent, addresses.size(), Integer::sum);
    return new RpcAddressProbe(
        addresses.stream()
            .filter(it -> !deletedPods.contains(it) && !drops.test(agent, it))
            .toList(),
        List.of());
  }
}
