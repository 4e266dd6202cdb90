package io.kserf.healing.simulation;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeAddress;
import io.fabric8.kubernetes.api.model.NodeCondition;
import io.fabric8.kubernetes.api.model.NodeSpec;
import io.fabric8.kubernetes.api.model.NodeStatus;
import io.fabric8.kubernetes.api.model.NodeSystemInfo;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseSpec;
import io.fabric8.kubernetes.client.CustomResource;
import io.kserf.api.v1alpha1.healing.HealingStep;
import io.kserf.api.v1alpha1.healing.SerfFence;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.healing.actions.steps.NodeMarks;
import io.kserf.healing.evidence.ReportedCondition;
import io.kserf.operator.common.resources.ClusterNode;
import io.kserf.operator.common.resources.ResourceNames;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The objects in etcd with their watches, and Kubernetes' node lifecycle controller. A stored
 * object is never changed, so a watch that is late keeps the old one.
 */
final class ControlPlane {
  private static final Duration NODE_MONITOR_PERIOD = Duration.ofSeconds(5);
  private static final Duration NODE_MONITOR_GRACE_PERIOD = Duration.ofSeconds(50);
  private static final Duration WATCH_RETRY = Duration.ofSeconds(2);

  /** How late the watch of each kind is. */
  final Map<Kind, Duration> watchDelays = new EnumMap<>(Kind.class);

  /** How long an admission webhook holds each write of a kind. */
  final Map<Kind, Duration> writeDelays = new EnumMap<>(Kind.class);

  /** The kinds whose writes an admission webhook refuses. */
  final Set<Kind> refused = EnumSet.noneOf(Kind.class);

  final SequencedMap<String, SerfHealingPolicy> policies = new TreeMap<>();
  final SequencedMap<String, SerfHealing> healings = new TreeMap<>();

  final SequencedMap<String, SerfFence> fences = new TreeMap<>();

  /** Is called when a Node gets the taint with which Kubernetes releases its volumes. */
  Consumer<SimulatedMachine> onRelease = _ -> {};

  /** The Lease of the operators' election. */
  Optional<Lease> electionLease = Optional.empty();

  private final SimulatedCluster cluster;
  private final Map<SimulatedMachine, StoredNode> nodes = new HashMap<>();
  private final Map<SimulatedMachine, ReportedCondition> degradations = new HashMap<>();
  private final Map<SimulatedMachine, Lease> leases = new HashMap<>();
  private final Map<SimulatedMachine, Instant> heartbeats = new HashMap<>();
  private final Map<SimulatedMachine, List<SimulatedPod>> pods = new HashMap<>();
  private final Map<Kind, Long> versions = new EnumMap<>(Kind.class);
  private long revision;
  private int uids;

  /** The kinds of objects that faults can single out. */
  enum Kind {
    NODE,
    POLICY,
    /** Healings and fences. */
    HEALING,
    LEASE,
    POD
  }

  /** The objects of one kind, as a watch has them after the event with this version. */
  record Snapshot(Kind kind, long version, List<? extends HasMetadata> objects) {}

  /**
   * @param condition the value of the condition that Kserf writes
   */
  private record StoredNode(
      Node node, boolean isReady, NodeMarks marks, ReportedCondition condition) {}

  ControlPlane(SimulatedCluster cluster) {
    this.cluster = cluster;
    cluster.every(NODE_MONITOR_PERIOD, this::monitorNodes);
    cluster.every(
        WATCH_RETRY, () -> Stream.of(Kind.NODE, Kind.POLICY, Kind.HEALING).forEach(this::publish));
  }

  /** Each node has a replica of one Deployment, and one of a database. */
  void register(SimulatedMachine machine) {
    pods.put(
        machine,
        new ArrayList<>(
            List.of(
                new SimulatedPod("web", machine, true),
                new SimulatedPod("database", machine, false))));
    heartbeats.put(machine, cluster.now());
    store(
        machine,
        true,
        new NodeMarks(Map.of(), List.of(), false),
        ReportedCondition.absent(ReportedCondition.REACHABLE));
  }

  /** Adds a Deployment with two replicas and one with a single replica, on three machines. */
  void addServices(List<SimulatedMachine> machines) {
    for (int i = 0; i < machines.size(); i++) {
      podsOn(machines.get(i))
          .add(new SimulatedPod(i < 2 ? "pair" : "single", machines.get(i), true));
    }
  }

  List<SimulatedPod> podsOn(SimulatedMachine machine) {
    return Objects.requireNonNull(pods.get(machine));
  }

  SimulatedPod replicaOn(SimulatedMachine machine) {
    return podsOn(machine).getFirst();
  }

  Collection<List<SimulatedPod>> podsByService() {
    return cluster.machines.values().stream()
        .flatMap(machine -> podsOn(machine).stream())
        .collect(Collectors.groupingBy(pod -> pod.service))
        .values();
  }

  private StoredNode stored(SimulatedMachine machine) {
    return Objects.requireNonNull(nodes.get(machine));
  }

  Optional<Node> node(String name) {
    return Optional.ofNullable(cluster.machines.get(name)).map(machine -> stored(machine).node());
  }

  NodeMarks marksOf(SimulatedMachine machine) {
    return stored(machine).marks();
  }

  ReportedCondition conditionOf(SimulatedMachine machine) {
    return stored(machine).condition();
  }

  /** Returns false for a conflict, if the Node has changed since it was read. */
  boolean writeMarks(Node read, NodeMarks marks) {
    var name = ResourceNames.nameOf(read);
    if (node(name)
        .filter(it -> ResourceNames.versionOf(it) == ResourceNames.versionOf(read))
        .isEmpty()) {
      return false;
    }
    var machine = cluster.machine(name);
    if (isOutOfService(marks) && !isOutOfService(marksOf(machine))) {
      onRelease.accept(machine);
    }
    store(machine, stored(machine).isReady(), marks, conditionOf(machine));
    return true;
  }

  static boolean isOutOfService(NodeMarks marks) {
    return marks.isIntact(HealingStep.of(NodeMarks.OUT_OF_SERVICE));
  }

  boolean isCordonedByUser(SimulatedMachine machine) {
    return machine.wasMaintained && marksOf(machine).isCordoned();
  }

  /** As {@code kubectl cordon} and {@code uncordon} do. */
  void setCordoned(SimulatedMachine machine, boolean isCordoned) {
    var marks = marksOf(machine);
    store(
        machine,
        stored(machine).isReady(),
        new NodeMarks(marks.annotations(), marks.taints(), isCordoned),
        conditionOf(machine));
  }

  void writeCondition(SimulatedMachine machine, ReportedCondition condition) {
    boolean isDegradation = condition.type().equals(ReportedCondition.DEGRADED);
    if (isDegradation) {
      degradations.compute(machine, (_, _) -> condition.isAbsent() ? null : condition);
    }
    store(
        machine,
        stored(machine).isReady(),
        marksOf(machine),
        isDegradation ? conditionOf(machine) : condition);
  }

  boolean isReportedDegraded(SimulatedMachine machine) {
    return degradations.containsKey(machine);
  }

  private void store(
      SimulatedMachine machine, boolean isReady, NodeMarks marks, ReportedCondition condition) {
    var node = new Node();
    node.setMetadata(metadata(machine.name, machine.uid));
    node.getMetadata()
        .setCreationTimestamp(machine.createdAt.truncatedTo(ChronoUnit.SECONDS).toString());
    node.getMetadata().setAnnotations(marks.annotations());
    node.getMetadata().getLabels().put(ClusterNode.ZONE_LABEL, machine.zone);
    if (machine.isControlPlane) {
      node.getMetadata().getLabels().put("node-role.kubernetes.io/control-plane", "");
    }
    node.setSpec(new NodeSpec());
    node.getSpec().setTaints(marks.taints());
    node.getSpec().setUnschedulable(marks.isCordoned());
    node.setStatus(new NodeStatus());
    node.getStatus().setAddresses(List.of(new NodeAddress(machine.ip(), "InternalIP")));
    node.getStatus().setNodeInfo(new NodeSystemInfo());
    node.getStatus().getNodeInfo().setBootID("boot-" + machine.reportedBoots);
    var conditions = node.getStatus().getConditions();
    conditions.add(
        new NodeCondition(null, null, null, null, isReady ? "True" : "Unknown", "Ready"));
    for (var value : Arrays.asList(condition, degradations.get(machine))) {
      if (value != null && !value.isAbsent()) {
        conditions.add(
            new NodeCondition(
                null, null, value.message(), value.reason(), value.status(), value.type()));
      }
    }
    nodes.put(machine, new StoredNode(node, isReady, marks, condition));
    changed(Kind.NODE);
  }

  /** Returns the metadata for a write, with a new resource version. */
  ObjectMeta metadata(String name, String uid) {
    var metadata = new ObjectMeta();
    metadata.setName(name);
    metadata.setUid(uid);
    metadata.setResourceVersion(Long.toString(++revision));
    metadata.setGeneration(1L);
    return metadata;
  }

  String newUid() {
    return "object-" + uids++;
  }

  /** Stores a copy of a policy, after the edit has changed the copy. */
  void write(SerfHealingPolicy original, Consumer<SerfHealingPolicy> edit) {
    var policy = copy(original, new SerfHealingPolicy());
    edit.accept(policy);
    policies.put(ResourceNames.nameOf(policy), policy);
    changed(Kind.POLICY);
  }

  /** Stores and returns a copy of a healing, after the edit has changed the copy. */
  SerfHealing write(SerfHealing original, Consumer<SerfHealing> edit) {
    var healing = copy(original, new SerfHealing());
    edit.accept(healing);
    healings.put(ResourceNames.nameOf(healing), healing);
    if (healing.isMarkedForDeletion() && healing.getFinalizers().isEmpty()) {
      healings.remove(ResourceNames.nameOf(healing));
    }
    changed(Kind.HEALING);
    return healing;
  }

  /** Stores and returns a copy of a fence, after the edit has changed the copy. */
  SerfFence write(SerfFence original, Consumer<SerfFence> edit) {
    var fence = copy(original, new SerfFence());
    edit.accept(fence);
    boolean isGone = fence.isMarkedForDeletion() && fence.getFinalizers().isEmpty();
    fences.compute(ResourceNames.nameOf(fence), (_, _) -> isGone ? null : fence);
    changed(Kind.HEALING);
    return fence;
  }

  /** The healing stays until its finalizer is removed. */
  void delete(SerfHealing healing) {
    write(healing, it -> it.getMetadata().setDeletionTimestamp(cluster.now().toString()));
  }

  private <P, S, T extends CustomResource<P, S>> T copy(T original, T copy) {
    var from = original.getMetadata();
    var to = metadata(from.getName(), Objects.requireNonNullElseGet(from.getUid(), this::newUid));
    to.getLabels().putAll(from.getLabels());
    to.getAnnotations().putAll(from.getAnnotations());
    to.getFinalizers().addAll(from.getFinalizers());
    to.getOwnerReferences().addAll(from.getOwnerReferences());
    to.setDeletionTimestamp(from.getDeletionTimestamp());
    copy.setMetadata(to);
    copy.setSpec(original.getSpec());
    copy.setStatus(original.getStatus());
    return copy;
  }

  /** Returns an action that restores etcd to its present state, apart from the pods. */
  Runnable backUpEtcd() {
    var restores =
        List.of(
            backUp(nodes),
            backUp(leases),
            backUp(policies),
            backUp(healings),
            backUp(fences),
            backUp(versions));
    var election = electionLease;
    long savedRevision = revision;
    revision += 1_000; // Many other objects change until the restore.
    return () -> {
      var newer = new HashMap<>(nodes);
      restores.forEach(Runnable::run);
      newer.forEach(nodes::putIfAbsent); // Kubelets register their Nodes again.
      electionLease = election;
      revision = savedRevision;
    };
  }

  private static <K, V> Runnable backUp(Map<K, V> map) {
    var copy = new HashMap<>(map);
    return () -> {
      map.clear();
      map.putAll(copy);
    };
  }

  List<Lease> leases(Predicate<String> names) {
    return cluster.machines.values().stream()
        .filter(machine -> names.test(machine.name))
        .flatMap(machine -> Stream.ofNullable(leases.get(machine)))
        .toList();
  }

  Snapshot list(Kind kind) {
    var objects =
        switch (kind) {
          case NODE -> cluster.machines.values().stream().map(it -> stored(it).node()).toList();
          case POLICY -> List.copyOf(policies.values());
          case HEALING ->
              Stream.<HasMetadata>concat(healings.values().stream(), fences.values().stream())
                  .toList();
          case LEASE, POD -> throw new IllegalArgumentException(kind + " has no snapshots");
        };
    return new Snapshot(kind, versions.getOrDefault(kind, 0L), objects);
  }

  void changed(Kind kind) {
    versions.put(kind, ++revision);
    publish(kind);
  }

  private void publish(Kind kind) {
    for (var operator : cluster.operators) {
      if (operator.versionOf(kind) < versions.getOrDefault(kind, 0L)) {
        var snapshot = list(kind);
        send(kind, operator, () -> operator.onWatch(snapshot));
      }
    }
  }

  private void send(Kind kind, SimulatedOperator operator, Runnable event) {
    cluster.after(
        watchDelays.getOrDefault(kind, Duration.ZERO),
        () ->
            cluster
                .apiServerFor(operator.host)
                .ifPresent(
                    it ->
                        it.process()
                            .push(operator.host.address(), WATCH_RETRY.multipliedBy(5), event)));
  }

  /** A kubelet renews its Lease, and corrects the status of its Node and pods. */
  Lease renew(SimulatedMachine machine) {
    var lease = new Lease();
    lease.setMetadata(metadata(machine.name, machine.uid));
    lease.setSpec(new LeaseSpec());
    lease.getSpec().setLeaseDurationSeconds((int) cluster.shape.leaseDuration().toSeconds());
    lease.getSpec().setRenewTime(cluster.now().plus(machine.clockError).atZone(ZoneOffset.UTC));
    leases.put(machine, lease);
    machine.lastRenewal = cluster.now();
    heartbeats.put(machine, cluster.now());
    podsOn(machine).forEach(pod -> pod.setByKubernetes(true));
    machine.reportedBoots = machine.boots;
    boolean hasBooted = !ClusterNode.bootId(stored(machine).node()).equals("boot-" + machine.boots);
    if (hasBooted) {
      podsOn(machine).forEach(SimulatedPod::reportRestart);
    }
    if (!stored(machine).isReady() || hasBooted) {
      store(machine, true, marksOf(machine), conditionOf(machine));
    }
    machine.runsPods |= machine.isOn() && !isOutOfService(marksOf(machine));
    cluster.operators.forEach(it -> send(Kind.LEASE, it, () -> it.onLease(lease)));
    return lease;
  }

  /** The controller starts again with the API server, and then grants a new grace period. */
  private void monitorNodes() {
    boolean isRunning = cluster.apiServers.stream().anyMatch(cluster::hasQuorum);
    for (var machine : cluster.machines.values()) {
      var heartbeat = heartbeats.compute(machine, (_, last) -> isRunning ? last : cluster.now());
      if (cluster.since(heartbeat).compareTo(NODE_MONITOR_GRACE_PERIOD) > 0
          && stored(machine).isReady()) {
        store(machine, false, marksOf(machine), conditionOf(machine));
        podsOn(machine).forEach(pod -> pod.setByKubernetes(false));
      }
    }
  }
}
