package io.kserf.operator.healing.policy;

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
import io.kserf.healing.actions.policy.PolicyConditionLog;
import io.kserf.healing.actions.policy.PolicyController;
import io.kserf.healing.actions.policy.PolicyStatusFactory;
import io.kserf.healing.actions.traffic.PodReadiness;
import io.kserf.healing.diagnosis.Findings;
import io.kserf.healing.diagnosis.NodeHealth;
import io.kserf.healing.evidence.Canary;
import io.kserf.healing.permission.Action;
import io.kserf.operator.agents.AddressProber;
import io.kserf.operator.agents.AgentConnections;
import io.kserf.operator.agents.AgentEventSource;
import io.kserf.operator.agents.PortProbeTarget;
import io.kserf.operator.common.agents.AgentReports;
import io.kserf.operator.common.agents.PortProbeResult;
import io.kserf.operator.common.resources.Problem;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.healing.fence.FenceExecutor;
import io.kserf.operator.healing.fence.FencePreflight;
import io.kserf.operator.healing.policy.connections.ConnectionResets;
import io.kserf.operator.healing.steps.DrainAnnouncer;
import io.kserf.operator.healing.steps.HealingEventRecorder;
import io.kserf.operator.kubernetes.BackgroundValue;
import io.kserf.operator.kubernetes.apiserver.ApiServerErrors;
import io.kserf.operator.kubernetes.apiserver.RequestTimeout;
import io.kserf.operator.kubernetes.apiserver.UrgentRequests;
import io.kserf.rpc.RpcClient;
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
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * The I/O for one policy: the effects that its {@link PolicyController} requests, and its checks.
 */
final class PolicyEffects implements PolicyController.Effects {

  private static final int CONCURRENT_LEASE_READS = 16;
  private static final Problem CONNECTING =
      Problem.temporary("Connecting", "the operator is connecting to the agents");

  private final String uid;
  private final NamespacedClusterRef cluster;
  private final Shared shared;
  private final PolicyLoop loop;
  private final KubernetesClient client;
  private final Runnable onClose;
  private final PolicyChecks checks;
  private final FencePreflight fences;
  private final ConnectionResets resets;
  private final Canaries canaries;
  private final CanaryService canaryService;
  private final PolicyConditionLog conditionLog;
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
      PolicyLoop loop,
      KubernetesClient client,
      AgentEventSource agents,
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
    loop = shared.loop();
    client = shared.client();
    var clock = loop.clock();
    checks =
        new PolicyChecks(client, clock, loop.listenerFor("checking the prerequisites of a policy"));
    fences =
        new FencePreflight(
            shared.fences(),
            client,
            loop.permissions(),
            clock,
            loop.listenerFor("the preflight check of a fence"));
    conditionLog = new PolicyConditionLog(loop.environment().log(), policy, clock);
    resets = shared.resets();
    canaries = new Canaries(client, clock, loop.listenerFor("maintaining the canary pods"));
    canaryService = new CanaryService(client, cluster.namespace(), Canaries.nameOf(policy));
    grayFailures = new GrayFailureReporter(policy, shared.events(), client);
    drainedNodes = new BackgroundValue<>(clock, loop.listenerFor("announcing drained nodes"));
  }

  private Optional<AgentConnections> agents() {
    return shared.agents().find(cluster.namespace(), cluster.name());
  }

  @Override
  public Optional<Problem> prepare(SerfHealingPolicy policy) {
    var problem = checks.problem(policy);
    if (problem.isEmpty() && agents().isEmpty()) {
      problem = Optional.of(CONNECTING);
    }
    if (problem.isEmpty() || problem.get().isPermanent()) {
      shared.leases().startWatch();
    }
    if (problem.isEmpty()) {
      listedCanaries =
          policy.getSpec().grayFailures().enabled() ? canaries.list(policy) : List.of();
      var evidence = policy.getSpec().evidence();
      target = new PortProbeTarget(evidence.probePort(), evidence.addressTags());
      agents().ifPresent(this::registerProbes);
    }
    return problem;
  }

  private void registerProbes(AgentConnections agents) {
    if (target.port() == 0) {
      agents.portProber().forget(uid);
    } else {
      agents.portProber().register(uid, target);
    }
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
    var title = "probing the port of lost nodes";
    Consumer<String> onFailure = reason -> loop.thread().logFailure(title, reason);
    loop.perform(
        title,
        () -> agents().orElseThrow().portProber().probe(target, nodes, onFailure),
        _ -> Map.of(),
        then);
  }

  @Override
  public List<Canary> canaries() {
    return listedCanaries;
  }

  @Override
  public void probeFrom(
      String agent, List<String> addresses, Consumer<Optional<RpcAddressProbe>> then) {
    requestProbe(
        agent, rpc -> rpc.probeAddresses(addresses), then.andThen(_ -> loop.requestPass()));
  }

  @Override
  public void probeEcho(
      String agent, List<String> addresses, boolean large, Consumer<Optional<List<String>>> then) {
    // These answers are many and not urgent, so they wait for the next regular pass.
    requestProbe(agent, rpc -> rpc.probeEcho(addresses, large), then);
  }

  private <T> void requestProbe(
      String agent, Function<RpcClient, T> request, Consumer<Optional<T>> then) {

    loop.thread()
        .perform(
            "probing canary pods",
            () ->
                agents().flatMap(all -> all.to(agent)).map(it -> addressProber.probe(it, request)),
            _ -> Optional.empty(),
            then);
  }

  @Override
  public void readCanaryService(Consumer<Optional<String>> then) {
    loop.perform("reading the canaries' Service", canaryService::read, _ -> Optional.empty(), then);
  }

  @Override
  public void applyCanaryService(int port, Consumer<Optional<String>> then) {
    loop.perform(
        "writing the canaries' Service",
        () -> canaryService.apply(port),
        _ -> Optional.empty(),
        then);
  }

  @Override
  public void readPodAddresses(String node, Consumer<Optional<List<String>>> then) {
    loop.perform(
        "reading the addresses of a node's pods",
        () -> Optional.of(canaries.readPodAddresses(node)),
        _ -> Optional.empty(),
        then);
  }

  @Override
  public void checkKubelet(String ip, int port, Consumer<Boolean> then) {
    loop.perform("checking a kubelet", () -> KubeletCheck.hangs(ip, port), _ -> false, then);
  }

  @Override
  public void readLeases(List<String> nodes, Consumer<Optional<List<Lease>>> then) {
    loop.perform(
        "reading the Leases of nodes",
        () -> Optional.of(leasesOf(nodes)),
        _ -> Optional.empty(),
        then);
  }

  private List<Lease> leasesOf(List<String> nodes) {
    var leases = client.leases().inNamespace(ResourceNames.NODE_LEASES);
    if (nodes.isEmpty()) {
      return leases.list().getItems();
    }
    Function<String, Optional<Lease>> read =
        name -> Optional.ofNullable(UrgentRequests.send(leases.withName(name)::get));
    return nodes.stream()
        .gather(Gatherers.mapConcurrent(CONCURRENT_LEASE_READS, read))
        .flatMap(Optional::stream)
        .toList();
  }

  @Override
  public void write(
      String node,
      PodReadiness.Scope scope,
      Set<String> lostNodes,
      Consumer<PodReadiness.Result> then) {
    loop.perform(
        "changing the readiness of pods",
        () -> shared.pods().write(node, scope, lostNodes),
        reason -> PodReadiness.Result.of(List.of(reason)),
        then);
  }

  @Override
  public void create(SerfHealing healing, Consumer<Optional<String>> then) {
    loop.perform("creating a SerfHealing", () -> create(healing), Optional::of, then);
  }

  /** Returns the reason for a refusal. A conflict means that an earlier request has succeeded. */
  private Optional<String> create(SerfHealing healing) {
    try {
      UrgentRequests.send(() -> client.resource(healing).create());
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
        return Optional.of(ApiServerErrors.of(e));
      }
    }
    return Optional.empty();
  }

  @Override
  public void delete(List<SerfHealing> healings, Runnable then) {
    loop.perform(
        "deleting finished SerfHealings",
        () -> client.resourceList(healings).delete(),
        _ -> List.of(),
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
   * changes as Events. For one thread at a time, which need not be the {@link PolicyThread}.
   */
  void report(
      SerfHealingPolicy policy,
      PolicyController.Report report,
      Map<String, String> conditionProblems,
      Consumer<SerfHealingPolicyStatus> statusWriter) {
    var writer = statusWriter.andThen(conditionLog::update);
    var factory = new PolicyStatusFactory(policy, loop.clock().instant());
    if (report.problem().isPresent()) {
      grayFailures.close();
      writer.accept(factory.notReady(report.problem().get()));
      return;
    }
    var result = report.result().orElseThrow();
    shared.events().registerMetrics(policy.getSpec().allSteps());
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
                    writesConditions(policy.getSpec()) ? conditionProblems : Map.of()),
                checks.missingForEndpoints(policy),
                announceDrains(policy, result));
    writer.accept(status);
    grayFailures.report(policy, result.findings());
    shared.events().recordChanges(policy, status, result, client);
  }

  private boolean writesConditions(SerfHealingPolicySpec policy) {
    return policy.nodeCondition().enabled()
        && (policy.grayFailures().enabled()
            || loop.permissions().allows(new Action.ChangeCluster(policy)));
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
      if (result.podProblems().get(node.name()) instanceof String why) {
        lines.add(recordProblem(policy, node, "PodsNotMarked", why));
      }
      if (conditions.get(node.name()) instanceof String why) {
        lines.add(recordProblem(policy, node, "ConditionNotWritten", why));
      }
    }
    recordedProblems.retainAll(Set.copyOf(lines));
    return lines;
  }

  private String recordProblem(
      SerfHealingPolicy policy, NodeHealth node, String reason, String why) {
    var line = "node %s: %s".formatted(node.name(), why);
    if (recordedProblems.add(line)) {
      shared.events().record(policy, ObjectRef.to(node.node()), reason, true, why, client);
    }
    return line;
  }

  /**
   * Notifies the cluster of nodes that were cordoned or uncordoned, and returns the nodes that are
   * announced as drained.
   */
  private List<String> announceDrains(SerfHealingPolicy policy, PolicyController.Result result) {
    var known = policy.statusOrEmpty().drainedNodes();
    var drained = result.drained();
    var nodes =
        result.findings().of(Stream.concat(known.stream(), drained.stream())).stream()
            .map(NodeHealth::node)
            .toList();
    if (drained.equals(known)
        || !loop.permissions().allows(new Action.ChangeCluster(policy.getSpec()))) {
      return known;
    }
    var notifier =
        new DrainAnnouncer(
            cluster,
            RequestTimeout.withTimeout(client, RequestTimeout.LONGEST),
            reason -> loop.thread().logFailure("announcing drained nodes", reason));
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
