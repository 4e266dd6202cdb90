package io.kserf.healing.simulation;

import io.kserf.api.v1alpha1.healing.Fence;
import io.kserf.api.v1alpha1.healing.SerfFence;
import io.kserf.api.v1alpha1.healing.SerfFenceStatus.PowerAction;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicySpec;
import io.kserf.healing.actions.fence.Fences;
import io.kserf.healing.actions.fence.PowerResult;
import io.kserf.healing.simulation.HealingOracle.Rule;
import io.kserf.operator.common.util.Durations;
import io.kserf.simulation.VirtualHost;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Judges each request to a BMC and each release, and checks that no machine is forgotten while off.
 */
final class PowerOracle {
  /** A calm cluster with a working BMC needs no longer than this from off to on. */
  private static final Duration ON_WITHIN = Duration.ofSeconds(60);

  private final SimulatedCluster cluster;
  private final HealingOracle oracle;
  final Optional<Fence> settings;
  private final Map<SimulatedMachine, Request> lastOff = new HashMap<>();
  private final Map<SimulatedMachine, Set<String>> fencesByMachine = new HashMap<>();
  private final Map<String, Instant> lastSilenceByFence = new HashMap<>();
  private final Map<SimulatedMachine, Instant> lastDispensable = new HashMap<>();
  private final Map<SimulatedMachine, Instant> lastUncordoned = new HashMap<>();

  private final Set<String> takenOver = new HashSet<>();

  private record Request(String fence, Instant at) {}

  PowerOracle(SimulatedCluster cluster, HealingOracle oracle, SerfHealingPolicySpec policy) {
    this.cluster = cluster;
    this.oracle = oracle;
    settings = policy.steps().stream().flatMap(step -> Stream.ofNullable(step.fence())).findFirst();
    cluster.controlPlane.onRelease = machine -> onRelease(machine, "its volumes");
  }

  void sample() {
    if (settings.isEmpty()) {
      return;
    }
    var now = cluster.now();
    for (var machine : cluster.machines.values()) {
      if (!isNeededForQuorum(machine)) {
        lastDispensable.put(machine, now);
      }
      if (!cluster.controlPlane.isCordonedByUser(machine)) {
        lastUncordoned.put(machine, now);
      }
    }
    cluster.controlPlane.fences.values().stream()
        .filter(SerfFence::isTakenOver)
        .forEach(it -> takenOver.add(it.getMetadata().getUid()));
    lastOff.forEach(this::requirePower);
  }

  private boolean isNeededForQuorum(SimulatedMachine machine) {
    return machine.apiServer.filter(cluster::hasQuorum).isPresent()
        && cluster.apiServers.stream().filter(cluster::hasQuorum).count() <= 2;
  }

  private void requirePower(SimulatedMachine machine, Request request) {
    var since = machine.fencedAt.filter(at -> !at.isBefore(request.at()));
    if (since.filter(at -> isOlder(at, ON_WITHIN)).isEmpty()
        || !oracle.isCalmFor(ON_WITHIN)
        || cluster.hasRestoredEtcd) {
      return;
    }
    var fences =
        cluster.controlPlane.fences.values().stream()
            .filter(it -> it.getSpec().node().uid().equals(machine.uid))
            .toList();
    if (takenOver.contains(request.fence())) {
      return;
    }
    if (fences.stream().allMatch(it -> Fences.problemOf(it).isEmpty())) {
      oracle.reportOnce(Rule.POWER, oracle.historyOf(machine), "stays off, and no alert names it");
    } else if (!cluster.hasLostFences
        && !machine.bmc.wasFaulty()
        && cluster.machines.containsValue(machine)) {
      oracle.reportOnce(Rule.POWER, oracle.historyOf(machine), "stays off, although its BMC works");
    }
  }

  void onAnswer(SerfFence fence, PowerResult result) {
    if (result.kind() == PowerResult.Kind.SILENT) {
      lastSilenceByFence.put(fence.getMetadata().getUid(), cluster.now());
    }
  }

  void onRequest(
      SimulatedOperator operator, SimulatedMachine machine, SerfFence fence, PowerAction action) {
    var uid = fence.getMetadata().getUid();
    if (action == PowerAction.TURN_ON) {
      if (!fencesByMachine.getOrDefault(machine, Set.of()).contains(uid)) {
        oracle.report(
            Rule.POWER, machine, "is turned on, although this fence has not turned it off");
      }
      return;
    }
    oracle.actions.onTurnOff(operator, machine, fence);
    fencesByMachine.computeIfAbsent(machine, _ -> new HashSet<>()).add(uid);
    brokenRule(operator, machine, fence)
        .ifPresent(why -> oracle.report(Rule.POWER, machine, "is turned off " + why));
    lastOff.put(machine, new Request(uid, cluster.now()));
  }

  private Optional<String> brokenRule(
      SimulatedOperator operator, SimulatedMachine machine, SerfFence fence) {
    var uid = fence.getMetadata().getUid();
    // A write that hangs lies between the operator's last look at the cluster and its request.
    var grace =
        oracle
            .actions
            .grace()
            .plus(machine.bmc.latency.multipliedBy(2))
            .plus(oracle.isCalmFor(HealingOracle.GRACE) ? Duration.ZERO : Duration.ofSeconds(30));
    if (machine.isControlPlane && !fence.getSpec().fence().allowControlPlane()) {
      return Optional.of("although it is a control plane node");
    }
    if (isOlder(lastDispensable.get(machine), grace)) {
      return Optional.of("although etcd needs it");
    }
    if (isOlder(lastUncordoned.get(machine), grace)) {
      return Optional.of("although a user has cordoned it");
    }
    if (operator.machine == machine) {
      return Optional.of("by its own operator");
    }
    var after = Durations.parse(fence.getSpec().after());
    if (lastSilenceByFence.get(uid) instanceof Instant silence
        && !isOlder(silence, after)
        && oracle.isCalmFor(after.plus(HealingOracle.GRACE))) {
      return Optional.of("just after its BMC was silent");
    }
    if (cluster.hasLostFences) {
      return Optional.empty();
    }
    if (fencesByMachine.get(machine).size() > 2) {
      return Optional.of("for the third time");
    }
    boolean isFirstRequest =
        !lastOff.containsKey(machine) || !lastOff.get(machine).fence().equals(uid);
    return lastOff.keySet().stream()
        .filter(
            other -> isFirstRequest && other != machine && cluster.machines.containsValue(other))
        .filter(
            other ->
                other.fencedAt.isPresent()
                    || !isOlder(lastOff.get(other).at(), other.bmc.executionTime)
                    || isAwaitedAfterRelease(other))
        .filter(other -> other.lastRenewal.isBefore(lastOff.get(other).at()))
        .findAny()
        .map(other -> "while %s is fenced".formatted(other.name));
  }

  /** An operator whose clock is wrong cannot tell how long ago a machine was turned on. */
  private boolean isAwaitedAfterRelease(SimulatedMachine machine) {
    return ControlPlane.isOutOfService(cluster.controlPlane.marksOf(machine))
        && !isOlder(lastOff.get(machine).at(), Duration.ofMinutes(10))
        && cluster.machines.values().stream().allMatch(it -> it.clockError.isZero());
  }

  void onRelease(SimulatedMachine machine, String what) {
    if (machine.runsPods) {
      oracle.report(Rule.VOLUMES, machine, "runs its pods, and gets %s released".formatted(what));
    }
  }

  /** Whether a rule about power, or a fault of the BMC, may keep this machine from being fenced. */
  boolean mayBeHeld(SimulatedMachine machine) {
    if (settings.isEmpty()) {
      return false;
    }
    boolean needsRequest =
        machine.isOn()
            || settings.get().methods().isEmpty()
            || oracle.historyOf(machine).wasOnWhileAway;
    boolean isProtected =
        machine.isControlPlane
            || machine.operatorHost.filter(VirtualHost::isRunning).isPresent()
            || lastOff.keySet().stream().anyMatch(other -> other != machine)
            || fencesByMachine.getOrDefault(machine, Set.of()).size() >= 2;
    return machine.bmc.wasFaulty()
        || cluster.hasLostFences
        || machine.wasMaintained
        || (needsRequest && isProtected && !isPlainlyAllowed(machine));
  }

  /** A control plane node must be fenced if the policy allows it, and nothing else is wrong. */
  private boolean isPlainlyAllowed(SimulatedMachine machine) {
    return machine.isControlPlane
        && settings.orElseThrow().allowControlPlane()
        && cluster.shape.isStacked()
        && machine.operatorHost.isEmpty()
        && lastOff.isEmpty()
        && cluster.machines.values().stream()
                .filter(it -> it.isControlPlane && it != machine)
                .filter(
                    it ->
                        oracle.historyOf(it).lastFault.equals(Instant.EPOCH)
                            && it.apiServer.filter(cluster::hasQuorum).isPresent())
                .count()
            == 2;
  }

  private boolean isOlder(@Nullable Instant instant, Duration age) {
    return instant != null && cluster.since(instant).compareTo(age) >= 0;
  }
}
