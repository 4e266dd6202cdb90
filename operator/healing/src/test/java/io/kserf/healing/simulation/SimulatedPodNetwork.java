package io.kserf.healing.simulation;

import io.kserf.healing.evidence.Canary;
import io.kserf.swim.Address;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The canaries of a {@link SimulatedCluster}. Their probes cross the same links as all other
 * packets.
 */
final class SimulatedPodNetwork {
  final Set<SimulatedMachine> notForwarding = new HashSet<>();
  final Set<SimulatedMachine> withoutNewConnections = new HashSet<>();
  private final SimulatedCluster cluster;

  SimulatedPodNetwork(SimulatedCluster cluster) {
    this.cluster = cluster;
  }

  /** The canaries as the API server lists them. A canary gets a new address after each boot. */
  List<Canary> canaries() {
    return cluster.machines.values().stream().map(SimulatedPodNetwork::canaryOf).toList();
  }

  private static Canary canaryOf(SimulatedMachine machine) {
    var pod = machine.uid + "/" + machine.reportedBoots;
    var host = machine.uid + "/host";
    return new Canary(machine.name, machine.uid, pod, host, pod, host);
  }

  /** Returns the kernel that would answer a probe; empty if a node drops the probe. */
  Optional<Address> kernelBehind(String address, SimulatedMachine prober) {
    var machine = cluster.machineWithUid(address.substring(0, address.indexOf('/')));
    boolean isForwarded =
        address.endsWith("/" + machine.boots) && machine.isOn() && !notForwarding.contains(machine);
    return Optional.of(machine.hosts.kernel().address())
        .filter(_ -> isForwarded || address.endsWith("/host"))
        .filter(_ -> Collections.disjoint(withoutNewConnections, List.of(machine, prober)));
  }
}
