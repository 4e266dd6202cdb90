package io.kserf.operator.healing;

import io.kserf.simulation.VirtualHost;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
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
          machine.hosts.all().forEach(host -> run.cluster.network.setDelay(host, delay));
        }
        run.in(45, 90, run.cluster.network::heal);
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
  FROZEN_AGENT(
      "An agent is frozen",
      run -> {
        var duration = run.seconds(5, 150);
        run.one().freezeAgent(duration);
        run.cluster.in(duration, () -> {});
      }),
  PARTITION(
      "The network is partitioned",
      run -> {
        var side =
            new ArrayList<VirtualHost<?>>(List.of(run.cluster.apiServer, run.cluster.operatorHost));
        side.removeIf(_ -> run.random.nextInt(3) > 0);
        run.some(1 + run.random.nextInt(9)).forEach(machine -> side.addAll(machine.hosts.all()));
        run.cluster.network.partition(side);
        run.in(20, 150, run.cluster.network::heal);
      }),
  ONE_WAY(
      "Gossip passes in one direction only, and another machine cannot send",
      run -> {
        var machines = run.some(2);
        boolean isDeaf = run.random.nextBoolean();
        run.cluster.network.setDeaf(machines.getFirst().hosts.agent(), isDeaf);
        run.cluster.network.setMute(machines.getFirst().hosts.agent(), !isDeaf);
        if (run.random.nextBoolean()) {
          machines.getLast().hosts.all().forEach(host -> run.cluster.network.setMute(host, true));
        }
        run.in(20, 150, run.cluster.network::heal);
      }),
  API_SERVER_DOWN(
      "The API server is down, and sometimes a machine too",
      run -> {
        run.in(
            0,
            40,
            () -> {
              run.cluster.apiServer.crash();
              run.in(5, 120, run.cluster.apiServer::start);
            });
        if (run.random.nextBoolean()) {
          run.in(0, 60, () -> run.one().turnOffFor(run.seconds(60, 180)));
        }
      }),
  OPERATOR_DOWN(
      "The operator is killed or cut off, and a machine loses power",
      run -> {
        var operator = run.cluster.operatorHost;
        run.in(0, 60, () -> run.one().turnOffFor(run.seconds(60, 180)));
        run.in(
            0,
            60,
            () -> {
              if (run.random.nextBoolean()) {
                operator.crash();
                run.in(3, 60, operator::start);
              } else {
                run.cluster.network.interrupt(operator, run.seconds(3, 60));
              }
            });
      }),
  MASS_RESTART(
      "Half of the machines restart at once",
      run -> run.some(5).forEach(machine -> machine.turnOffFor(run.seconds(5, 90)))),
  AGENT_UPDATE("Every agent is replaced, some by force", Run::replaceAgents),
  CLOCK_JUMPS(
      "Clocks jump, and a machine loses power",
      run -> {
        run.in(0, 60, () -> run.one().turnOffFor(run.seconds(60, 120)));
        for (var machine : run.some(3)) {
          run.in(0, 120, () -> run.cluster.operatorClockError = run.clockError());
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
        var dead = run.one();
        dead.destroy();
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
        var dead = run.one();
        dead.destroy();
        run.in(
            1, 40, () -> run.cluster.add("new", dead.ip(), dead.zone).turnOn(run.seconds(1, 20)));
        run.in(100, 110, () -> {});
      }),
  POWEROFF(
      "An agent leaves, and its machine stays off",
      run -> {
        var machine = run.one();
        machine.stopAgent(machine::destroy);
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
        run.one().destroy();
        run.in(0, 20, run::replaceAgents);
      }),
  HUNG_MACHINE(
      "A machine hangs, but its kernel answers",
      run -> {
        var duration = run.seconds(30, 180);
        run.one().hang(duration);
        run.cluster.in(duration, () -> {});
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
                .iterator();
        run.repeat(4, 0.2, 2, () -> zone.next().turnOffFor(run.seconds(60, 90)));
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
  RACK(
      "A rack of 40 of 200 machines loses power",
      run -> {
        run.cluster.machines.values().stream()
            .filter(machine -> machine.zone.equals("zone-0"))
            .limit(40)
            .forEach(SimulatedMachine::destroy);
        run.in(35, 36, () -> {});
      });

  /** For the table. */
  final String description;

  @SuppressWarnings("ImmutableEnumChecker") // The lambdas have no state.
  private final Consumer<Run> injection;

  Fault(String description, Consumer<Run> injection) {
    this.description = description;
    this.injection = injection;
  }

  /** A rack of 40 is the most that the default limit allows in 200 nodes. */
  int clusterSize() {
    return this == RACK ? 200 : 10;
  }

  /**
   * In every second run, an agent also dies for a while, on a random machine that may be the same.
   */
  void inject(SimulatedCluster cluster) {
    var run = new Run(cluster);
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

  /** The random choices of one run. Times are in seconds. */
  private static final class Run {
    final SimulatedCluster cluster;
    final SplittableRandom random;

    Run(SimulatedCluster cluster) {
      this.cluster = cluster;
      random = cluster.random;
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
      return machines.subList(0, count);
    }

    SimulatedMachine one() {
      return some(1).getFirst();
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
}
