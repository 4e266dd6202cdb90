package io.kserf.operator.healing;

import io.kserf.serf.ClusterEvent;
import io.kserf.simulation.VirtualHost;
import io.kserf.simulation.VirtualNetwork;
import io.kserf.swim.Address;
import io.kserf.swim.SwimConfig.Profile;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * A Kubernetes cluster in virtual time: machines with the real Serf engine and a kubelet each, an
 * API server and the operator's host, in one network.
 */
final class SimulatedCluster {
  static final int ZONES = 3;
  static final Address API_SERVER = Address.ipv4(10, 1, 0, 1, 6443);
  static final Address OPERATOR = Address.ipv4(10, 1, 0, 2, 1);
  private static final Instant EPOCH = Instant.parse("2026-01-01T00:00:00Z");

  final SplittableRandom random;
  final Profile profile;
  final Duration leaseDuration;
  final VirtualNetwork network;
  final VirtualHost<SimulatedProcess> apiServer;
  final VirtualHost<SimulatedProcess> operatorHost;
  final ControlPlane controlPlane;

  /** The machines that have a Node, by its name. */
  final SequencedMap<String, SimulatedMachine> machines = new LinkedHashMap<>();

  /** Receives each change of a member at an agent, with the agent's machine. */
  final List<BiConsumer<SimulatedMachine, ClusterEvent.Members>> memberListeners =
      new ArrayList<>();

  /** Receives each machine whose agent has exited, which closes its RPC connections. */
  Consumer<SimulatedMachine> onAgentExit = _ -> {};

  Duration operatorClockError = Duration.ZERO;

  private final SimulatedProcess.Wire wire = new SimulatedProcess.Wire();
  private final Map<String, SimulatedMachine.Hosts> hostsByIp = new HashMap<>();
  private final Map<String, SimulatedMachine> machinesByIp = new HashMap<>();
  private Instant lastFault = EPOCH;
  private int machineCount;

  /**
   * @param leaseDuration of the Leases of kubelets, which renew them four times as often
   */
  SimulatedCluster(long seed, int size, Profile profile, Duration leaseDuration) {
    this.profile = profile;
    this.leaseDuration = leaseDuration;
    random = new SplittableRandom(seed);
    network = new VirtualNetwork(seed);
    apiServer = host(API_SERVER);
    operatorHost = host(OPERATOR);
    apiServer.start();
    operatorHost.start();
    controlPlane = new ControlPlane(this);
    for (int i = 0; i < size; i++) {
      add("n" + i, unusedIp(), "zone-" + i % ZONES).turnOn(Duration.ZERO);
      network.time().run(Duration.ofMillis(random.nextLong(20_000 / size)));
    }
    network.time().run(Duration.ofSeconds(5));
  }

  private VirtualHost<SimulatedProcess> host(Address address) {
    return network.host(address.toString(), address, host -> new SimulatedProcess(host, wire));
  }

  String unusedIp() {
    return "10.0.0." + (machineCount + 1);
  }

  /**
   * Registers a Node for a new machine, which is still off. Its address may be a dead machine's.
   */
  SimulatedMachine add(String name, String ip, String zone) {
    var hosts =
        hostsByIp.computeIfAbsent(
            ip,
            _ ->
                new SimulatedMachine.Hosts(
                    host(Address.parse(ip + ":1")),
                    host(Address.parse(ip + ":10250")),
                    network.host(
                        ip, Address.parse(ip + ":7946"), host -> machineAt(ip).newAgent(host))));
    var machine = new SimulatedMachine(this, name, "uid-" + machineCount++, zone, hosts);
    machinesByIp.put(ip, machine);
    machines.put(name, machine);
    controlPlane.setReady(machine, true);
    return machine;
  }

  /** Deletes the Node of a machine that is off. */
  void remove(SimulatedMachine machine) {
    machine.destroy();
    machines.remove(machine.name);
    controlPlane.onChange.run();
  }

  /** The machine that got this address last. */
  SimulatedMachine machineAt(String ip) {
    return Objects.requireNonNull(machinesByIp.get(ip));
  }

  /** The true time. */
  Instant now() {
    return EPOCH.plusNanos(network.time().nowNanos());
  }

  Duration since(Instant start) {
    return Duration.between(start, now());
  }

  /** Schedules the start or end of a fault. */
  void in(Duration delay, Runnable event) {
    lastFault = Collections.max(List.of(lastFault, now().plus(delay)));
    var _ = network.time().after(delay.toNanos(), event);
  }

  /** How long ago the last scheduled event happened; negative while events are pending. */
  Duration sinceLastFault() {
    return since(lastFault);
  }

  void every(Duration interval, Runnable task) {
    var _ =
        network
            .time()
            .after(
                interval.toNanos(),
                () -> {
                  task.run();
                  every(interval, task);
                });
  }

  boolean areConnected(VirtualHost<?> one, VirtualHost<?> other) {
    return network.reaches(one, other) && network.reaches(other, one);
  }

  boolean operatorReachesApiServer() {
    return apiServer.isRunning()
        && operatorHost.isRunning()
        && areConnected(operatorHost, apiServer);
  }
}
