package io.kserf.healing.simulation;

import io.kserf.simulation.VirtualHost;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** What has really happened to one machine, as the {@link HealingOracle} samples it. */
final class MachineHistory {
  private static final Duration LATE_RENEWAL = Duration.ofSeconds(13);

  final SimulatedMachine machine;
  final List<Absence> absences = new ArrayList<>();

  /** The deadlines that have been checked during the current absence or presence. */
  final Set<String> judged = new HashSet<>();

  /**
   * Whether the machine is off, paused or hung, or cut off from the API servers and most others.
   */
  boolean isAway;

  /** Whether the machine works in part, or still reaches others. Its diagnosis may be ambiguous. */
  boolean isDegraded;

  /** Whether the machine was healthy for long enough to be probed, and then fell silent at once. */
  boolean isSudden;

  /** Whether the agent had been working when the machine last went away. */
  boolean leftWithAgent;

  /** Whether the machine has had power at any time during its current absence. */
  boolean wasOnWhileAway;

  /** When {@link #isAway} last changed. */
  Instant since;

  /** When the kernel last fell silent during an absence, as when a hung machine dies. */
  Instant lastRelapse = Instant.EPOCH;

  Absence lastGrayFailure = new Absence(Instant.EPOCH, Instant.EPOCH, false);
  Instant lastFault = Instant.EPOCH;
  Instant lastWithoutAgent;

  /** When the agent last started or stopped, or a machine without an agent missed a renewal. */
  Instant lastUnsteady = Instant.EPOCH;

  private final SimulatedCluster cluster;
  private boolean hadAgent = true;
  private boolean hadKernel = true;
  private Instant lastDegraded = Instant.EPOCH;

  record Absence(Instant start, Instant end, boolean isSudden) {
    boolean lasted(Duration duration) {
      return !start.plus(duration).isAfter(end);
    }
  }

  MachineHistory(SimulatedCluster cluster, SimulatedMachine machine) {
    this.cluster = cluster;
    this.machine = machine;
    since = cluster.now();
    lastWithoutAgent = machine.hasAgent() ? Instant.EPOCH : since;
  }

  void sample() {
    var now = cluster.now();
    var agent = machine.hosts.agent();
    boolean wasAway = isAway;
    isAway =
        !machine.isOn()
            || machine.isFrozen()
            || (!isLinkedToApiServers(machine.hosts.kubelet())
                && machinesReachedBy(machine.hosts.kubelet()) * 2 <= cluster.machines.size());
    var kernel = machine.hosts.kernel();
    boolean hasKernel = kernel.isAtWork() && isLinkedToApiServers(kernel);
    lastRelapse = wasAway && hadKernel && !hasKernel ? now : lastRelapse;
    hadKernel = hasKernel;
    if (isAway != wasAway) {
      if (wasAway) {
        absences.add(new Absence(since, now, isSudden));
      }
      if (isAway) {
        leftWithAgent =
            isOlder(lastWithoutAgent, Duration.ofSeconds(5))
                && isOlder(lastDegraded, Duration.ofSeconds(5));
      }
      isSudden =
          isOlder(lastWithoutAgent, Duration.ofSeconds(5))
              && isOlder(since, HealingOracle.GRACE)
              && !machine.hasLeft
              && !(machine.isOn() && isLinkedToApiServers(machine.hosts.kernel()));
      since = now;
      judged.clear();
    }
    wasOnWhileAway = isAway && (wasOnWhileAway || machine.isOn());
    isDegraded =
        machine.slowness().isPositive()
            || machine.degradedSince.isPresent()
            || (isAway
                ? machine.isOn() && !machine.isFrozen() && machinesReachedBy(agent) > 1
                : (machine.hasAgent() && !agent.isAtWork()) || !isLinkedToApiServers(agent));
    if (machine.degradedSince.isPresent()) {
      lastGrayFailure = new Absence(machine.degradedSince.get(), now, false);
    }
    lastDegraded = isDegraded ? now : lastDegraded;
    lastFault = isAway || isDegraded ? now : lastFault;
    boolean hasAgent = machine.hasAgent() && !machine.hasLeft;
    lastWithoutAgent = hasAgent ? lastWithoutAgent : now;
    boolean isUnheard = !hasAgent && isOlder(machine.lastRenewal, LATE_RENEWAL);
    lastUnsteady = hasAgent != hadAgent || isUnheard ? now : lastUnsteady;
    hadAgent = hasAgent;
  }

  /** A machine that reaches only the API server looks dead until its Lease is renewed again. */
  boolean isJustIsolated() {
    return machine.degradedSince.filter(it -> !isOlder(it, LATE_RENEWAL.plusSeconds(5))).isPresent()
        && machinesReachedBy(machine.hosts.kernel()) <= 1;
  }

  private boolean isLinkedToApiServers(VirtualHost<?> host) {
    int linked = 0;
    for (var server : cluster.apiServers) {
      linked += cluster.areConnected(host, server) ? 1 : 0;
    }
    return linked * 2 > cluster.apiServers.size();
  }

  private long machinesReachedBy(VirtualHost<?> host) {
    return cluster.machines.values().stream()
        .filter(other -> cluster.areConnected(host, other.hosts.kubelet()))
        .count();
  }

  boolean isOlder(Instant instant, Duration age) {
    return !instant.plus(age).isAfter(cluster.now());
  }

  /** Whether the current absence, or one that has just ended, has lasted this long. */
  boolean wasAwayFor(Duration duration, Duration endedWithin) {
    return (isAway && isOlder(since, duration)) || absencesOf(duration, endedWithin) > 0;
  }

  /** Counts the past absences of at least this duration. */
  long absencesOf(Duration duration, Duration endedWithin) {
    return absences.stream()
        .filter(it -> it.lasted(duration) && !isOlder(it.end(), endedWithin))
        .count();
  }
}
