package io.kserf.operator.healing;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kserf.api.v1alpha1.common.NamespacedClusterRef;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicySpec;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicyStatus;
import io.kserf.api.v1alpha1.healing.SerfHealingSpec.ObjectRef;
import io.kserf.operator.agents.AddressProber;
import io.kserf.operator.agents.AgentConnections;
import io.kserf.operator.agents.AgentEventSource;
import io.kserf.operator.agents.AgentReports;
import io.kserf.operator.agents.PortProbeResult;
import io.kserf.operator.agents.PortProbeTarget;
import io.kserf.operator.healing.connections.ConnectionResets;
import io.kserf.operator.healing.diagnosis.Canary;
import io.kserf.operator.healing.diagnosis.Findings;
import io.kserf.operator.healing.diagnosis.NodeHealth;
import io.kserf.operator.healing.fence.FenceExecutor;
import io.kserf.operator.healing.fence.FencePreflight;
import io.kserf.operator.healing.steps.DrainAnnouncer;
import io.kserf.operator.healing.traffic.DegradedConditions;
import io.kserf.operator.healing.traffic.NodeConditions;
import io.kserf.operator.healing.traffic.PodReadiness;
import io.kserf.operator.healing.traffic.PodReadinessMarker;
import io.kserf.operator.kubernetes.ResourceNames;
import io.kserf.operator.kubernetes.apiserver.ApiServerErrors;
import io.kserf.operator.kubernetes.apiserver.RequestTimeout;
import io.kserf.operator.kubernetes.apiserver.UrgentRequests;
import io.kserf.operator.kubernetes.conditions.Problem;
import io.kserf.operator.kubernetes.leadership.Leadership;
import io.kserf.rpc.protocol.RpcAddressProbe;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The I/O for one policy: the effects that its {@link PolicyController} requests, and its checks.
 */
final class PolicyEffects implements PolicyController.Effects {
  private static final Logger LOG = LoggerFactory.getLogger(PolicyEffects.class);
  private static final int CONCURRENT_LEASE_READS = 16;
  private static final Problem CONNECTING =
      Problem.temporary("Connecting", "the operator is connecting to the agents");

  private final String uid;
  private final NamespacedClusterRef cluster;
  private final Shared shared;
  private final HealingRunner runner;
  private final KubernetesClient client;
  private final Runnable onClose;
  private final PolicyChecks checks;
  private final FencePreflight fences;
  private final ConnectionResets resets;
  private final Canaries canaries;
  private final GrayFailureReporter grayFailures;
  private final AddressProber addressProber = new AddressProber();
  private final BackgroundValue<List<String>> drainedNodes;

  /**
   * The status lines for which an Event has already been recorded. Only {@link #report} uses it.
   */
  private final Set<String> recordedProblems = new HashSet<>();

  private volatile PortProbeTarget target = new PortProbeTarget(0, List.of());
  private List<Canary> listedCanaries = List.of();

  /** The services that all policies use. */
  record Shared(
      HealingRunner runner,
      KubernetesClient client,
      AgentEventSource agents,
      Leadership leadership,
      NodeLeaseWatch leases,
      PodReadinessMarker pods,
      FenceExecutor fences,
      HealingEventRecorder events,
      ConnectionResets resets) {}

  PolicyEffects(SerfHealingPolicy policy, Shared shared, Runnable onClose) {
    this.shared = shared;
    this.onClose = onClose;
    uid = policy.getMetadata().getUid();
    cluster = policy.getSpec().clusterRef();
    runner = shared.runner();
    client = shared.client();
    var clock = runner.clock();
    checks = new PolicyChecks(client, clock, runner::requestPass);
    fences =
        new FencePreflight(
            shared.fences(), client, shared.leadership(), clock, runner::requestPass);
    resets = shared.resets();
    canaries = new Canaries(client, clock, runner::requestPass);
    grayFailures = new GrayFailureReporter(policy, shared.events(), client);
    drainedNodes = new BackgroundValue<>(clock, runner::requestPass);
  }

  private Optional<AgentConnections> agents() {
    return shared.agents().find(cluster.namespace(), cluster.name());
  }

  @Override
  public Optional<Problem> prepare(SerfHealingPolicy policy) {
    var problem =
        checks.problem(policy).or(() -> Optional.of(CONNECTING).filter(_ -> agents().isEmpty()));
    if (problem.filter(it -> !it.isPermanent()).isEmpty()) {
      shared.leases().startWatch();
    }
    if (problem.isEmpty()) {
      listedCanaries =
          policy.getSpec().grayFailures().enabled() ? canaries.list(policy) : List.of();
      var evidence = policy.getSpec().evidence();
      target = new PortProbeTarget(evidence.probePort(), evidence.addressTags());
      var prober = agents().map(AgentConnections::portProber);
      prober.ifPresent(target.port() == 0 ? it -> it.forget(uid) : it -> it.register(uid, target));
    }
    return problem;
  }

  @Override
  public AgentReports reports() {
    return agents().map(AgentConnections::reports).orElse(AgentReports.NONE);
  }

  @Override
  public void verifyAlive(Collection<String> nodes) {
    agents().ifPresent(agents -> agents.verifyAlive(nodes));
  }

  @Override
  public void reconnect(String node) {
    agents().ifPresent(agents -> agents.pollNow(node));
  }

  @Override
  public boolean hasProbed(Collection<String> nodes) {
    return target.port() == 0
        || agents().filter(agents -> agents.portProber().hasProbed(target, nodes)).isPresent();
  }

  @Override
  public void probe(List<String> nodes, Consumer<Map<String, PortProbeResult>> then) {
    runner.perform(
        () -> agents().orElseThrow().portProber().probe(target, nodes), _ -> Map.of(), then);
  }

  @Override
  public List<Canary> canaries() {
    return listedCanaries;
  }

  @Override
  public void probeFrom(
      String agent, List<String> addresses, Consumer<Optional<RpcAddressProbe>> then) {
    runner.perform(
        () -> agents().flatMap(all -> all.to(agent)).map(it -> addressProber.probe(it, addresses)),
        _ -> Optional.empty(),
        then);
  }

  @Override
  public void readPodAddresses(String node, Consumer<Optional<List<String>>> then) {
    runner.perform(() -> Optional.of(canaries.readPodAddresses(node)), _ -> Optional.empty(), then);
  }

  @Override
  public void checkKubelet(String ip, int port, Consumer<Boolean> then) {
    runner.perform(() -> KubeletCheck.hangs(ip, port), _ -> false, then);
  }

  @Override
  public void readLeases(List<String> nodes, Consumer<Optional<List<Lease>>> then) {
    var leases = client.leases().inNamespace(ResourceNames.NODE_LEASES);
    Supplier<List<Lease>> singly =
        () ->
            nodes.stream()
                .gather(
                    Gatherers.mapConcurrent(
                        CONCURRENT_LEASE_READS,
                        name ->
                            Optional.ofNullable(UrgentRequests.send(leases.withName(name)::get))))
                .flatMap(Optional::stream)
                .toList();
    runner.perform(
        () -> Optional.of(nodes.isEmpty() ? leases.list().getItems() : singly.get()),
        _ -> Optional.empty(),
        then);
  }

  @Override
  public void write(
      String node,
      PodReadiness.Scope scope,
      Set<String> lostNodes,
      Consumer<PodReadiness.Result> then) {
    runner.perform(
        () -> shared.pods().write(node, scope, lostNodes),
        e -> PodReadiness.Result.of(List.of(e.toString())),
        then);
  }

  /** A conflict means that an earlier request has succeeded. */
  @Override
  public void create(SerfHealing healing, Consumer<Optional<String>> then) {
    runner.perform(
        () -> {
          UrgentRequests.send(() -> client.resource(healing).create());
          return Optional.empty();
        },
        e ->
            e instanceof KubernetesClientException refusal
                ? Optional.of(ApiServerErrors.of(refusal))
                    .filter(_ -> refusal.getCode() != HttpURLConnection.HTTP_CONFLICT)
                : Optional.of(e.toString()),
        then);
  }

  @Override
  public void delete(List<SerfHealing> healings, Runnable then) {
    runner.perform(
        () -> client.resourceList(healings).delete(),
        e -> {
          LOG.warn("finished SerfHealings cannot be deleted: {}", e.getMessage());
          return List.of();
        },
        _ -> then.run());
  }

  /** A policy with a problem starts no pods, but withdraws its nodes from pods that already run. */
  @Override
  public void updateResets(
      SerfHealingPolicy policy, Collection<NodeHealth> selected, Collection<Node> all) {
    if (checks.problem(policy).isEmpty() || resets.readiness(policy).isPresent()) {
      resets.update(policy, selected, all);
    } else {
      resets.forget(uid);
    }
  }

  /**
   * Starts the checks that are due, passes the policy's status to the writer, and records its
   * changes as Events. For one thread at a time, which need not be that of the core.
   */
  void report(
      SerfHealingPolicy policy,
      PolicyController.Report report,
      Map<String, String> conditionProblems,
      Consumer<SerfHealingPolicyStatus> writer) {
    var factory = new PolicyStatusFactory(policy, runner.clock().instant());
    if (report.problem().isPresent()) {
      grayFailures.close();
      writer.accept(factory.notReady(report.problem().get()));
      return;
    }
    var result = report.result().orElseThrow();
    shared.events().metrics().register(policy.getSpec().allSteps());
    var status =
        factory
            .fencing(fences.check(policy, nodesToFence(policy, result.findings())))
            .connectionResets(resets.readiness(policy))
            .grayFailures(result.findings(), canaries.maintain(policy))
            .of(
                result,
                checks.stepProblems(policy),
                writeProblems(
                    policy,
                    result,
                    NodeConditions.reports(policy) || DegradedConditions.reports(policy)
                        ? conditionProblems
                        : Map.of()),
                checks.missingForEndpoints(policy),
                announceDrains(policy, result));
    writer.accept(status);
    grayFailures.report(policy, result.findings());
    shared.events().recordChanges(policy, status, result, client);
  }

  private static List<NodeHealth> nodesToFence(SerfHealingPolicy policy, Findings findings) {
    boolean hasFence = policy.getSpec().steps().stream().anyMatch(step -> step.fence() != null);
    return hasFence ? findings.of(findings.byName().keySet().stream()) : List.of();
  }

  /**
   * Returns one line for each node whose pods or condition could not be written, and records an
   * Event for each new line.
   */
  private List<String> writeProblems(
      SerfHealingPolicy policy, PolicyController.Result result, Map<String, String> conditions) {
    var lines = new ArrayList<String>();
    var names = Stream.concat(result.podProblems().keySet().stream(), conditions.keySet().stream());
    for (var node : result.findings().of(names)) {
      BiConsumer<String, Map<String, String>> report =
          (reason, problems) -> {
            if (problems.get(node.name()) instanceof String why) {
              lines.add("node %s: %s".formatted(node.name(), why));
              if (recordedProblems.add(lines.getLast())) {
                shared
                    .events()
                    .record(policy, ObjectRef.to(node.node()), reason, true, why, client);
              }
            }
          };
      report.accept("PodsNotMarked", result.podProblems());
      report.accept("ConditionNotWritten", conditions);
    }
    recordedProblems.retainAll(Set.copyOf(lines));
    return lines;
  }

  /**
   * Notifies the cluster of nodes that were cordoned or uncordoned, and returns the nodes that are
   * announced as drained.
   */
  private List<String> announceDrains(SerfHealingPolicy policy, PolicyController.Result result) {
    var known = PolicyStatusFactory.statusOf(policy).drainedNodes();
    var drained = result.drained();
    var nodes =
        result.findings().of(Stream.concat(known.stream(), drained.stream())).stream()
            .map(NodeHealth::node)
            .toList();
    if (drained.equals(known)
        || policy.getSpec().mode() == SerfHealingPolicySpec.Mode.OBSERVE
        || policy.getSpec().suspend()) {
      return known;
    }
    var notifier =
        new DrainAnnouncer(cluster, RequestTimeout.withTimeout(client, RequestTimeout.LONGEST));
    return drainedNodes
        .get(
            List.of(known, drained, policy.getMetadata().getResourceVersion()),
            () -> notifier.sendChanges(known, nodes),
            _ -> Duration.ofSeconds(1))
        .orElse(known);
  }

  @Override
  public void close() {
    agents().ifPresent(agents -> agents.portProber().forget(uid));
    fences.close();
    addressProber.close();
    grayFailures.close();
    resets.forget(uid);
    onClose.run();
  }
}
