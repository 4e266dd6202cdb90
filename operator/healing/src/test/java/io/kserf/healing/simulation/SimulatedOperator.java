package io.kserf.healing.simulation;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kserf.api.v1alpha1.healing.SerfFence;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.healing.actions.policy.PolicyController;
import io.kserf.healing.actions.policy.PolicySet;
import io.kserf.healing.actions.steps.Environment;
import io.kserf.healing.actions.traffic.PodChanges;
import io.kserf.healing.actions.traffic.PodReadiness;
import io.kserf.healing.diagnosis.NodeHealth;
import io.kserf.healing.evidence.Canary;
import io.kserf.healing.evidence.MonotonicClock;
import io.kserf.healing.evidence.ReportedCondition;
import io.kserf.healing.permission.Permissions;
import io.kserf.healing.simulation.ControlPlane.Kind;
import io.kserf.operator.common.agents.AgentReports;
import io.kserf.operator.common.agents.LostMachines;
import io.kserf.operator.common.agents.PortProbeResult;
import io.kserf.operator.common.leadership.LeaderElection;
import io.kserf.operator.common.resources.Problem;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.common.util.DiffableMap;
import io.kserf.rpc.protocol.RpcAddressProbe;
import io.kserf.simulation.VirtualHost;
import io.kserf.swim.runtime.Timers.ScheduledTask;
import java.net.HttpURLConnection;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One operator process. It runs the production {@link PolicySet} and {@link LeaderElection}, and
 * performs their effects over the simulated network, as the operator does with threads.
 */
final class SimulatedOperator implements PolicySet.Effects, LeaderElection.Store {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final LeaderElection.Timing TIMING =
      new LeaderElection.Timing(Duration.ofSeconds(15));
  private static final Duration PASS_TIME = Duration.ofMillis(10);

  final SimulatedCluster cluster;
  final SimulatedMachine machine;
  final VirtualHost<SimulatedProcess> host;
  final SimulatedProcess process;
  final SimulatedAgents agents;
  final HealingOracle oracle;
  final Clock clock;
  final LeaderElection election;
  final Environment environment;
  PolicySet.Pass lastPass = PolicySet.Pass.NONE;
  Instant policiesSeenAt = Instant.EPOCH;

  /** Until when the requests of the election are lost, although all others are answered. */
  Instant electionBlockedUntil = Instant.EPOCH;

  private final ControlPlane controlPlane;
  private final PolicySet policies;
  private final Map<Kind, ControlPlane.Snapshot> watches = new EnumMap<>(Kind.class);
  private final Map<String, SimulatedHealingWorker> workers = new LinkedHashMap<>();
  private final Map<String, SimulatedFenceWorker> fenceWorkers = new LinkedHashMap<>();
  private Optional<ScheduledTask> nextPass = Optional.empty();
  private DiffableMap<Node> nodes = DiffableMap.empty();
  private boolean isPassRequested;
  private boolean isElectionAnswered;

  /** Starts the operators of a cluster, now and whenever their machines boot. */
  static void install(SimulatedCluster cluster, HealingOracle oracle) {
    cluster.startOperator =
        machine -> cluster.operators.add(new SimulatedOperator(cluster, machine, oracle));
    cluster.machines.values().forEach(SimulatedMachine::startOperator);
  }

  private SimulatedOperator(
      SimulatedCluster cluster, SimulatedMachine machine, HealingOracle oracle) {
    this.cluster = cluster;
    this.machine = machine;
    this.oracle = oracle;
    controlPlane = cluster.controlPlane;
    host = machine.operatorHost.orElseThrow();
    process = host.start();
    clock =
        new MonotonicClock(
            () -> cluster.now().plus(machine.clockError), cluster.network.time()::nowNanos);
    agents = new SimulatedAgents(cluster, host, this::requestPass);
    election =
        new LeaderElection(
            new LeaderElection.Candidate(machine.name, machine.name),
            TIMING,
            this,
            node -> LostMachines.isGone(node, agents.reports().views()),
            () -> Instant.EPOCH.plusNanos(cluster.network.time().nowNanos()));
    environment =
        new Environment(
            new Permissions(election, clock), clock, cluster.random, cluster.logs.apply(machine));
    policies = new PolicySet(this, election, clock, environment.log());
    oracle.onOperatorChange();
    listAll();
  }

  private void listAll() {
    request(
        () -> Stream.of(Kind.NODE, Kind.POLICY, Kind.HEALING).map(controlPlane::list).toList(),
        answer -> {
          if (answer.isEmpty()) {
            listAll();
            return;
          }
          answer.get().forEach(snapshot -> watches.put(snapshot.kind(), snapshot));
          controlPlane.leases(_ -> true).forEach(this::onLease);
          requestPass();
          pollElection();
        });
  }

  /** The version that a watch has reached; the maximum until the watch has started. */
  long versionOf(Kind kind) {
    return Optional.ofNullable(watches.get(kind))
        .map(ControlPlane.Snapshot::version)
        .orElse(Long.MAX_VALUE);
  }

  /** After a restore of etcd, a watch waits for versions that lie in the future. */
  void onWatch(ControlPlane.Snapshot snapshot) {
    if (snapshot.version() > versionOf(snapshot.kind()) && cluster.operators.contains(this)) {
      watches.put(snapshot.kind(), snapshot);
      policiesSeenAt = snapshot.kind() == Kind.POLICY ? cluster.now() : policiesSeenAt;
      agents.followNodes();
      requestPass();
    }
  }

  void onLease(Lease lease) {
    policies.leases().observe(lease);
  }

  <T> List<T> watched(Kind kind, Class<T> type) {
    return Objects.requireNonNull(watches.get(kind)).objects().stream()
        .filter(type::isInstance)
        .map(type::cast)
        .toList();
  }

  private void requestPass() {
    if (!isPassRequested && !watches.isEmpty()) {
      isPassRequested = true;
      process.after(PASS_TIME, this::runPass);
    }
  }

  private void runPass() {
    isPassRequested = false;
    var earlier = lastPass.verdicts();
    var healings = watched(Kind.HEALING, SerfHealing.class);
    nodes = nodes.withOnly(watched(Kind.NODE, Node.class), ResourceNames::nameOf);
    lastPass = policies.run(watched(Kind.POLICY, SerfHealingPolicy.class), nodes, healings);
    oracle.onPass(this);
    for (var healing : healings) {
      var worker =
          workers.computeIfAbsent(
              healing.getMetadata().getUid(), _ -> new SimulatedHealingWorker(this, healing));
      if (worker.onWatch(healing) || lastPass.verdicts().differ(earlier, healing)) {
        worker.trigger();
      }
    }
    for (var fence : watched(Kind.HEALING, SerfFence.class)) {
      var worker =
          fenceWorkers.computeIfAbsent(
              fence.getMetadata().getUid(), _ -> new SimulatedFenceWorker(this, fence));
      if (worker.onWatch(fence)
          || healings.stream()
              .anyMatch(
                  it ->
                      ResourceNames.nameOf(it).equals(fence.getSpec().healing().name())
                          && lastPass.verdicts().differ(earlier, it))) {
        worker.trigger();
      }
    }
    nextPass.ifPresent(ScheduledTask::cancel);
    nextPass = Optional.of(process.after(lastPass.nextIn(), this::requestPass));
  }

  /** The election's blocking poll runs as a whole when its first request arrives, or times out. */
  private void pollElection() {
    boolean hadLed = election.leads();
    call(
        TIMING.exclusive(),
        () -> poll(cluster.now().isAfter(electionBlockedUntil)),
        answer -> {
          var role = answer.orElseGet(() -> poll(false));
          if (role == LeaderElection.Role.DEPOSED) {
            machine.killOperatorFor(SimulatedMachine.POD_START);
            return;
          }
          if (role == LeaderElection.Role.LEADER && !hadLed) {
            requestPass();
            workers.values().forEach(SimulatedHealingWorker::trigger);
            fenceWorkers.values().forEach(SimulatedFenceWorker::trigger);
          }
          process.after(election.pollInterval(), this::pollElection);
        });
  }

  private LeaderElection.Role poll(boolean isAnswered) {
    isElectionAnswered = isAnswered;
    return election.poll();
  }

  @Override
  public Optional<Lease> read() {
    if (!isElectionAnswered) {
      throw new KubernetesClientException("no answer");
    }
    return controlPlane.electionLease;
  }

  @Override
  public Lease write(Lease lease) {
    var current = read().map(it -> it.getMetadata().getResourceVersion()).orElse(null);
    if (!Objects.equals(current, lease.getMetadata().getResourceVersion())) {
      throw new KubernetesClientException("conflict", HttpURLConnection.HTTP_CONFLICT, null);
    }
    var metadata = controlPlane.metadata(LeaderElection.LEASE_NAME, "election");
    metadata.setAnnotations(lease.getMetadata().getAnnotations());
    lease.setMetadata(metadata);
    controlPlane.electionLease = Optional.of(lease);
    oracle.leaseHolder = Optional.of(this);
    return lease;
  }

  private <T> void call(Duration timeout, Supplier<T> request, Consumer<Optional<T>> then) {
    var servers =
        cluster.apiServers.stream().map(VirtualHost::address).collect(Collectors.toList());
    // The real client keeps using the server that has answered last.
    cluster
        .apiServerFor(host)
        .ifPresent(it -> Collections.swap(servers, 0, servers.indexOf(it.address())));
    process.callAny(servers, timeout, () -> Optional.of(request.get()), then);
  }

  /**
   * Sends a request that runs at the API server.
   *
   * @param then gets an empty value after a timeout
   */
  <T> void request(Supplier<T> request, Consumer<Optional<T>> then) {
    call(TIMEOUT, request, then);
  }

  /** Sends a request that an admission webhook may refuse or delay. */
  <T> void write(Kind kind, Supplier<T> request, Consumer<Optional<T>> then) {
    if (controlPlane.refused.contains(kind)) {
      request(() -> kind, _ -> then.accept(Optional.empty()));
    } else {
      process.after(
          controlPlane.writeDelays.getOrDefault(kind, Duration.ZERO), () -> request(request, then));
    }
  }

  private <T> Consumer<T> andPass(Consumer<T> then) {
    return then.andThen(_ -> requestPass());
  }

  private static Optional<String> failureOf(Optional<?> answer) {
    return answer.isPresent() ? Optional.empty() : Optional.of("refused");
  }

  @Override
  public void write(Node node, ReportedCondition report, Consumer<Optional<String>> then) {
    oracle.actions.onCondition(cluster.machineWithUid(node.getMetadata().getUid()), report);
    write(
        Kind.NODE,
        () -> {
          Optional.ofNullable(cluster.machines.get(ResourceNames.nameOf(node)))
              .filter(it -> it.uid.equals(node.getMetadata().getUid()))
              .filter(it -> !report.isOn(controlPlane.node(it.name).orElseThrow()))
              .ifPresent(it -> controlPlane.writeCondition(it, report));
          return report;
        },
        answer -> then.accept(failureOf(answer)));
  }

  @Override
  public boolean manages(SerfHealingPolicy policy) {
    return true;
  }

  @Override
  public PolicyController.Effects open(SerfHealingPolicy policy) {
    return new Effects();
  }

  /** A policy has all its prerequisites here, and does not reset connections. */
  private final class Effects implements PolicyController.Effects {
    @Override
    public Optional<Problem> prepare(SerfHealingPolicy policy) {
      return Optional.empty();
    }

    @Override
    public AgentReports reports() {
      return agents.reports();
    }

    @Override
    public void verifyAlive(Collection<String> nodes) {
      agents.verifyAlive(nodes);
    }

    @Override
    public void reconnect(String node) {
      agents.reconnect(node);
    }

    @Override
    public boolean hasProbed(Collection<String> nodes) {
      return true;
    }

    @Override
    public void probe(List<String> nodes, Consumer<Map<String, PortProbeResult>> then) {
      agents.probe(nodes, andPass(then));
    }

    @Override
    public List<Canary> canaries() {
      return cluster.podNetwork.canaries();
    }

    @Override
    public void probeFrom(
        String agent, List<String> addresses, Consumer<Optional<RpcAddressProbe>> then) {
      agents.probeFrom(agent, addresses, andPass(then));
    }

    @Override
    public void probeEcho(
        String agent,
        List<String> addresses,
        boolean large,
        Consumer<Optional<List<String>>> then) {
      probeFrom(agent, addresses, probe -> then.accept(probe.map(RpcAddressProbe::prompt)));
    }

    @Override
    public void readCanaryService(Consumer<Optional<String>> then) {
      // The simulated nodes have no kube-proxy.
      process.after(Duration.ZERO, () -> then.accept(Optional.empty()));
    }

    @Override
    public void applyCanaryService(int port, Consumer<Optional<String>> then) {
      readCanaryService(then);
    }

    @Override
    public void readPodAddresses(String node, Consumer<Optional<List<String>>> then) {
      request(
          () ->
              canaries().stream()
                  .filter(it -> it.node().equals(node))
                  .map(Canary::address)
                  .toList(),
          andPass(then));
    }

    @Override
    public void checkKubelet(String ip, int port, Consumer<Boolean> then) {
      var target = cluster.machineAt(ip);
      process.call(
          target.hosts.kernel().address(),
          TIMEOUT,
          () -> Optional.of(target.isKubeletHung),
          hangs -> andPass(then).accept(hangs.orElse(false)));
    }

    @Override
    public void readLeases(List<String> nodes, Consumer<Optional<List<Lease>>> then) {
      request(
          () -> controlPlane.leases(name -> nodes.isEmpty() || nodes.contains(name)),
          andPass(then));
    }

    @Override
    public void write(
        String node,
        PodReadiness.Scope scope,
        Set<String> lostNodes,
        Consumer<PodReadiness.Result> then) {
      var pods =
          Optional.ofNullable(cluster.machines.get(node))
              .map(controlPlane::podsOn)
              .orElse(List.of());
      request(
          () -> {
            var byService =
                controlPlane.podsByService().stream()
                    .filter(it -> !Collections.disjoint(it, pods))
                    .toList();
            var services =
                byService.stream().map(it -> SimulatedPod.service(it.getFirst().service)).toList();
            var slices = byService.stream().map(SimulatedPod::slice).toList();
            return PodChanges.of(
                pods.stream().map(SimulatedPod::toPod).toList(),
                scope,
                Map.of(
                    SimulatedPod.NAMESPACE, new PodChanges.Namespace(services, slices, List.of())),
                lostNodes);
          },
          read -> {
            if (read.isPresent()) {
              writePods(pods, read.get(), scope, andPass(then));
            } else {
              andPass(then).accept(PodReadiness.Result.of(List.of("refused")));
            }
          });
    }

    private void writePods(
        List<SimulatedPod> pods,
        PodChanges changes,
        PodReadiness.Scope scope,
        Consumer<PodReadiness.Result> then) {
      Function<Pod, SimulatedPod> find =
          read ->
              pods.stream()
                  .filter(it -> it.uid().equals(read.getMetadata().getUid()))
                  .findAny()
                  .orElseThrow();
      // The status of a healing does not count the skipped pods in this world.
      var written = new PodChanges(changes.toMark(), changes.toRelease(), List.of());
      changes.toMark().stream().map(find).forEach(oracle.actions::onPodMarked);
      SimulatedOperator.this.write(
          Kind.POD,
          () -> {
            changes.toMark().stream()
                .filter(pod -> find.apply(pod).isUnchangedSince(pod))
                .forEach(pod -> find.apply(pod).setByKserf(false, PodChanges.reasonOf(scope)));
            changes.toRelease().stream()
                .filter(pod -> find.apply(pod).isUnchangedSince(pod))
                .forEach(pod -> find.apply(pod).setByKserf(true, ""));
            return changes.toMark().stream().map(find).noneMatch(pod -> pod.isReady);
          },
          areMarked ->
              then.accept(
                  new PodReadiness.Result(
                      areMarked.orElse(false) ? List.of() : List.of("refused"), written)));
    }

    @Override
    public void create(SerfHealing healing, Consumer<Optional<String>> then) {
      SimulatedOperator.this.write(
          Kind.HEALING,
          () ->
              Objects.requireNonNullElseGet(
                  controlPlane.healings.get(ResourceNames.nameOf(healing)),
                  () -> controlPlane.write(healing, _ -> {})),
          answer -> andPass(then).accept(failureOf(answer)));
    }

    @Override
    public void delete(List<SerfHealing> healings, Runnable then) {
      request(
          () -> {
            healings.forEach(controlPlane::delete);
            return healings;
          },
          _ -> then.run());
    }

    @Override
    public void updateResets(
        SerfHealingPolicy policy, Collection<NodeHealth> selected, Collection<Node> all) {}

    @Override
    public void close() {}
  }
}
