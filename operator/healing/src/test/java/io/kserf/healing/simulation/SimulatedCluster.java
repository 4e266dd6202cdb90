package io.kserf.healing.simulation;

import io.kserf.simulation.VirtualHost;
import io.kserf.simulation.VirtualNetwork;
import io.kserf.swim.Address;
import io.kserf.swim.SwimConfig.Profile;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.helpers.NOPLogger;

/**
 * A Kubernetes cluster in virtual time: machines with the real Serf engine and a kubelet each, API
 * servers, and two operators on random machines, in one network.
 */
final class SimulatedCluster {
  static final int ZONES = 3;
  static final int CONTROL_PLANE_NODES = 3;
  private static final Instant EPOCH = Instant.parse("2026-01-01T00:00:00Z");

  final SplittableRandom random;
  final Shape shape;
  final VirtualNetwork network;
  final ControlPlane controlPlane;
  final SimulatedPodNetwork podNetwork = new SimulatedPodNetwork(this);
  final List<VirtualHost<SimulatedProcess>> apiServers = new ArrayList<>();

  /** The machines that have a Node, sorted by its name. */
  final SequencedMap<String, SimulatedMachine> machines = new TreeMap<>();

  /** The operators that run. */
  final List<SimulatedOperator> operators = new ArrayList<>();

  /** The passes over healings and fences that wait for an answer. */
  final Set<SimulatedPass> unfinishedPasses = new HashSet<>();

  /** Returns the log of the operator on a machine. */
  Function<SimulatedMachine, Logger> logs = _ -> NOPLogger.NOP_LOGGER;

  /** Starts an operator on its host, which has just booted. */
  Consumer<SimulatedMachine> startOperator = _ -> {};

  /** The number of current faults that excuse a delay, apart from those of machines and links. */
  int disturbances;

  /** Whether a user has deleted a healing, which starts a cooldown. */
  boolean hasDeletedHealing;

  /**
   * Whether a restore has destroyed, or a user has deleted or taken over, the record of a fence.
   */
  boolean hasLostFences;

  /**
   * Whether etcd was restored, after which the operator cannot know what it has done since the
   * copy.
   */
  boolean hasRestoredEtcd;

  private final SimulatedProcess.Wire wire = new SimulatedProcess.Wire();
  private final Map<String, SimulatedMachine.Hosts> hostsByIp = new HashMap<>();
  private final Map<String, SimulatedMachine> machinesByIp = new HashMap<>();
  private Instant lastFault = EPOCH;
  private final List<SimulatedMachine> allMachines = new ArrayList<>();

  /**
   * @param leaseDuration of the Leases of kubelets, which renew them four times as often
   * @param isStacked whether each control plane node runs an API server and etcd. Otherwise there
   *     is one API server outside the nodes
   */
  record Shape(int size, Profile profile, Duration leaseDuration, boolean isStacked) {
    static final Shape USUAL = new Shape(10, Profile.LAN, Duration.ofSeconds(40), false);
  }

  SimulatedCluster(long seed, Shape shape) {
    this.shape = shape;
    random = new SplittableRandom(seed);
    network = new VirtualNetwork(seed);
    controlPlane = new ControlPlane(this);
    for (int i = 0; i < shape.size(); i++) {
      add("n" + i, unusedIp(), "zone-" + i % ZONES);
    }
    for (int i = 0; i < (shape.isStacked() ? CONTROL_PLANE_NODES : 1); i++) {
      addApiServer(i);
    }
    var order = new ArrayList<>(machines.values());
    Collections.shuffle(order, random);
    order
        .subList(0, 2)
        .forEach(it -> it.operatorHost = Optional.of(host(it.ip() + ":8080", () -> true)));
    controlPlane.addServices(order.subList(1, 4));
    for (var machine : List.copyOf(machines.values())) {
      machine.turnOn(Duration.ZERO);
      network.time().run(Duration.ofMillis(random.nextLong(20_000 / shape.size())));
    }
    network.time().run(Duration.ofSeconds(12));
  }

  private void addApiServer(int index) {
    var server =
        host("10.1.0.%d:6443".formatted(index + 1), () -> hasQuorum(apiServers.get(index)));
    apiServers.add(server);
    if (shape.isStacked()) {
      machine("n" + index).apiServer = Optional.of(server);
    } else {
      server.start();
    }
  }

  private VirtualHost<SimulatedProcess> host(String address, BooleanSupplier serves) {
    return network.host(
        address, Address.parse(address), host -> new SimulatedProcess(host, wire, serves));
  }

  SimulatedMachine machine(String name) {
    return Objects.requireNonNull(machines.get(name));
  }

  String unusedIp() {
    return "10.0.0." + (allMachines.size() + 1);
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
                    host(ip + ":1", () -> true),
                    host(ip + ":10250", () -> true),
                    network.host(
                        ip, Address.parse(ip + ":7946"), host -> machineAt(ip).newAgent(host))));
    var machine = new SimulatedMachine(this, name, allMachines.size(), zone, hosts);
    allMachines.add(machine);
    machinesByIp.put(ip, machine);
    machines.put(name, machine);
    controlPlane.register(machine);
    return machine;
  }

  /** Deletes the Node of a machine that is off. */
  void remove(SimulatedMachine machine) {
    machines.remove(machine.name);
    controlPlane.changed(ControlPlane.Kind.NODE);
  }

  /** The machine that got this address last. */
  SimulatedMachine machineAt(String ip) {
    return Objects.requireNonNull(machinesByIp.get(ip));
  }

  SimulatedMachine machineWithUid(String uid) {
    return allMachines.stream().filter(machine -> machine.uid.equals(uid)).findAny().orElseThrow();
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
    after(delay, event);
  }

  void after(Duration delay, Runnable task) {
    var _ = network.time().after(delay.toNanos(), task);
  }

  /** How long ago the last scheduled event happened; negative while events are pending. */
  Duration sinceLastFault() {
    return since(lastFault);
  }

  void every(Duration interval, Runnable task) {
    after(
        interval,
        () -> {
          task.run();
          every(interval, task);
        });
  }

  /** Removes all faults of the network. */
  void healNetwork() {
    network.heal();
    machines.values().forEach(machine -> machine.setDelay(Duration.ZERO));
  }

  boolean areConnected(VirtualHost<?> one, VirtualHost<?> other) {
    return network.reaches(one, other) && network.reaches(other, one);
  }

  /** Whether an API server runs, and its etcd reaches most members. */
  boolean hasQuorum(VirtualHost<?> server) {
    int reached = 0;
    for (var other : apiServers) {
      reached += other.isAtWork() && (other == server || areConnected(server, other)) ? 1 : 0;
    }
    return server.isAtWork() && reached * 2 > apiServers.size();
  }

  /** An API server that would answer this host. */
  Optional<VirtualHost<SimulatedProcess>> apiServerFor(VirtualHost<?> client) {
    return apiServers.stream().filter(it -> areConnected(client, it) && hasQuorum(it)).findFirst();
  }
}
