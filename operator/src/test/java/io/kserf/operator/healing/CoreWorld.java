package io.kserf.operator.healing;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeAddress;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.NodeCondition;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseSpec;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.api.v1alpha1.healing.StepPhase;
import io.kserf.api.v1alpha1.members.ObservedMemberStatus;
import io.kserf.operator.agents.AgentReports;
import io.kserf.operator.agents.PortProbeResult;
import io.kserf.operator.agents.connection.AgentEndpoint;
import io.kserf.operator.agents.connection.AgentReport;
import io.kserf.operator.agents.membership.AgentView;
import io.kserf.operator.agents.membership.MemberObservation;
import io.kserf.operator.healing.diagnosis.Canary;
import io.kserf.operator.healing.diagnosis.GrayFailure;
import io.kserf.operator.healing.diagnosis.NodeHealth;
import io.kserf.operator.healing.steps.StepOutcome;
import io.kserf.operator.healing.steps.StepRequest;
import io.kserf.operator.healing.traffic.NodeConditions;
import io.kserf.operator.healing.traffic.PodReadiness;
import io.kserf.operator.kubernetes.DiffableMap;
import io.kserf.operator.kubernetes.Json;
import io.kserf.operator.kubernetes.ResourceNames;
import io.kserf.operator.kubernetes.conditions.Problem;
import io.kserf.operator.kubernetes.leadership.Leadership;
import io.kserf.rpc.protocol.RpcAddressProbe;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A {@link HealingCore} and its {@link HealingController}s with five or more nodes, whose evidence
 * a test sets directly. There is no gossip and no network, so a run is fast enough for mutation
 * testing.
 */
final class CoreWorld implements HealingCore.Effects, PolicyController.Effects, Leadership {
  private static final Instant START = Instant.parse("2026-01-01T12:00:00Z");
  private static final Duration TICK = Duration.ofMillis(500);

  final SerfHealingPolicy policy;
  final FakePodNetwork podNetwork;
  final List<SerfHealing> healings = new ArrayList<>();

  /** The attempts at steps, such as {@code EXECUTE cordon n1}. */
  final List<String> attempts = new ArrayList<>();

  /** The nodes for which a request has allowed detached pods to return to their Deployments. */
  final Set<String> returningPods = new HashSet<>();

  final Map<String, PodReadiness.Scope> podMarks = new HashMap<>();
  final Set<String> reconnected = new HashSet<>();
  final Set<String> verified = new HashSet<>();

  // The nodes that have each symptom.
  final Set<String> silentAgents = new HashSet<>();
  final Set<String> silentPorts = new HashSet<>();
  final Set<String> silentKubelets = new HashSet<>();
  final Set<String> missingInWatch = new HashSet<>();

  /** What all agents report. */
  final Map<String, MemberObservation> members = new TreeMap<>();

  DiffableMap<Node> nodes = DiffableMap.empty();
  boolean answersLeaseReads = true;
  boolean answersProbes = true;
  boolean kubeletsAnswerRequests;
  boolean leads = true;
  boolean isExclusive = true;
  Optional<String> nodeOfOtherLeader = Optional.empty();
  Optional<Problem> problem = Optional.empty();
  Instant now = START;
  HealingCore.Pass pass = HealingCore.Pass.NONE;

  private HealingCore core = new HealingCore(this, this, () -> now);
  private final Map<String, Lease> leases = new HashMap<>();
  private final List<Runnable> answers = new ArrayList<>();
  private AgentReports reports = AgentReports.NONE;

  CoreWorld(String spec) {
    this(spec, 5);
  }

  CoreWorld(String spec, int size) {
    podNetwork = new FakePodNetwork(size);
    policy = Healings.policy(spec);
    for (int i = 1; i <= size; i++) {
      var name = "n" + i;
      var node = Healings.alive(name, START).node();
      node.getMetadata().setCreationTimestamp(Instant.EPOCH.toString());
      node.getStatus().setAddresses(List.of(new NodeAddress(ipOf(name), "InternalIP")));
      nodes = nodes.with(name, node);
      restore(name);
    }
    runFor(11);
  }

  static String ipOf(String name) {
    int number = Integer.parseInt(name.substring(1));
    return "10.0.%d.%d".formatted(number / 256, number % 256);
  }

  void setMember(String name, ObservedMemberStatus status, boolean isUnreachable) {
    members.put(
        name,
        new MemberObservation(name, ipOf(name) + ":7946", status, null, Map.of(), isUnreachable));
  }

  void silence(String name) {
    Stream.of(silentAgents, silentPorts, silentKubelets).forEach(it -> it.add(name));
  }

  /** The machines fall silent, and their members fail after one second. */
  void lose(String... names) {
    for (var name : names) {
      silence(name);
      setMember(name, ObservedMemberStatus.ALIVE, true);
    }
    runFor(1);
    Stream.of(names).forEach(name -> setMember(name, ObservedMemberStatus.FAILED, false));
  }

  void restore(String name) {
    Stream.of(silentAgents, silentPorts, silentKubelets).forEach(it -> it.remove(name));
    setMember(name, ObservedMemberStatus.ALIVE, false);
    setCondition(name, "Ready", "True", "");
  }

  Node node(String name) {
    return Objects.requireNonNull(nodes.get(name));
  }

  void edit(String name, Consumer<Node> edit) {
    var copy = new NodeBuilder(node(name)).build();
    edit.accept(copy);
    nodes = nodes.with(name, copy);
  }

  /** An empty status removes the condition. */
  void setCondition(String name, String type, String status, String reason) {
    edit(
        name,
        node -> {
          var conditions = new ArrayList<>(node.getStatus().getConditions());
          conditions.removeIf(it -> it.getType().equals(type));
          if (!status.isEmpty()) {
            conditions.add(new NodeCondition(null, null, null, reason, status, type));
          }
          node.getStatus().setConditions(conditions);
        });
  }

  NodeConditions.Report conditionOf(String name) {
    return Stream.of(NodeConditions.Report.values())
        .filter(it -> it.isOn(node(name)))
        .findFirst()
        .orElseThrow();
  }

  PolicyController.Result result() {
    return pass.reports().values().iterator().next().result().orElseThrow();
  }

  NodeHealth health(String name) {
    return Objects.requireNonNull(result().findings().byName().get(name));
  }

  /** Each request is answered one tick later. */
  void runFor(int seconds) {
    reports = AgentReports.of(nodes.keySet().stream().map(this::reportOf).toList());
    for (var end = now.plusSeconds(seconds); now.isBefore(end); now = now.plus(TICK)) {
      if (now.toEpochMilli() % 10_000 == 0) {
        nodes.keySet().stream().filter(it -> !silentKubelets.contains(it)).forEach(this::renew);
      }
      var due = List.copyOf(answers);
      answers.clear();
      due.forEach(Runnable::run);
      pass =
          core.run(List.of(policy), nodes.with(missingInWatch, _ -> null), List.copyOf(healings));
      assertThat(pass.reports().values().iterator().next().problem()).isEqualTo(problem);
      for (var healing : healings) {
        perform(
            new HealingController(pass::verdicts, this, () -> now, new SplittableRandom(1), true)
                .start(healing),
            healing);
      }
    }
  }

  private void renew(String name) {
    var lease = new Lease();
    lease.setMetadata(new ObjectMeta());
    lease.getMetadata().setName(name);
    lease.getMetadata().setResourceVersion(Long.toString(now.toEpochMilli()));
    lease.setSpec(new LeaseSpec());
    lease.getSpec().setRenewTime(now.atZone(ZoneOffset.UTC));
    leases.put(name, lease);
    core.leases().observe(lease);
  }

  private void perform(HealingEffect effect, SerfHealing healing) {
    switch (effect) {
      case HealingEffect.Wait _ -> {}
      case HealingEffect.Archive() -> healing.getMetadata().setFinalizers(List.of());
      case HealingEffect.FollowNodeChanges(var _, var then) -> perform(then.get(), healing);
      case HealingEffect.ReadNode(var name, var then) ->
          perform(then.apply(Optional.ofNullable(nodes.get(name))), healing);
      case HealingEffect.ReadPolicy(var _, var then) ->
          perform(then.apply(Optional.of(policy)), healing);
      case HealingEffect.ListHealings(var then) -> perform(then.apply(healings), healing);
      case HealingEffect.WriteStatus(var _, var status, var then) -> {
        healing.setStatus(status);
        perform(then.apply(healing), healing);
      }
      case HealingEffect.Attempt(var operation, var request, var then) ->
          perform(then.apply(attempt(operation, request)), healing);
    }
  }

  void restartOperator() {
    core = new HealingCore(this, this, () -> now);
    answers.clear();
    leases.values().forEach(core.leases()::observe);
  }

  private StepOutcome attempt(HealingPlanner.Operation operation, StepRequest request) {
    if (request.isNodeBack()) {
      returningPods.add(request.node());
    }
    boolean executes = operation == HealingPlanner.Operation.EXECUTE;
    if (executes && request.isOutdated()) {
      return StepRequest.OUTDATED;
    }
    attempts.add("%s %s %s".formatted(operation, request.step().title(), request.node()));
    return StepOutcome.completed(executes ? StepPhase.DONE : StepPhase.REVERTED);
  }

  @Override
  public AgentReports reports() {
    return reports;
  }

  private AgentReport reportOf(String name) {
    var report = AgentReport.unknown(new AgentEndpoint(name, ipOf(name), "", false), START);
    return silentAgents.contains(name)
        ? report.unreachable("no answer", START)
        : report.answering(
            name.matches("n[1-5]") ? AgentView.of(name, List.copyOf(members.values())) : null,
            START);
  }

  @Override
  public void probe(List<String> names, Consumer<Map<String, PortProbeResult>> then) {
    var results = new HashMap<String, PortProbeResult>();
    names.forEach(
        it -> results.put(it, new PortProbeResult(10250, 3, silentPorts.contains(it) ? 0 : 3)));
    if (answersProbes) {
      answers.add(() -> then.accept(results));
    }
  }

  @Override
  public List<Canary> canaries() {
    return podNetwork.canaries();
  }

  @Override
  public void probeFrom(
      String agent, List<String> addresses, Consumer<Optional<RpcAddressProbe>> then) {
    var probe =
        Optional.of(podNetwork.probe(agent, addresses)).filter(_ -> !silentAgents.contains(agent));
    answers.add(() -> then.accept(probe));
  }

  @Override
  public void readPodAddresses(String node, Consumer<Optional<List<String>>> then) {
    answers.add(() -> then.accept(Optional.of(podNetwork.podsOn(node))));
  }

  @Override
  public void writeDegraded(
      Node node, Optional<GrayFailure> failure, Consumer<Optional<String>> then) {
    setCondition(
        ResourceNames.nameOf(node),
        NodeHealth.DEGRADED_CONDITION,
        failure.isPresent() ? "True" : "",
        failure.map(it -> Json.nameOf(it.kind())).orElse(""));
    answers.add(() -> then.accept(Optional.empty()));
  }

  @Override
  public void checkKubelet(String ip, int port, Consumer<Boolean> then) {
    answers.add(() -> then.accept(!kubeletsAnswerRequests));
  }

  @Override
  public void readLeases(List<String> names, Consumer<Optional<List<Lease>>> then) {
    answers.add(
        () ->
            then.accept(Optional.of(List.copyOf(leases.values())).filter(_ -> answersLeaseReads)));
  }

  @Override
  public void write(Node node, NodeConditions.Report report, Consumer<Optional<String>> then) {
    setCondition(ResourceNames.nameOf(node), NodeConditions.TYPE, report.status, report.reason);
    answers.add(() -> then.accept(Optional.empty()));
  }

  @Override
  public void write(
      String node,
      PodReadiness.Scope scope,
      Set<String> lostNodes,
      Consumer<PodReadiness.Result> then) {
    podMarks.put(node, scope);
    answers.add(() -> then.accept(PodReadiness.Result.of(List.of())));
  }

  @Override
  public void create(SerfHealing healing, Consumer<Optional<String>> then) {
    healing.getMetadata().setGeneration(1L);
    healings.add(healing);
    answers.add(() -> then.accept(Optional.empty()));
  }

  @Override
  public void delete(List<SerfHealing> expired, Runnable then) {
    healings.removeAll(expired);
    answers.add(then);
  }

  @Override
  public void reconnect(String node) {
    reconnected.add(node);
  }

  @Override
  public void verifyAlive(Collection<String> names) {
    verified.addAll(names);
  }

  @Override
  public boolean hasProbed(Collection<String> names) {
    return true;
  }

  @Override
  public boolean manages(SerfHealingPolicy managed) {
    return true;
  }

  @Override
  public PolicyController.Effects open(SerfHealingPolicy opened) {
    return this;
  }

  @Override
  public Optional<Problem> prepare(SerfHealingPolicy prepared) {
    return problem;
  }

  @Override
  public void updateResets(
      SerfHealingPolicy updated, Collection<NodeHealth> selected, Collection<Node> all) {}

  @Override
  public void close() {}

  @Override
  public boolean leads() {
    return leads;
  }

  @Override
  public boolean isExclusive() {
    return leads && isExclusive;
  }

  @Override
  public Optional<String> nodeOfOtherLeader() {
    return nodeOfOtherLeader;
  }
}
