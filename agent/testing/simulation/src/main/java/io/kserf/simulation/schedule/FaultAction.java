package io.kserf.simulation.schedule;

import io.kserf.simulation.NetworkConditions;
import io.kserf.simulation.VirtualHost;
import io.kserf.simulation.cluster.SerfProcess;
import io.kserf.simulation.cluster.VirtualCluster;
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
  PARTITION(1),
  /** {@code heal}: ends all partitions, losses and delays. */
  HEAL(0),
  /** {@code loss SHARE}: drops this share of all packets. */
  LOSS(1),
  /** {@code sever HOST HOST}: the first no longer reaches the second. */
  SEVER(2),
  /** {@code deaf HOSTS}: they receive nothing. */
  DEAF(1),
  /** {@code mute HOSTS}: nothing that they send arrives. */
  MUTE(1),
  /** {@code delay HOSTS MILLIS}: their links delay packets and connections, in each direction. */
  DELAY(2),
  /** {@code outage HOSTS MILLIS}: takes their links down for this time. */
  OUTAGE(2),
  /** {@code lag HOSTS MILLIS}: they handle packets with this delay. */
  LAG(2),
  /** {@code freeze HOSTS MILLIS}: pauses their processes. */
  FREEZE(2),
  /** {@code crash HOSTS}: kills their processes. */
  CRASH(1),
  /** {@code wipe HOSTS}: empties their disks. */
  WIPE(1),
  /** {@code start HOSTS}: starts new processes, with the first three hosts as seeds. */
  START(1),
  /** {@code jump HOSTS MILLIS}: sets their clocks forward, or back. */
  JUMP(2),
  /** {@code event HOST NAME}: it sends a user event. */
  EVENT(2),
  /** {@code attack HOSTS MILLIS}: an attacker sends them forged messages for this time. */
  ATTACK(2),
  /** {@code invent HOSTS HUNDREDS}: announces HUNDREDS × 100 nonexistent members to them. */
  INVENT(2),
  /** {@code key HOST install|use|remove NUMBER}: it changes the cluster's keys. */
  KEY(3);

  private final int argumentCount;

  FaultAction(int argumentCount) {
    this.argumentCount = argumentCount;
  }

  void apply(VirtualCluster cluster, List<String> arguments) {
    var network = cluster.network();
    List<VirtualHost<SerfProcess>> hosts =
        this == HEAL || this == LOSS ? List.of() : hosts(cluster, arguments.getFirst());
    var running = hosts.stream().filter(VirtualHost::isRunning).toList();
    switch (this) {
      case PARTITION -> network.partition(hosts);
      case HEAL -> {
        network.heal();
        network.setConditions(NetworkConditions.lan());
      }
      case LOSS -> {
        double share = Double.parseDouble(arguments.getFirst());
        network.setConditions(NetworkConditions.lan().withLoss(share).withDelayed(share / 4));
      }
      case SEVER -> network.sever(hosts.getFirst(), hosts(cluster, arguments.get(1)).getFirst());
      case DEAF -> hosts.forEach(host -> network.setDeaf(host, true));
      case MUTE -> hosts.forEach(host -> network.setMute(host, true));
      case DELAY -> hosts.forEach(host -> network.setDelay(host, millis(arguments)));
      case OUTAGE -> hosts.forEach(host -> network.interrupt(host, millis(arguments)));
      case LAG -> hosts.forEach(host -> host.setLag(millis(arguments)));
      case FREEZE -> running.forEach(host -> host.pause(millis(arguments)));
      case CRASH -> running.forEach(VirtualHost::crash);
      case WIPE -> hosts.forEach(host -> cluster.wipe(cluster.views().numberOf(host.name())));
      case START -> hosts.forEach(host -> ScheduleRunner.startIfStopped(cluster, host));
      case JUMP -> running.forEach(host -> host.jumpClock(millis(arguments)));
      case EVENT ->
          running.forEach(
              host -> host.process().serf().userEvent(arguments.get(1), new byte[16], false));
      case ATTACK -> Attacker.attack(cluster, hosts, millis(arguments));
      case INVENT -> Attacker.invent(cluster, running, Integer.parseInt(arguments.get(1)));
      case KEY ->
          running.forEach(
              host -> ScheduleKeys.change(cluster, host, arguments.get(1), arguments.get(2)));
    }
  }

  /** The number of arguments after the action. */
  int argumentCount() {
    return argumentCount;
  }

  String text() {
    return name().toLowerCase(Locale.ROOT);
  }

  private static Duration millis(List<String> arguments) {
    return Duration.ofMillis(Long.parseLong(arguments.get(1)));
  }

  private static List<VirtualHost<SerfProcess>> hosts(VirtualCluster cluster, String range) {
    String[] bounds = range.split("-", 2);
    int first = Integer.parseInt(bounds[0]);
    int last = Integer.parseInt(bounds[bounds.length - 1]);
    return cluster.hosts().subList(first, last + 1);
  }
}
