package io.kserf.healing.simulation;

import io.kserf.serf.ClusterEvent;
import io.kserf.serf.runtime.SerfEngineConfig;
import io.kserf.serf.snapshot.Snapshot;
import io.kserf.simulation.HostServices;
import io.kserf.simulation.VirtualHost;
import io.kserf.simulation.cluster.SerfProcess;
import io.kserf.swim.Keyring;
import io.kserf.swim.SwimConfig;
import io.kserf.swim.SwimException;
import io.kserf.swim.WireOptions;
import io.kserf.swim.membership.JoinTarget;
import io.kserf.swim.runtime.CompletionHandler;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A machine with a kernel, a kubelet and an agent, and the faults that it can have. */
final class SimulatedMachine {
  /** From the start of a machine until its containers run. */
  static final Duration POD_START = Duration.ofSeconds(3);

  // The kubelet's timing, from Kubernetes' component-helpers, apimachinery/lease.
  private static final Duration RENEW_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration MIN_BACKOFF = Duration.ofMillis(200);
  private static final Duration MAX_BACKOFF = Duration.ofSeconds(7);

  final String name;
  final String uid;
  final String zone;
  final boolean isControlPlane;
  final Hosts hosts;
  final Instant createdAt;

  /** Until when the late answer of each IP address counts for the probes of its agent. */
  final Map<String, Instant> lateAnswers = new HashMap<>();

  Optional<VirtualHost<SimulatedProcess>> apiServer = Optional.empty();
  Optional<VirtualHost<SimulatedProcess>> operatorHost = Optional.empty();
  Duration clockError = Duration.ZERO;
  final SimulatedBmc bmc;
  Runnable onFence = () -> {};
  int boots;

  /** The boot that the kubelet has reported last. */
  int reportedBoots;

  /**
   * Whether pods use their volumes and Leases. After a boot, they start once the API server
   * answers.
   */
  boolean runsPods;

  /** Whether a user has cordoned the node for maintenance, now or earlier. */
  boolean wasMaintained;

  /** When the kubelet last reached an API server. */
  Instant lastRenewal = Instant.EPOCH;

  /** Whether its last agent has left the cluster, and did not fail. */
  boolean hasLeft;

  /** When a fence turned the machine off; empty if the machine may run. */
  Optional<Instant> fencedAt = Optional.empty();

  boolean isFencedByUser;

  /** Whether the kubelet alone hangs. */
  boolean isKubeletHung;

  /** When the machine's own gray failure started; empty if it has none. */
  Optional<Instant> degradedSince = Optional.empty();

  private final SimulatedCluster cluster;
  private int apiServerIndex;

  /** The number of reasons for which the machine is off. */
  private int outages = 1;

  private Duration delay = Duration.ZERO;
  private Duration lag = Duration.ZERO;
  private Instant frozenUntil = Instant.MIN;
  private Instant agentFrozenUntil = Instant.MIN;

  /**
   * The simulator's hosts for one IP address.
   *
   * @param kernel answers connection attempts, however slow the processes are
   * @param kubelet also carries the RPC of the agent
   */
  record Hosts(
      VirtualHost<SimulatedProcess> kernel,
      VirtualHost<SimulatedProcess> kubelet,
      VirtualHost<SerfProcess> agent) {}

  SimulatedMachine(SimulatedCluster cluster, String name, int number, String zone, Hosts hosts) {
    this.cluster = cluster;
    this.name = name;
    this.zone = zone;
    this.hosts = hosts;
    uid = "uid-" + number;
    isControlPlane = number < SimulatedCluster.CONTROL_PLANE_NODES;
    apiServerIndex = number;
    createdAt = cluster.now();
    bmc = new SimulatedBmc(cluster, this);
  }

  String ip() {
    return hosts.agent.address().ipText();
  }

  List<VirtualHost<?>> allHosts() {
    var all = new ArrayList<VirtualHost<?>>(List.of(hosts.kernel, hosts.kubelet, hosts.agent));
    apiServer.ifPresent(all::add);
    operatorHost.ifPresent(all::add);
    return all;
  }

  /** Removes one reason for which the machine is off. */
  void turnOn(Duration agentDelay) {
    if (--outages == 0) {
      boots++;
      hosts.kernel.start();
      apiServer.ifPresent(VirtualHost::start);
      renewLease(hosts.kubelet.start(), MIN_BACKOFF);
      cluster.in(agentDelay, this::startAgent);
      cluster.in(POD_START, this::startOperator);
    }
  }

  /** Turns the machine off until a matching {@link #turnOn}. */
  void turnOff() {
    if (outages++ == 0) {
      runsPods = false;
      frozenUntil = Instant.MIN;
      agentFrozenUntil = Instant.MIN;
      allHosts().forEach(VirtualHost::losePower);
      cluster.operators.removeIf(operator -> operator.machine == this);
    }
  }

  void turnOffFor(Duration duration) {
    turnOff();
    cluster.in(duration, () -> turnOn(POD_START));
  }

  /** Keeps the machine off until {@link #unfence}. */
  void fence() {
    if (fencedAt.isEmpty()) {
      turnOff();
    }
    fencedAt = Optional.of(cluster.now());
    onFence.run();
  }

  void unfence() {
    fencedAt.ifPresent(_ -> turnOn(POD_START));
    fencedAt = Optional.empty();
    isFencedByUser = false;
  }

  /** After a timeout, the kubelet's load balancer chooses the next API server. */
  private void renewLease(SimulatedProcess kubelet, Duration backoff) {
    kubelet.call(
        cluster.apiServers.get(apiServerIndex % cluster.apiServers.size()).address(),
        RENEW_TIMEOUT,
        () -> isKubeletHung ? Optional.empty() : Optional.of(cluster.controlPlane.renew(this)),
        renewed -> {
          apiServerIndex += renewed.isPresent() ? 0 : 1;
          var next =
              renewed.isPresent()
                  ? MIN_BACKOFF
                  : Collections.min(List.of(backoff.multipliedBy(2), MAX_BACKOFF));
          kubelet.after(
              renewed.isPresent() ? cluster.shape.leaseDuration().dividedBy(4) : backoff,
              () -> renewLease(kubelet, next));
        });
  }

  /** Packets are not compressed, which only makes the simulation faster. */
  SerfProcess newAgent(HostServices host) {
    return new SerfProcess(
        host,
        SerfEngineConfig.library(Map.of()),
        SwimConfig.of(cluster.shape.profile(), name, host.address())
            .withWireOptions(WireOptions.SERF.withCompression(false)),
        new Keyring(List.of()),
        Snapshot.none(),
        false,
        event -> {
          if (event instanceof ClusterEvent.Members) {

            cluster.operators.forEach(operator -> operator.agents.onStreamEvent(this));
          }
        });
  }

  void startAgent() {
    if (mayStart(hosts.agent, this::startAgent)) {
      hasLeft = false;
      agentFrozenUntil = Instant.MIN;
      lateAnswers.clear();
      hosts.agent.start().serf().setSeeds(found -> found.accept(seeds()), true);
    }
  }

  void startOperator() {
    if (operatorHost.filter(host -> mayStart(host, this::startOperator)).isPresent()) {
      cluster.startOperator.accept(this);
    }
  }

  void startApiServer() {
    apiServer.filter(host -> mayStart(host, this::startApiServer)).ifPresent(VirtualHost::start);
  }

  /** A machine that is frozen starts the process later. */
  private boolean mayStart(VirtualHost<?> host, Runnable retry) {
    if (isFrozen()) {
      cluster.in(Duration.between(cluster.now(), frozenUntil), retry);
    }
    return isOn() && !isFrozen() && !host.isRunning();
  }

  private List<JoinTarget> seeds() {
    return cluster.machines.values().stream()
        .filter(SimulatedMachine::hasAgent)
        .limit(3)
        .map(seed -> new JoinTarget("", seed.hosts.agent.address()))
        .toList();
  }

  void killAgent() {
    if (hasAgent()) {
      hosts.agent.crash();
      cluster.operators.forEach(operator -> operator.agents.onStreamEvent(this));
    }
  }

  void killOperatorFor(Duration duration) {
    operatorHost.filter(VirtualHost::isRunning).ifPresent(VirtualHost::crash);
    cluster.operators.removeIf(operator -> operator.machine == this);
    cluster.in(duration, this::startOperator);
  }

  /** Makes the agent leave, as SIGTERM does. */
  void stopAgent(Runnable onExit) {
    if (!hasAgent() || hasLeft) {
      onExit.run();
      return;
    }
    hasLeft = true;
    hosts
        .agent
        .process()
        .serf()
        .leave(
            new CompletionHandler<>() {
              @Override
              public void succeeded(Void nothing) {
                killAgent();
                onExit.run();
              }

              @Override
              public void failed(SwimException cause) {
                killAgent();
                onExit.run();
              }
            });
  }

  void freezeAgent(Duration duration) {
    if (hasAgent() && !isFrozen()) {
      hosts.agent.pause(duration);
      agentFrozenUntil = cluster.now().plus(duration);
      cluster.in(duration, () -> {});
    }
  }

  /** No process runs, but the kernel answers. */
  void hang(Duration duration) {
    hang(duration, allHosts());
  }

  /** The kubelet and the agent hang, but an API server, etcd and an operator keep running. */
  void stallKubelet(Duration duration) {
    hang(duration, List.of(hosts.kubelet, hosts.agent));
  }

  private void hang(Duration duration, List<VirtualHost<?>> processes) {
    if (isOn() && !isFrozen()) {
      freezeAgent(duration);
      processes.stream()
          .filter(host -> host != hosts.kernel && host.isRunning())
          .forEach(host -> host.pause(duration));
      frozenUntil = cluster.now().plus(duration);
      cluster.in(duration, () -> {});
    }
  }

  /** As a hypervisor pauses a virtual machine. */
  void pause(Duration duration) {
    hang(duration);
    disconnect(duration);
  }

  void disconnect(Duration duration) {
    allHosts().forEach(host -> cluster.network.interrupt(host, duration));
    cluster.in(duration, () -> {});
  }

  /** Delays the machine's link in each direction. */
  void setDelay(Duration oneWay) {
    delay = oneWay;
    allHosts().forEach(host -> cluster.network.setDelay(host, oneWay));
  }

  /** Delays the kubelet and the agent, as overload does. */
  void setLag(Duration lag) {
    this.lag = lag;
    hosts.kubelet.setLag(lag);
    hosts.agent.setLag(lag);
  }

  /** How much longer than usual a request to or from this machine takes. */
  Duration slowness() {
    return delay.multipliedBy(2).plus(lag);
  }

  boolean isOn() {
    return outages == 0;
  }

  boolean hasAgent() {
    return isOn() && hosts.agent.isRunning();
  }

  boolean isFrozen() {
    return cluster.now().isBefore(frozenUntil);
  }

  boolean isAgentFrozen() {
    return cluster.now().isBefore(agentFrozenUntil);
  }
}
