package io.kserf.simulation.schedule;

import io.kserf.simulation.NetworkConditions;
import io.kserf.simulation.SerfProcess;
import io.kserf.simulation.VirtualCluster;
import io.kserf.simulation.VirtualHost;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/**
 * The actions of a schedule. Hosts are a number or a range such as {@code 0-4}. Actions that are
 * impossible at that moment, such as the crash of a stopped process, are skipped, so that a
 * schedule can be shortened.
 */
enum FaultAction {
  /** {@code partition HOSTS}: cuts them off from all others. */
  PARTITION(1) {
    @Override
    void apply(VirtualCluster cluster, List<String> arguments) {
      cluster.network().partition(hosts(cluster, arguments.getFirst()));
    }
  },
  /** {@code heal}: ends all partitions, losses and delays. */
  HEAL(0) {
    @Override
    void apply(VirtualCluster cluster, List<String> arguments) {
      cluster.network().heal();
      cluster.network().setConditions(NetworkConditions.lan());
    }
  },
  /** {@code loss SHARE}: of all datagrams. */
  LOSS(1) {
    @Override
    void apply(VirtualCluster cluster, List<String> arguments) {
      double share = Double.parseDouble(arguments.getFirst());
      cluster
          .network()
          .setConditions(NetworkConditions.lan().withLoss(share).withDelayed(share / 4));
    }
  },
  /** {@code sever HOST HOST}: the first no longer reaches the second. */
  SEVER(2) {
    @Override
    void apply(VirtualCluster cluster, List<String> arguments) {
      cluster
          .network()
          .sever(
              hosts(cluster, arguments.get(0)).getFirst(),
              hosts(cluster, arguments.get(1)).getFirst());
    }
  },
  /** {@code deaf HOSTS}: they receive nothing. */
  DEAF(1) {
    @Override
    void apply(VirtualCluster cluster, List<String> arguments) {
      hosts(cluster, arguments.getFirst()).forEach(host -> cluster.network().setDeaf(host, true));
    }
  },
  /** {@code mute HOSTS}: nothing that they send arrives. */
  MUTE(1) {
    @Override
    void apply(VirtualCluster cluster, List<String> arguments) {
      hosts(cluster, arguments.getFirst()).forEach(host -> cluster.network().setMute(host, true));
    }
  },
  /** {@code delay HOSTS MILLIS}: their links delay packets and connections, in each direction. */
  DELAY(2) {
    @Override
    void apply(VirtualCluster cluster, List<String> arguments) {
      var delay = millis(arguments.get(1));
      hosts(cluster, arguments.getFirst()).forEach(host -> cluster.network().setDelay(host, delay));
    }
  },
  /** {@code outage HOSTS MILLIS}: their links are down for so long. */
  OUTAGE(2) {
    @Override
    void apply(VirtualCluster cluster, List<String> arguments) {
      var outage = millis(arguments.get(1));
      hosts(cluster, arguments.getFirst())
          .forEach(host -> cluster.network().interrupt(host, outage));
    }
  },
  /** {@code lag HOSTS MILLIS}: they handle packets with this delay. */
  LAG(2) {
    @Override
    void apply(VirtualCluster cluster, List<String> arguments) {
      var lag = millis(arguments.get(1));
      hosts(cluster, arguments.getFirst()).forEach(host -> host.setLag(lag));
    }
  },
  /** {@code freeze HOSTS MILLIS}: pauses their processes. */
  FREEZE(2) {
    @Override
    void apply(VirtualCluster cluster, List<String> arguments) {
      running(cluster, arguments.getFirst()).forEach(host -> host.pause(millis(arguments.get(1))));
    }
  },
  /** {@code crash HOSTS}: kills their processes. */
  CRASH(1) {
    @Override
    void apply(VirtualCluster cluster, List<String> arguments) {
      running(cluster, arguments.getFirst()).forEach(VirtualHost::crash);
    }
  },
  /** {@code wipe HOSTS}: empties their disks. */
  WIPE(1) {
    @Override
    void apply(VirtualCluster cluster, List<String> arguments) {
      hosts(cluster, arguments.getFirst())
          .forEach(host -> cluster.wipe(cluster.views().numberOf(host.name())));
    }
  },
  /** {@code start HOSTS}: starts new processes, with the first three hosts as seeds. */
  START(1) {
    @Override
    void apply(VirtualCluster cluster, List<String> arguments) {
      hosts(cluster, arguments.getFirst()).stream()
          .filter(host -> !host.isRunning())
          .forEach(host -> ScheduleRunner.start(cluster, host));
    }
  },
  /** {@code jump HOSTS MILLIS}: sets their clocks forward, or back. */
  JUMP(2) {
    @Override
    void apply(VirtualCluster cluster, List<String> arguments) {
      running(cluster, arguments.getFirst())
          .forEach(host -> host.jumpClock(millis(arguments.get(1))));
    }
  },
  /** {@code event HOST NAME}: it sends a user event. */
  EVENT(2) {
    @Override
    void apply(VirtualCluster cluster, List<String> arguments) {
      running(cluster, arguments.getFirst())
          .forEach(host -> host.process().serf().userEvent(arguments.get(1), new byte[16], false));
    }
  },
  /** {@code attack HOSTS MILLIS}: an attacker sends them forged messages for so long. */
  ATTACK(2) {
    @Override
    void apply(VirtualCluster cluster, List<String> arguments) {
      Attacker.attack(cluster, hosts(cluster, arguments.getFirst()), millis(arguments.get(1)));
    }
  },
  /** {@code invent HOSTS HUNDREDS}: they get so many hundred members that do not exist. */
  INVENT(2) {
    @Override
    void apply(VirtualCluster cluster, List<String> arguments) {
      var victims = running(cluster, arguments.getFirst());
      if (!victims.isEmpty()) {
        Attacker.invent(cluster, victims, Integer.parseInt(arguments.get(1)));
      }
    }
  },
  /** {@code key HOST install|use|remove NUMBER}: it changes the cluster's keys. */
  KEY(3) {
    @Override
    void apply(VirtualCluster cluster, List<String> arguments) {
      running(cluster, arguments.getFirst())
          .forEach(host -> ScheduleKeys.change(cluster, host, arguments.get(1), arguments.get(2)));
    }
  };

  private final int argumentCount;

  FaultAction(int argumentCount) {
    this.argumentCount = argumentCount;
  }

  abstract void apply(VirtualCluster cluster, List<String> arguments);

  /** The number of arguments after the action. */
  int argumentCount() {
    return argumentCount;
  }

  String text() {
    return name().toLowerCase(Locale.ROOT);
  }

  private static Duration millis(String word) {
    return Duration.ofMillis(Long.parseLong(word));
  }

  private static List<VirtualHost<SerfProcess>> running(VirtualCluster cluster, String range) {
    return hosts(cluster, range).stream().filter(VirtualHost::isRunning).toList();
  }

  private static List<VirtualHost<SerfProcess>> hosts(VirtualCluster cluster, String range) {
    String[] bounds = range.split("-", 2);
    int first = Integer.parseInt(bounds[0]);
    int last = Integer.parseInt(bounds[bounds.length - 1]);
    return cluster.hosts().subList(first, last + 1);
  }
}
