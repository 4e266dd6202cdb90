package io.kserf.operator.healing;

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
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A machine with a kernel, a kubelet and an agent, and the faults that it can have. */
final class SimulatedMachine {
  /** From the start of a machine until its agent's container runs. */
  static final Duration AGENT_START = Duration.ofSeconds(3);

  /** A fenced machine stays off for this long. */
  private static final Duration FENCED_FOR = Duration.ofSeconds(40);

  // The kubelet's timing, from Kubernetes' component-helpers, apimachinery/lease.
  private static final Duration RENEW_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration MIN_BACKOFF = Duration.ofMillis(200);
  private static final Duration MAX_BACKOFF = Duration.ofSeconds(7);

  final String name;
  final String uid;
  final String zone;
  final Hosts hosts;
  final Instant createdAt;

  /** Until when the late answer of each IP address counts for the probes of its agent. */
  final Map<String, Instant> lateAnswers = new HashMap<>();

  Duration clockError = Duration.ZERO;

  /** Whether its last agent has left the cluster, and did not fail. */
  boolean hasLeft;

  private final SimulatedCluster cluster;
  private boolean isOn;
  private boolean isDestroyed;
  private Instant fencedUntil = Instant.MIN;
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
      VirtualHost<SerfProcess> agent) {
    List<VirtualHost<?>> all() {
      return List.of(kernel, kubelet, agent);
    }
  }

  SimulatedMachine(SimulatedCluster cluster, String name, String uid, String zone, Hosts hosts) {
    this.cluster = cluster;
    this.name = name;
    this.uid = uid;
    this.zone = zone;
    this.hosts = hosts;
    createdAt = cluster.now();
  }

  String ip() {
    return hosts.agent.address().ipText();
  }

  void turnOn(Duration agentDelay) {
    if (isFenced()) {
      cluster.in(Duration.between(cluster.now(), fencedUntil), () -> turnOn(agentDelay));
    } else if (!isOn && !isDestroyed) {
      isOn = true;
      hosts.kernel.start();
      renewLease(hosts.kubelet.start(), MIN_BACKOFF);
      cluster.in(agentDelay, this::startAgent);
    }
  }

  void turnOff() {
    if (isOn) {
      isOn = false;
      frozenUntil = Instant.MIN;
      agentFrozenUntil = Instant.MIN;
      hosts.all().forEach(VirtualHost::losePower);
    }
  }

  void turnOffFor(Duration duration) {
    turnOff();
    cluster.in(duration, () -> turnOn(AGENT_START));
  }

  /** Turns the machine off for good. */
  void destroy() {
    turnOff();
    isDestroyed = true;
  }

  /** A machine that was still on is turned on again later. */
  void fence() {
    fencedUntil = cluster.now().plus(FENCED_FOR);
    if (isOn) {
      turnOffFor(FENCED_FOR);
    }
  }

  private void renewLease(SimulatedProcess kubelet, Duration backoff) {
    kubelet.call(
        SimulatedCluster.API_SERVER,
        RENEW_TIMEOUT,
        () -> Optional.of(cluster.controlPlane.renew(this)),
        renewed -> {
          var next =
              renewed.isPresent()
                  ? MIN_BACKOFF
                  : Collections.min(List.of(backoff.multipliedBy(2), MAX_BACKOFF));
          kubelet.after(
              renewed.isPresent() ? cluster.leaseDuration.dividedBy(4) : backoff,
              () -> renewLease(kubelet, next));
        });
  }

  /** Packets are not compressed, which only makes the simulation faster. */
  SerfProcess newAgent(HostServices host) {
    return new SerfProcess(
        host,
        SerfEngineConfig.library(Map.of()),
        SwimConfig.of(cluster.profile, name, host.address())
            .withWireOptions(WireOptions.SERF.withCompression(false)),
        new Keyring(List.of()),
        Snapshot.none(),
        false,
        event -> {
          if (event instanceof ClusterEvent.Members members) {
            cluster.memberListeners.forEach(listener -> listener.accept(this, members));
          }
        });
  }

  void startAgent() {
    if (isOn && !isFrozen() && !hasAgent()) {
      hasLeft = false;
      agentFrozenUntil = Instant.MIN;
      lateAnswers.clear();
      hosts.agent.start().serf().setSeeds(found -> found.accept(seeds()), true);
    } else if (isFrozen()) {
      cluster.in(Duration.between(cluster.now(), frozenUntil), this::startAgent);
    }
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
      cluster.onAgentExit.accept(this);
    }
  }

  /** Makes the agent leave, as SIGTERM does. */
  void stopAgent(Runnable onExit) {
    if (!hasAgent()) {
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
    if (hasAgent()) {
      hosts.agent.pause(duration);
      agentFrozenUntil = cluster.now().plus(duration);
    }
  }

  /** No process runs, but the kernel answers. */
  void hang(Duration duration) {
    if (isOn) {
      freezeAgent(duration);
      hosts.kubelet.pause(duration);
      frozenUntil = cluster.now().plus(duration);
    }
  }

  /** As a hypervisor pauses a virtual machine. */
  void pause(Duration duration) {
    hang(duration);
    disconnect(duration);
  }

  void disconnect(Duration duration) {
    hosts.all().forEach(host -> cluster.network.interrupt(host, duration));
    cluster.in(duration, () -> {});
  }

  void setLag(Duration lag) {
    hosts.kubelet.setLag(lag);
    hosts.agent.setLag(lag);
  }

  boolean isOn() {
    return isOn;
  }

  boolean hasAgent() {
    return isOn && hosts.agent.isRunning();
  }

  boolean isFenced() {
    return cluster.now().isBefore(fencedUntil);
  }

  boolean isFrozen() {
    return cluster.now().isBefore(frozenUntil);
  }

  boolean isAgentFrozen() {
    return cluster.now().isBefore(agentFrozenUntil);
  }
}
