package io.kserf.healing.simulation;

import io.kserf.api.v1alpha1.healing.SerfFence;
import io.kserf.simulation.VirtualHost;
import java.time.Duration;
import java.util.ArrayList;
import java.util.function.Consumer;

/** The rows of the matrix. */
enum Fault {
  POWER_LOSS(
      "One or two machines lose power",
      run ->
          run.some(1 + run.random.nextInt(2))
              .forEach(machine -> run.in(0, 20, () -> machine.turnOffFor(run.seconds(60, 150))))),
  OVERLOAD(
      "A third of the machines are overloaded",
      run ->
          run.some(3)
              .forEach(
                  machine -> {
                    machine.setLag(run.seconds(0.2, 1.5));
                    run.in(60, 150, () -> machine.setLag(Duration.ZERO));
                  })),
  SLOW_LINK(
      "One or two links delay packets by up to 3 s each way",
      run -> {
        for (var machine : run.some(1 + run.random.nextInt(2))) {
          var delay = run.seconds(0.1, 3);
          machine.setDelay(delay);
        }
        run.in(45, 90, run.cluster::healNetwork);
      }),
  SHORT_OUTAGES(
      "A link is down five times, for up to 3.5 s",
      run -> {
        var machine = run.one();
        run.repeat(5, 8, 20, () -> machine.disconnect(run.seconds(0.5, 3.4)));
      }),
  PAUSED_MACHINE(
      "A virtual machine is paused for 1 to 70 s",
      run -> run.one().pause(run.random.nextBoolean() ? run.seconds(1, 12) : run.seconds(12, 70))),
  FROZEN_AGENT("An agent is frozen", run -> run.one().freezeAgent(run.seconds(5, 150))),
  PARTITION(
      "The network is partitioned",
      run -> {
        var side = new ArrayList<VirtualHost<?>>();
        run.some(1 + run.random.nextInt(9)).forEach(machine -> side.addAll(machine.allHosts()));
        if (!run.cluster.shape.isStacked() && run.random.nextInt(3) == 0) {
          side.addAll(run.cluster.apiServers);
        }
        run.cluster.network.partition(side);
        run.in(20, 150, run.cluster::healNetwork);
      }),
  ONE_WAY(
      "Gossip passes in one direction only, and another machine cannot send",
      run -> {
        var machines = run.some(2);
        boolean isDeaf = run.random.nextBoolean();
        run.cluster.network.setDeaf(machines.getFirst().hosts.agent(), isDeaf);
        run.cluster.network.setMute(machines.getFirst().hosts.agent(), !isDeaf);
        if (run.random.nextBoolean()) {
          machines.getLast().allHosts().forEach(host -> run.cluster.network.setMute(host, true));
        }
        run.in(20, 150, run.cluster::healNetwork);
      }),
  API_SERVER_DOWN(
      "The API server is down, and sometimes a machine too",
      run -> {
        run.in(0, 40, () -> run.stopApiServersFor(run.seconds(5, 120)));
        if (run.random.nextBoolean()) {
          run.in(0, 60, () -> run.one().turnOffFor(run.seconds(60, 180)));
        }
      }),
  OPERATOR_DOWN(
      "The leading operator is killed, paused or cut off, and a machine loses power",
      run -> {
        run.in(0, 60, () -> run.one().turnOffFor(run.seconds(60, 180)));
        run.in(0, 60, () -> run.leader().ifPresent(run::stopOperator));
      }),
  LEADER_LOST(
      "The machine of the leading operator loses its power or its link",
      run -> run.leader().ifPresent(leader -> run.lose(leader.machine, run.seconds(20, 120)))),
  STALE_LEADER(
      "The leader cannot renew its Lease, gossip reports it as gone, and a machine loses power",
      run -> {
        run.leader().ifPresent(run::blockElection);
        run.in(1, 5, () -> run.one().turnOffFor(run.seconds(60, 90)));
      }),
  MASS_RESTART(
      "Half of the machines restart at once",
      run -> run.some(5).forEach(machine -> machine.turnOffFor(run.seconds(5, 90)))),
  AGENT_UPDATE("Every agent is replaced, some by force", FaultInjector::replaceAgents),
  CLOCK_JUMPS(
      "Clocks jump, and a machine loses power",
      run -> {
        run.in(0, 60, () -> run.one().turnOffFor(run.seconds(60, 120)));
        for (var machine : run.some(3)) {
          run.in(
              0, 120, () -> run.leader().ifPresent(it -> it.machine.clockError = run.clockError()));
          run.in(0, 120, () -> machine.clockError = run.clockError());
          run.in(
              0,
              120,
              () -> {
                if (machine.hasAgent()) {
                  machine.hosts.agent().jumpClock(run.seconds(1, 3600));
                }
              });
        }
      }),
  REUSED_NAME(
      "A new machine gets the name of a dead machine",
      run -> {
        var dead = run.oneToReplace();
        run.in(
            2,
            70,
            () -> {
              run.cluster.remove(dead);
              run.in(
                  0,
                  60,
                  () ->
                      run.cluster
                          .add(dead.name, run.cluster.unusedIp(), dead.zone)
                          .turnOn(run.seconds(1, 60)));
            });
      }),
  REUSED_ADDRESS(
      "A new machine gets the address of a dead machine",
      run -> {
        var dead = run.oneToReplace();
        run.in(
            1,
            40,
            () ->
                run.cluster
                    .add("new-" + dead.uid, dead.ip(), dead.zone)
                    .turnOn(run.seconds(1, 20)));
        run.in(100, 110, () -> {});
      }),
  POWEROFF(
      "An agent leaves, and its machine stays off",
      run -> {
        var machine = run.one();
        machine.stopAgent(machine::turnOff);
        run.in(200, 210, () -> {});
      }),
  REBOOT(
      "An agent leaves, and its machine reboots",
      run -> {
        var machine = run.one();
        machine.stopAgent(() -> machine.turnOffFor(run.seconds(10, 110)));
        run.in(10, 11, () -> {});
      }),
  AGENT_UPDATE_WITH_DEAD_NODE(
      "Every agent is replaced while a machine is dead",
      run -> {
        run.one().turnOff();
        run.in(0, 20, run::replaceAgents);
      }),
  HUNG_MACHINE(
      "A machine hangs, but its kernel answers",
      run -> {
        run.one().hang(run.seconds(30, 180));
      }),
  BACK_WITHOUT_AGENT(
      "A healed machine is back, but its agent does not start",
      run -> {
        var machine = run.one();
        machine.turnOff();
        run.in(55, 90, () -> machine.turnOn(Duration.ofSeconds(200)));
      }),
  ZONE_FAILURE(
      "The machines of a zone fail one after another",
      run -> {
        var zone =
            run.cluster.machines.values().stream()
                .filter(machine -> machine.zone.equals("zone-0"))
                .toList();
        var remaining = zone.iterator();
        run.repeat(zone.size(), 0.2, 2, () -> remaining.next().turnOffFor(run.seconds(60, 90)));
      }),
  SUSPICION_THEN_DEATH(
      "A machine is briefly unreachable, and dies later",
      run -> {
        var machine = run.one();
        machine.disconnect(run.seconds(1.5, 3.4));
        run.in(3.4, 30, () -> machine.turnOffFor(run.seconds(60, 100)));
      }),
  FLAPPING(
      "A machine loses power or its link again and again",
      run -> {
        var machine = run.one();
        Consumer<Duration> outage =
            run.random.nextBoolean() ? machine::turnOffFor : machine::disconnect;
        run.repeat(4, 30, 60, () -> outage.accept(run.seconds(2, 26)));
      }),
  LATE_WATCH(
      "A watch is late by up to a minute, and a machine is lost",
      run -> run.loseOneDuring(run.cluster.controlPlane.watchDelays, run.seconds(2, 60))),
  HANGING_WRITES(
      "A webhook holds the writes of one kind for up to 30 s, and a machine is lost",
      run -> run.loseOneDuring(run.cluster.controlPlane.writeDelays, run.seconds(2, 30))),
  REFUSED_WRITES(
      "A webhook refuses the writes of one kind, and a machine is lost",
      run -> {
        var kind = run.kind();
        var refused = run.cluster.controlPlane.refused;
        run.in(
            0,
            30,
            () ->
                run.disturb(
                    run.seconds(5, 90), () -> refused.add(kind), () -> refused.remove(kind)));
        run.lose(run.one(), run.seconds(10, 150));
      }),
  CONFLICTS(
      "Another client keeps writing a lost machine's Node",
      run -> {
        var machine = run.one();
        var controlPlane = run.cluster.controlPlane;
        run.lose(machine, run.seconds(20, 60));
        run.disturb(Duration.ofSeconds(20), () -> {}, () -> {});
        run.repeat(
            5_000,
            0.001,
            0.006,
            () -> controlPlane.writeCondition(machine, controlPlane.conditionOf(machine)));
      }),
  PAUSED_POLICY(
      "A user pauses the policy while a machine is lost",
      run -> {
        run.lose(run.one(), run.seconds(30, 150));
        run.in(0, 40, () -> run.pausePolicyFor(run.seconds(5, 60)));
      }),
  HEALING_DELETED(
      "A user deletes a healing",
      run -> {
        var controlPlane = run.cluster.controlPlane;
        run.lose(run.one(), run.seconds(30, 150));
        run.cluster.hasDeletedHealing = true;
        run.in(
            5,
            60,
            () ->
                run.disturb(
                    Duration.ofSeconds(1),
                    () ->
                        controlPlane.healings.values().stream()
                            .findFirst()
                            .ifPresent(controlPlane::delete),
                    () -> {}));
      }),
  BROKEN_BMC(
      "A machine loses its link, and its BMC refuses or belongs to another machine",
      run -> {
        var machine = run.one();
        machine.bmc.hasWrongPassword = run.random.nextBoolean();
        machine.bmc.isMiswired = !machine.bmc.hasWrongPassword;
        machine.bmc.secretVersion++;
        run.in(1, 2, () -> machine.disconnect(run.seconds(40, 120)));
      }),
  FENCE_UNDONE(
      "A user turns a fenced machine on while its release is refused",
      run -> {
        var machine = run.one();
        machine.disconnect(run.seconds(45, 130));
        machine.onFence =
            () -> {
              machine.onFence = () -> {};
              var refused = run.cluster.controlPlane.refused;
              var kind = ControlPlane.Kind.NODE;
              run.disturb(
                  Duration.ofSeconds(30), () -> refused.add(kind), () -> refused.remove(kind));
              // Without a BMC, the operator relies on the user who has confirmed that the machine
              // is off.
              run.in(
                  15,
                  25,
                  () -> {
                    if (!machine.isFencedByUser) {
                      machine.unfence();
                    }
                  });
            };
      }),
  CONTROL_PLANE_NODES(
      "Two control plane nodes are lost while the watch of healings is late",
      run -> {
        var delays = run.cluster.controlPlane.watchDelays;
        var kind = ControlPlane.Kind.HEALING;
        run.disturb(
            Duration.ofSeconds(70),
            () -> delays.put(kind, Duration.ofSeconds(35)),
            () -> delays.remove(kind));
        var nodes = run.cluster.machines.values().stream().filter(it -> it.isControlPlane).limit(2);
        nodes.forEach(machine -> run.in(0, 10, () -> run.lose(machine, run.seconds(100, 120))));
      }),
  ETCD_RESTORED(
      "etcd is restored from a copy, and a machine is lost",
      run -> {
        run.in(0, 90, () -> run.lose(run.one(), run.seconds(60, 180)));
        run.in(0, 30, () -> run.restoreEtcdLater(run.cluster.controlPlane.backUpEtcd()));
      }),
  BACKUP_RESTORED(
      "A backup tool restores policies and healings while a machine is lost",
      run -> {
        run.lose(run.one(), run.seconds(30, 180));
        run.in(10, 120, run::restoreFromBackup);
      }),
  RACK(
      "A rack of 40 of 200 machines loses power",
      run -> {
        run.cluster.machines.values().stream()
            .filter(machine -> machine.zone.equals("zone-0"))
            .limit(40)
            .forEach(SimulatedMachine::turnOff);
        run.in(35, 36, () -> {});
      }),
  SLOW_BMC(
      "A machine loses its link, and its BMC takes seconds to answer and to act",
      run -> {
        var machine = run.one();
        machine.bmc.latency = run.seconds(0.5, 8);
        machine.bmc.executionTime = run.seconds(1, 25);
        machine.disconnect(run.seconds(15, 90));
      }),
  MAINS_LOSS(
      "A machine and its BMC lose power",
      run -> {
        var machine = run.one();
        var duration = run.seconds(20, 120);
        machine.bmc.silentUntil = run.cluster.now().plus(duration).minus(run.seconds(0, 8));
        machine.turnOffFor(duration);
      }),
  REFUSING_BMC(
      "A machine is lost, and its BMC refuses one request, or all until the password is corrected",
      run -> {
        var machine = run.one();
        run.in(0, 30, () -> machine.bmc.spuriousRefusals = 1);
        if (run.random.nextBoolean()) {
          machine.bmc.hasWrongPassword = true;
          machine.bmc.secretVersion++;
          run.in(
              20,
              100,
              () -> {
                machine.bmc.hasWrongPassword = false;
                machine.bmc.secretVersion++;
              });
        }
        run.lose(machine, run.seconds(60, 150));
      }),
  SWITCH_RESTART(
      "A switch restarts, with two machines and sometimes their BMCs behind it",
      run -> {
        var machines = run.some(2);
        var duration = run.seconds(40, 90);
        if (run.random.nextBoolean()) {
          machines.forEach(
              it -> it.bmc.silentUntil = run.cluster.now().plus(duration).minus(run.seconds(0, 8)));
        }
        run.cutOff(machines, duration);
      }),
  STORM_ENDS(
      "Three machines are cut off, and return one after another",
      run -> run.cutOff(run.some(3), run.seconds(90, 100))),
  MAINTENANCE(
      "A user drains a node, and turns it off or updates its firmware",
      run -> run.maintain(run.one())),
  ETCD_DEGRADED(
      "The kubelet and agent of a control plane node hang, and sometimes another etcd member is down",
      run -> {
        var nodes =
            run.some(run.cluster.machines.size()).stream().filter(it -> it.isControlPlane).toList();
        var duration = run.seconds(100, 160);
        nodes.stream().findFirst().ifPresent(it -> it.stallKubelet(duration));
        if (run.random.nextBoolean() && nodes.size() > 1) {
          var other = nodes.getLast();
          run.disturb(
              duration,
              () -> other.apiServer.filter(VirtualHost::isRunning).ifPresent(VirtualHost::crash),
              other::startApiServer);
        }
      }),
  REBOOT_LOOP(
      "A machine hangs four times, soon after each boot",
      run -> {
        var machine = run.one();
        run.repeat(4, 75, 90, () -> machine.pause(Duration.ofSeconds(55)));
      }),
  FENCE_STOPPED(
      "A user deletes a fence or takes it over",
      run -> {
        var machine = run.one();
        machine.bmc.executionTime = run.seconds(1, 10);
        machine.disconnect(run.seconds(60, 120));
        Consumer<SerfFence> edit =
            run.random.nextBoolean()
                ? it -> it.getMetadata().setDeletionTimestamp(run.cluster.now().toString())
                : it ->
                    it.getMetadata().getAnnotations().put(SerfFence.TAKEN_OVER_ANNOTATION, "true");
        run.in(10, 50, () -> run.editFences(edit));
      });

  /** For the table. */
  final String description;

  @SuppressWarnings("ImmutableEnumChecker") // The lambdas have no state.
  private final Consumer<FaultInjector> injection;

  Fault(String description, Consumer<FaultInjector> injection) {
    this.description = description;
    this.injection = injection;
  }

  /** Whether the fault is meant for policies with a fence. */
  boolean isAboutPower() {
    return compareTo(RACK) > 0;
  }

  /** A rack of 40 is the most that the default limit allows in 200 nodes. */
  int clusterSize() {
    return this == RACK ? 200 : 10;
  }

  /**
   * In every second run, an agent also dies for a while, on a random machine that may be the same.
   */
  void inject(SimulatedCluster cluster, long seed) {
    var run = new FaultInjector(cluster, seed);
    injection.accept(run);
    if (this != RACK && this != BACK_WITHOUT_AGENT && run.random.nextBoolean()) {
      var machine = run.one();
      run.in(
          0,
          60,
          () -> {
            machine.killAgent();
            run.in(20, 90, machine::startAgent);
          });
    }
  }
}
