package io.kserf.operator.healing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.kserf.api.v1alpha1.common.Condition;
import io.kserf.api.v1alpha1.healing.BlockedBy;
import io.kserf.api.v1alpha1.healing.HealingOutcome;
import io.kserf.api.v1alpha1.healing.SerfFence;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicyStatus;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicyStatus.PendingNode;
import io.kserf.api.v1alpha1.healing.SerfHealingStatus;
import io.kserf.api.v1alpha1.healing.StepPhase;
import io.kserf.binaries.Patience;
import io.kserf.operator.agents.FakeAgent;
import io.kserf.operator.fixtures.ClusterFixture;
import io.kserf.operator.fixtures.OperatorFixture;
import io.kserf.rpc.protocol.RpcMember;
import io.kserf.rpc.protocol.RpcRequest;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * An {@link OperatorFixture} with four nodes, a to d, that can fail: fake agents report which
 * members have failed, and this class renews the nodes' Leases as their kubelets do.
 */
final class HealingFixture implements BeforeEachCallback, AfterEachCallback {
  static final Duration SOON = Patience.DEADLINE;
  static final String TAINT = "status-taint.cluster-autoscaler.kubernetes.io/kserf-unreachable";

  /** Settings of a policy that acts as soon as possible. */
  static final String QUICK =
      "recovery: {stableFor: 1s}, announce: {delay: 0s},"
          + " limits: {maxUnhealthy: 1, cooldown: 0s}";

  /** No agent of these tests probes a port, and a fence would wait for that. */
  static final String QUICK_FENCE = QUICK + ", evidence: {probePort: 0}";

  private static final List<String> NAMES = List.of("a", "b", "c", "d");

  /** In place of a member's status: it is alive, and unreachable. */
  private static final String UNREACHABLE = "unreachable";

  /** The Lease of a running kubelet does not become overdue if a busy machine delays renewals. */
  private static final int LEASE_SECONDS = 600;

  /** The Lease of a kubelet that has stopped is overdue 5 s after its last renewal. */
  private static final int SILENT_LEASE_SECONDS = 8;

  /** For the running test. */
  ClusterFixture fixture;

  private final OperatorFixture operatorFixture;
  private final Map<String, FakeAgent> agents = new ConcurrentSkipListMap<>();
  private final Set<String> kubelets = ConcurrentHashMap.newKeySet();
  private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();

  HealingFixture() {
    this("t");
  }

  /** For a test with several operators, each with its own cluster. */
  HealingFixture(String name) {
    this(new OperatorFixture(name));
  }

  HealingFixture(OperatorFixture operatorFixture) {
    this.operatorFixture = operatorFixture;
  }

  @Override
  public void beforeEach(ExtensionContext context) {
    operatorFixture.beforeEach(context);
    fixture = operatorFixture.clusterFixture();
    NAMES.forEach(this::createNode);
    fixture.cluster("");
    for (var name : NAMES) {
      agents.put(full(name), fixture.fakeNodes.agent(full(name)));
      kubelets.add(full(name));
      renew(full(name));
    }
    clock.scheduleWithFixedDelay(this::renewAll, 2, 2, TimeUnit.SECONDS);
    allAgentsSee(Set.of());
    fixture.awaitStatus(SOON, status -> ClusterFixture.has(status, 4, 0));
  }

  @Override
  public void afterEach(ExtensionContext context) {
    clock.close();
    if (fixture != null) {
      deleteClusterScopedObjects();
    }
    operatorFixture.afterEach(context);
  }

  /** This API server has no garbage collector, and a test may have stopped its operator. */
  private void deleteClusterScopedObjects() {
    policies().forEach(policy -> fixture.client.resource(policy).delete());
    for (var object : Stream.<HasMetadata>concat(healings().stream(), fences().stream()).toList()) {
      fixture.client.resource(object).delete();
      try {
        fixture
            .client
            .resource(object)
            .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"metadata\": {\"finalizers\": null}}");
      } catch (KubernetesClientException e) {
        assertThat(e.getCode()).isEqualTo(HttpURLConnection.HTTP_NOT_FOUND);
      }
    }
    NAMES.forEach(
        name ->
            fixture.client.leases().inNamespace("kube-node-lease").withName(full(name)).delete());
  }

  /** The Node has the address of its member, beside the loopback address of its fake agent. */
  void createNode(String name) {
    fixture
        .client
        .nodes()
        .withName(fixture.fakeNodes.node(name))
        .subresource("status")
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            """
        {"status": {"addresses": [{"type": "InternalIP", "address": "127.0.0.1"}, {"type": "ExternalIP", "address": "%s"}]}}
        """
                .formatted(address(name)));
  }

  /** The address of a node's member. The nodes of other tests have other addresses. */
  String address(String name) {
    int hash = fixture.namespace.hashCode();
    return "10.%d.%d.%d".formatted(hash >> 8 & 0xff, hash & 0xff, NAMES.indexOf(name) + 1);
  }

  private List<SerfHealingPolicy> policies() {
    return fixture.client.resources(SerfHealingPolicy.class).list().getItems().stream()
        .filter(policy -> policy.getSpec().clusterRef().namespace().equals(fixture.namespace))
        .toList();
  }

  void startOperator() {
    operatorFixture.startOperator();
  }

  void stopOperator() {
    operatorFixture.stopOperator();
  }

  String full(String name) {
    return fixture.namespace + "-" + name;
  }

  void policy(String name, String spec) {
    fixture.policy(name, spec);
    awaitCondition(name, "HealingAllowed", "WithinLimits");
  }

  /** Synchronized with {@link #renewAll}, so that no renewal arrives afterwards. */
  synchronized void silenceKubelet(String name) {
    kubelets.remove(full(name));
    fixture
        .client
        .leases()
        .inNamespace("kube-node-lease")
        .withName(full(name))
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"spec\": {\"leaseDurationSeconds\": %d}}".formatted(SILENT_LEASE_SECONDS));
  }

  void die(String name) {
    silenceKubelet(name);
    crashAgent(name);
  }

  void crashAgent(String name) {
    fixture.fakeNodes.end(agents.remove(full(name)));
    allAgentsSee(gone());
  }

  /**
   * Agent and machine stop answering. The other agents report the member as unreachable, not as
   * failed.
   */
  void becomeUnreachable(String name) {
    agents.remove(full(name)).close();
    agents.values().forEach(agent -> agent.reaches(agents.keySet().toArray(String[]::new)));
    allAgentsSee(Set.of(full(name)), UNREACHABLE);
  }

  /** All agents reach a TCP port of all nodes. */
  void openPorts() {
    var nodes = NAMES.stream().map(this::full).toArray(String[]::new);
    agents.values().forEach(agent -> agent.reaches(nodes));
  }

  /** Whether the operator has had an agent probe a port. */
  boolean hasBeenProbed() {
    return agents.values().stream()
        .anyMatch(agent -> !agent.requests(RpcRequest.ProbePort.class).isEmpty());
  }

  /** The agent stops answering, and its pod stays as it is. */
  void hangAgent(String name) {
    agents.remove(full(name)).close();
    allAgentsSee(gone());
  }

  /** All agents report these members as failed, and still answer the operator. */
  void fallSilent(String... names) {
    var silent = Stream.of(names).map(this::full).toList();
    allAgentsSee(Set.copyOf(silent));
    Stream.of(names).forEach(this::silenceKubelet);
  }

  void comeBack(String name) {
    agents.put(full(name), fixture.fakeNodes.agent(full(name)));
    kubelets.add(full(name));
    allAgentsSee(gone());
  }

  /** Its kubelet is back, and its member has left the cluster. */
  void comeBackAndLeave(String name) {
    kubelets.add(full(name));
    allAgentsSee(Set.of(full(name)), "left");
  }

  /** The agents list only living members, as they do after a restart of all of them. */
  void forgetFailedMembers() {
    var members =
        NAMES.stream()
            .filter(name -> agents.containsKey(full(name)))
            .map(name -> member(name, "alive"))
            .toArray(RpcMember[]::new);
    agents.values().forEach(agent -> agent.sees(members));
  }

  private Set<String> gone() {
    return NAMES.stream()
        .map(this::full)
        .filter(node -> !agents.containsKey(node))
        .collect(Collectors.toSet());
  }

  private void allAgentsSee(Set<String> failed) {
    allAgentsSee(failed, "failed");
  }

  private void allAgentsSee(Set<String> some, String status) {
    var members =
        NAMES.stream()
            .map(name -> member(name, some.contains(full(name)) ? status : "alive"))
            .toArray(RpcMember[]::new);
    agents.values().forEach(agent -> agent.sees(members));
  }

  private RpcMember member(String name, String status) {
    boolean isUnreachable = status.equals(UNREACHABLE);
    var ip = InetAddress.ofLiteral(address(name)).getAddress();
    return new RpcMember(
        full(name),
        ip,
        7946,
        Map.of(),
        isUnreachable ? "alive" : status,
        "",
        1,
        5,
        2,
        2,
        5,
        4,
        isUnreachable);
  }

  /** Notes of the Kubernetes Events with this reason on policies and healings of this test. */
  List<String> eventNotes(String reason) {
    return fixture.client.events().v1().events().inNamespace("default").list().getItems().stream()
        .filter(event -> reason.equals(event.getReason()))
        .filter(event -> event.getRegarding().getKind().matches("SerfHealing.*|SerfFence"))
        .filter(event -> event.getRegarding().getName().startsWith(fixture.namespace + "-"))
        .map(event -> event.getNote())
        .toList();
  }

  /**
   * User events that the agents received, as {@code NAME PAYLOAD}, in order if one agent received
   * all.
   */
  List<String> events() {
    return agents.values().stream()
        .flatMap(agent -> agent.requests(RpcRequest.Event.class).stream())
        .map(event -> event.name() + " " + new String(event.payload(), StandardCharsets.UTF_8))
        .toList();
  }

  /**
   * A Lease that cannot be renewed is tried again, as by kubelets. If this task threw, the executor
   * would not run it again.
   */
  private synchronized void renewAll() {
    try {
      kubelets.forEach(this::renew);
    } catch (KubernetesClientException e) {
      System.out.println("a Lease was not renewed: " + e.getMessage());
    }
  }

  private void renew(String node) {
    fixture
        .client
        .leases()
        .inNamespace("kube-node-lease")
        .resource(
            new LeaseBuilder()
                .withNewMetadata()
                .withName(node)
                .withNamespace("kube-node-lease")
                .endMetadata()
                .withNewSpec()
                .withHolderIdentity(node)
                .withLeaseDurationSeconds(LEASE_SECONDS)
                .withRenewTime(ZonedDateTime.now())
                .endSpec()
                .build())
        .forceConflicts()
        .serverSideApply();
  }

  Node node(String name) {
    return fixture.client.nodes().withName(full(name)).get();
  }

  void patchStatus(String object, String status) {
    fixture.api.kubectl(
        "patch",
        object,
        "-n",
        fixture.namespace,
        "--subresource=status",
        "--type=merge",
        "-p",
        "status: " + status);
  }

  /** As the controller of Jobs does when its pod has succeeded. */
  void complete(Job job) {
    patchStatus(
        "job/" + job.getMetadata().getName(),
        """
        {startTime: "2026-01-01T00:00:00Z", completionTime: "2026-01-01T00:00:01Z", conditions: [\
        {type: SuccessCriteriaMet, status: "True"}, {type: Complete, status: "True"}]}\
        """);
  }

  /** As the controller of Jobs does when its pods have failed too often. */
  void fail(Job job) {
    patchStatus(
        "job/" + job.getMetadata().getName(),
        """
        {startTime: "2026-01-01T00:00:00Z", conditions: [\
        {type: FailureTarget, status: "True"}, {type: Failed, status: "True"}]}\
        """);
  }

  boolean hasTaint(String name, String key) {
    return node(name).getSpec().getTaints().stream().anyMatch(of -> key.equals(of.getKey()));
  }

  String kubectlNode(String name, String path) {
    return fixture.api.kubectl("get", "node", full(name), "-o", "jsonpath=" + path);
  }

  void assertUntouched(String name) {
    var node = node(name);
    assertThat(node.getSpec().getUnschedulable()).isNotEqualTo(Boolean.TRUE);
    assertThat(node.getSpec().getTaints()).noneMatch(of -> of.getKey().contains("kserf"));
    var annotations = node.getMetadata().getAnnotations();
    assertThat(annotations == null ? Set.<String>of() : annotations.keySet())
        .noneMatch(key -> key.startsWith("healing.kserf.io/"));
  }

  SerfHealingPolicyStatus status(String name) {
    var policy = fixture.healingPolicy(name).get();
    return policy == null || policy.getStatus() == null
        ? SerfHealingPolicyStatus.empty()
        : policy.getStatus();
  }

  SerfHealingPolicyStatus awaitPolicy(String name, Predicate<SerfHealingPolicyStatus> wanted) {
    return await().atMost(SOON).until(() -> status(name), wanted);
  }

  SerfHealingPolicyStatus awaitCondition(String name, String type, String reason) {
    return awaitPolicy(
        name,
        status -> status.condition(type).map(Condition::reason).filter(reason::equals).isPresent());
  }

  /** Waits until a node is down and gets no healing for this reason. */
  PendingNode awaitPending(String name, BlockedBy rule) {
    return awaitPolicy(
            name,
            status -> status.pendingNodes().stream().anyMatch(node -> node.blockedBy() == rule))
        .pendingNodes()
        .getFirst();
  }

  /** The healings of all policies of this test, the oldest first. */
  List<SerfHealing> healings() {
    return fixture.client.resources(SerfHealing.class).list().getItems().stream()
        .filter(healing -> healing.getSpec().clusterRef().namespace().equals(fixture.namespace))
        .sorted(Comparator.comparing(healing -> healing.getSpec().startTime()))
        .toList();
  }

  List<SerfFence> fences() {
    return fixture.client.resources(SerfFence.class).list().getItems().stream()
        .filter(fence -> fence.getSpec().clusterRef().namespace().equals(fixture.namespace))
        .toList();
  }

  /** Waits until the message of the only fence contains these words, and returns the message. */
  String awaitFence(String words) {
    return await()
        .atMost(SOON)
        .until(
            () ->
                fences().stream()
                    .flatMap(fence -> fence.statusOrEmpty().condition("Ready").stream())
                    .map(Condition::message)
                    .toList(),
            messages -> messages.size() == 1 && messages.getFirst().contains(words))
        .getFirst();
  }

  /** The latest healing of a policy. */
  Optional<SerfHealing> healing(String policy) {
    return healings().reversed().stream()
        .filter(healing -> healing.getSpec().policy().name().equals(fixture.policyName(policy)))
        .findFirst();
  }

  /**
   * Waits for the status of a policy's latest healing. A failure shows the policy's status, too.
   */
  SerfHealingStatus awaitHealing(String policy, Predicate<SerfHealingStatus> wanted) {
    try {
      return await()
          .atMost(SOON)
          .until(
              () -> healing(policy).map(SerfHealing::getStatus).orElse(SerfHealingStatus.empty()),
              wanted);
    } catch (ConditionTimeoutException e) {
      throw new AssertionError(e.getMessage() + "; the policy has " + status(policy), e);
    }
  }

  SerfHealingStatus awaitSteps(String policy, StepPhase... states) {
    return awaitHealing(
        policy,
        status ->
            status.outcome() == null
                && status.steps().stream()
                    .map(SerfHealingStatus.StepStatus::phase)
                    .toList()
                    .equals(Arrays.asList(states)));
  }

  /** Waits until the detail of a step contains these words. */
  void awaitStepMessage(String policy, String words) {
    awaitHealing(
        policy,
        status ->
            status.steps().stream()
                .anyMatch(step -> step.message() != null && step.message().contains(words)));
  }

  SerfHealingStatus awaitEnd(String policy, HealingOutcome outcome) {
    return awaitHealing(policy, status -> status.outcome() == outcome);
  }

  /** Waits until the healing's status has these entries, each as a reason and a count. */
  void awaitSkipped(String policy, String action, String... entries) {
    awaitHealing(
        policy,
        status ->
            status.skippedPods().stream()
                .filter(pods -> pods.action().equals(action))
                .map(pods -> pods.reason() + " " + pods.count())
                .toList()
                .containsAll(List.of(entries)));
  }
}
