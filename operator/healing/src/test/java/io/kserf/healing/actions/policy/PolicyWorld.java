package io.kserf.healing.actions.policy;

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
import io.kserf.api.v1alpha1.healing.SerfHealingStatus;
import io.kserf.api.v1alpha1.healing.StepPhase;
import io.kserf.api.v1alpha1.members.ObservedMemberStatus;
import io.kserf.healing.Healings;
import io.kserf.healing.RecordedLog;
import io.kserf.healing.actions.steps.Environment;
import io.kserf.healing.actions.steps.HealingClient;
import io.kserf.healing.actions.steps.HealingController;
import io.kserf.healing.actions.steps.StepOutcome;
import io.kserf.healing.actions.steps.StepRequest;
import io.kserf.healing.actions.steps.StepSequence;
import io.kserf.healing.actions.steps.Verdicts;
import io.kserf.healing.actions.traffic.PodReadiness;
import io.kserf.healing.diagnosis.NodeHealth;
import io.kserf.healing.evidence.Canary;
import io.kserf.healing.evidence.ReportedCondition;
import io.kserf.healing.permission.Permissions;
import io.kserf.operator.common.agents.AgentEndpoint;
import io.kserf.operator.common.agents.AgentReport;
import io.kserf.operator.common.agents.AgentReports;
import io.kserf.operator.common.agents.AgentView;
import io.kserf.operator.common.agents.MemberObservation;
import io.kserf.operator.common.agents.PortProbeResult;
import io.kserf.operator.common.leadership.Leadership;
import io.kserf.operator.common.resources.Problem;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.common.util.DiffableMap;
import io.kserf.rpc.protocol.RpcAddressProbe;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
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
 * A {@link PolicySet} and its {@link HealingController}s with five or more nodes, whose evidence a
 * test sets directly. There is no gossip and no network, so a run is fast enough for mutation
 * testing.
 */
final class PolicyWorld
    implements PolicySet.Effects, PolicyController.Effects, HealingClient, Leadership {
  private static final Instant START = Instant.parse("2026-01-01T12:00:00Z");

  final SerfHealingPolicy policy;
  final FakePodNetwork podNetwork;
  final RecordedLog log = new RecordedLog();
  final List<SerfHealing> healings = new ArrayList<>();

  /** The attempts at steps, such as {@code EXECUTE cordon n1}. */
  final List<String> attempts = new ArrayList<>();

  /** The outcomes of the next attempts. All further attempts succeed. */
  final Deque<StepOutcome> outcomes = new ArrayDeque<>();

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
  Duration tick = Duration.ofMillis(500);
  PolicySet.Pass pass = PolicySet.Pass.NONE;

  private PolicySet policies = new PolicySet(this, this, () -> now, log);
  final Permissions permissions = new Permissions(this, () -> now);
  final Map<String, Lease> leases = new HashMap<>();
  private final List<Runnable> answers = new ArrayList<>();
  private AgentReports reports = AgentReports.NONE;

  PolicyWorld(String spec) {
    this(spec, 5);
  }

  PolicyWorld(String spec, int size) {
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

  void setCondition(String name, String type, String status, String reason) {
    setCondition(name, new ReportedCondition(type, status, reason, ""));
  }

  void setCondition(String name, ReportedCondition value) {
    var conditions = new ArrayList<>(node(name).getStatus().getConditions());
    conditions.removeIf(it -> it.getType().equals(value.type()));
    if (!value.isAbsent()) {
      conditions.add(
          new NodeCondition(
              null, null, value.message(), value.reason(), value.status(), value.type()));
    }
    edit(name, node -> node.getStatus().setConditions(conditions));
  }

  ReportedCondition conditionOf(String name) {
    return ReportedCondition.of(node(name), ReportedCondition.REACHABLE);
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
    for (var end = now.plusSeconds(seconds); now.isBefore(end); now = now.plus(tick)) {
      if (now.toEpochMilli() % 10_000 == 0) {
        nodes.keySet().stream().filter(it -> !silentKubelets.contains(it)).forEach(this::renew);
      }
      var due = List.copyOf(answers);
      answers.clear();
      due.forEach(Runnable::run);
      pass =
          policies.run(
              List.of(policy), nodes.with(missingInWatch, _ -> null), List.copyOf(healings));
      assertThat(pass.reports().values().iterator().next().problem()).isEqualTo(problem);
      for (var healing : healings) {
        var environment = new Environment(permissions, () -> now, new SplittableRandom(1), log);
        if (HealingController.run(healing, this, environment, true).isEmpty()) {
          healing.getMetadata().setFinalizers(List.of());
        }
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
    policies.leases().observe(lease);
  }

  @Override
  public Verdicts verdicts() {
    return pass.verdicts();
  }

  @Override
  public Optional<Node> readNode(String name) {
    return Optional.ofNullable(nodes.get(name));
  }

  @Override
  public Optional<SerfHealingPolicy> readPolicy(String name) {
    return Optional.of(policy);
  }

  @Override
  public List<SerfHealing> listHealings() {
    return healings;
  }

  @Override
  public SerfHealing writeStatus(SerfHealing healing, SerfHealingStatus status) {
    healing.setStatus(status);
    return healing;
  }

  @Override
  public void followNodeChanges(SerfHealing healing, Node node) {}

  void restartOperator() {
    policies = new PolicySet(this, this, () -> now, log);
    answers.clear();
    leases.values().forEach(policies.leases()::observe);
  }

  @Override
  public StepOutcome attempt(StepSequence.Operation operation, StepRequest request) {
    if (request.isNodeBack()) {
      returningPods.add(request.node());
    }
    boolean executes =
        operation == StepSequence.Operation.EXECUTE || operation == StepSequence.Operation.RETRY;
    if (executes && request.isOutdated()) {
      return StepRequest.OUTDATED;
    }
    attempts.add("%s %s %s".formatted(operation, request.step().title(), request.node()));
    if (!outcomes.isEmpty()) {
      return outcomes.remove();
    }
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
  public void probeEcho(
      String agent, List<String> addresses, boolean large, Consumer<Optional<List<String>>> then) {
    var probe =
        Optional.of(podNetwork.echo(agent, addresses, large))
            .filter(_ -> !silentAgents.contains(agent));
    answers.add(() -> then.accept(probe));
  }

  @Override
  public void readCanaryService(Consumer<Optional<String>> then) {
    answers.add(() -> then.accept(podNetwork.service()));
  }

  @Override
  public void applyCanaryService(int port, Consumer<Optional<String>> then) {
    podNetwork.serviceAddresses.add("service:" + port);
    readCanaryService(then);
  }

  @Override
  public void readPodAddresses(String node, Consumer<Optional<List<String>>> then) {
    answers.add(() -> then.accept(Optional.of(podNetwork.podsOn(node))));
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
  public void write(Node node, ReportedCondition report, Consumer<Optional<String>> then) {
    setCondition(ResourceNames.nameOf(node), report);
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
