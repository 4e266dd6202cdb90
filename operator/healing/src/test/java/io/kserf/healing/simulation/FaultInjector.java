package io.kserf.healing.simulation;

import io.fabric8.kubernetes.client.CustomResource;
import io.kserf.api.v1alpha1.healing.SerfFence;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicySpecBuilder;
import io.kserf.simulation.VirtualHost;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/** The random choices and the actions of one {@link Fault}. Times are in seconds. */
final class FaultInjector {
  final SimulatedCluster cluster;
  final SplittableRandom random;

  FaultInjector(SimulatedCluster cluster, long seed) {
    this.cluster = cluster;
    random = new SplittableRandom(seed);
  }

  Duration seconds(double min, double max) {
    return Duration.ofMillis((long) (1000 * random.nextDouble(min, max)));
  }

  void in(double min, double max, Runnable event) {
    cluster.in(seconds(min, max), event);
  }

  void repeat(int times, double minInterval, double maxInterval, Runnable event) {
    event.run();
    if (times > 1) {
      in(minInterval, maxInterval, () -> repeat(times - 1, minInterval, maxInterval, event));
    }
  }

  List<SimulatedMachine> some(int count) {
    var machines = new ArrayList<>(cluster.machines.values());
    Collections.shuffle(machines, random);
    return machines.subList(0, Math.min(count, machines.size()));
  }

  SimulatedMachine one() {
    return some(1).getFirst();
  }

  /** Turns a machine off for good. No other fault replaces the same machine. */
  SimulatedMachine oneToReplace() {
    var machine =
        some(cluster.machines.size()).stream()
            .filter(SimulatedMachine::isOn)
            .findFirst()
            .orElseGet(this::one);
    machine.turnOff();
    return machine;
  }

  void lose(SimulatedMachine machine, Duration duration) {
    if (random.nextBoolean()) {
      machine.turnOffFor(duration);
    } else {
      machine.disconnect(duration);
    }
  }

  Optional<SimulatedOperator> leader() {
    return cluster.operators.stream().filter(operator -> operator.election.leads()).findFirst();
  }

  void stopOperator(SimulatedOperator operator) {
    var duration = seconds(3, 60);
    disturb(
        duration,
        switch (random.nextInt(3)) {
          case 0 -> () -> operator.machine.killOperatorFor(duration);
          case 1 -> () -> operator.host.pause(duration);
          default -> () -> cluster.network.interrupt(operator.host, duration);
        },
        () -> {});
  }

  void blockElection(SimulatedOperator leader) {
    var duration = Duration.ofSeconds(20);
    leader.electionBlockedUntil = cluster.now().plus(duration);
    disturb(
        duration,
        () -> cluster.network.interrupt(leader.machine.hosts.agent(), duration),
        () -> {});
  }

  void stopApiServersFor(Duration duration) {
    var running = cluster.apiServers.stream().filter(VirtualHost::isRunning).toList();
    running.forEach(VirtualHost::crash);
    cluster.in(
        duration,
        () -> {
          cluster.machines.values().forEach(SimulatedMachine::startApiServer);
          running.stream()
              .filter(it -> !cluster.shape.isStacked() && !it.isRunning())
              .forEach(VirtualHost::start);
        });
  }

  /** Runs a fault that excuses delays while it lasts. */
  void disturb(Duration duration, Runnable start, Runnable end) {
    cluster.disturbances++;
    start.run();
    cluster.in(
        duration,
        () -> {
          end.run();
          cluster.disturbances--;
        });
  }

  ControlPlane.Kind kind() {
    return ControlPlane.Kind.values()[random.nextInt(ControlPlane.Kind.values().length)];
  }

  /** The requests and events that are delayed when the fault ends still take their time. */
  void loseOneDuring(Map<ControlPlane.Kind, Duration> delays, Duration delay) {
    var kind = kind();
    disturb(
        seconds(20, 120),
        () -> delays.put(kind, delay),
        () -> {
          delays.remove(kind);
          disturb(delay, () -> {}, () -> {});
        });
    in(0, 30, () -> lose(one(), seconds(10, 150)));
  }

  void pausePolicyFor(Duration duration) {
    disturb(duration, () -> suspendPolicies(true), () -> suspendPolicies(false));
  }

  private void suspendPolicies(boolean suspend) {
    editPolicies(
        it ->
            it.setSpec(
                SerfHealingPolicySpecBuilder.builder(it.getSpec()).suspend(suspend).build()));
  }

  private void editPolicies(Consumer<SerfHealingPolicy> edit) {
    List.copyOf(cluster.controlPlane.policies.values())
        .forEach(it -> cluster.controlPlane.write(it, edit));
  }

  void editFences(Consumer<SerfFence> edit) {
    cluster.hasLostFences = true;
    List.copyOf(cluster.controlPlane.fences.values())
        .forEach(it -> cluster.controlPlane.write(it, edit));
  }

  /** Disconnects machines, which return within two seconds of each other. */
  void cutOff(List<SimulatedMachine> machines, Duration duration) {
    machines.forEach(machine -> machine.disconnect(duration.plus(seconds(0, 2))));
  }

  /** A user cordons a healthy node, shuts it down, and turns it off or updates its firmware. */
  void maintain(SimulatedMachine machine) {
    var controlPlane = cluster.controlPlane;
    var duration = seconds(150, 200);
    if (machine.isOn()
        && controlPlane.marksOf(machine).annotations().isEmpty()
        && !machine.wasMaintained) {
      machine.wasMaintained = true;
      disturb(
          duration.plusSeconds(20),
          () -> controlPlane.setCordoned(machine, true),
          () -> controlPlane.setCordoned(machine, false));
      in(
          1,
          5,
          () ->
              machine.stopAgent(
                  () -> {
                    lose(machine, duration);
                    cluster.in(duration, machine::startAgent);
                  }));
    }
  }

  void restoreEtcdLater(Runnable restore) {
    in(
        10,
        60,
        () -> {
          stopApiServersFor(seconds(5, 30));
          restore.run();
          cluster.hasLostFences = true;
          cluster.hasRestoredEtcd = true;
          cluster.machines.values().stream()
              .filter(it -> it.wasMaintained)
              .forEach(it -> in(200, 210, () -> cluster.controlPlane.setCordoned(it, false)));
          if (cluster.controlPlane.policies.values().stream()
              .anyMatch(each -> each.getSpec().suspend())) {
            pausePolicyFor(seconds(30, 60)); // The user has to end the pause again.
          }
        });
  }

  /** The objects come back with new UIDs, and without their status and their owners. */
  void restoreFromBackup() {
    disturb(Duration.ofSeconds(1), () -> {}, () -> {});
    var controlPlane = cluster.controlPlane;
    Consumer<CustomResource<?, ?>> restore =
        it -> {
          it.getMetadata().setUid(controlPlane.newUid());
          it.getMetadata().getOwnerReferences().clear();
          it.setStatus(null);
        };
    editPolicies(restore::accept);
    editFences(restore::accept);
    List.copyOf(controlPlane.healings.values())
        .forEach(it -> controlPlane.write(it, restore::accept));
  }

  Duration clockError() {
    return random.nextBoolean() ? seconds(-60, 60) : seconds(-3600, 3600);
  }

  void replaceAgents() {
    var machines = some(cluster.machines.size()).iterator();
    repeat(
        cluster.machines.size(),
        5,
        15,
        () -> {
          var machine = machines.next();
          if (random.nextInt(3) == 0) {
            machine.killAgent();
          }
          machine.stopAgent(() -> in(2, 8, machine::startAgent));
        });
  }
}
