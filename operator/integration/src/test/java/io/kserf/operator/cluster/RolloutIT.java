package io.kserf.operator.cluster;

import static io.kserf.operator.agents.FakeAgent.alive;
import static io.kserf.operator.agents.FakeAgent.member;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.api.v1alpha1.cluster.SerfClusterStatus;
import io.kserf.api.v1alpha1.cluster.UpdateStatus;
import io.kserf.binaries.Patience;
import io.kserf.operator.agents.FakeAgent;
import io.kserf.operator.fixtures.ClusterFixture;
import io.kserf.operator.fixtures.DenyPolicy;
import io.kserf.operator.fixtures.OperatorFixture;
import io.kserf.operator.fixtures.OwnOperator;
import io.kserf.rpc.protocol.RpcMember;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Updates of the agents at a real API server; the test does the work of the DaemonSet controller
 * and of kubelets.
 */
@Tag("full")
class RolloutIT {
  private static final Duration SOON = Patience.DEADLINE;

  @RegisterExtension final OperatorFixture operatorFixture = new OperatorFixture();

  private ClusterFixture fixture;
  private final Map<String, FakeAgent> agents = new TreeMap<>();

  @BeforeEach
  void enter() {
    fixture = operatorFixture.clusterFixture();
  }

  @Test
  @OwnOperator
  void agentsAreReplacedOneZoneAtATimeAlsoByAnOperatorThatWasRestarted() {
    gossipCluster("", Map.of("a", "z2", "b", "z1", "c", "z1"));

    update("agent: {logLevel: Debug}");

    var order = new ArrayList<String>();
    while (order.size() < 3) {
      var next = awaitDying();
      if (order.size() == 1) {
        // The next operator continues the update.
        operatorFixture.stopOperator();
        operatorFixture.startOperator();
      }
      assertThat(dyingAgents()).as("one at a time").containsExactly(next);
      order.add(next);
      var back = comeBackAlone(next);
      // The pod is ready, but its agent is not in the cluster yet.
      int updated = order.size();
      var waiting =
          awaitUpdate(
              update -> update.waitingFor().equals(List.of(next)) && update.updated() == updated);
      assertThat(fixture.status().condition("Reconciling").orElseThrow().message())
          .contains(updated + " of 3 agents", "zone " + waiting.zone(), "waiting for " + next);
      await()
          .during(Duration.ofSeconds(3))
          .atMost(SOON)
          .untilAsserted(() -> assertThat(fixture.fakeNodes.dying()).isEmpty());
      agents.put(next, back);
      allAgentsSee(Set.of());
    }

    assertThat(order.stream().map(this::shortName)).containsExactly("b", "c", "a");
    fixture.awaitStatus(
        SOON,
        status ->
            status.update() == null
                && status
                    .condition("Reconciling")
                    .filter(c -> c.reason().equals("UpToDate"))
                    .isPresent());
    assertThat(fixture.eventNotes("MemberFailed")).as("no member failed").isEmpty();
  }

  @Test
  void anAgentThatDoesNotComeBackHaltsTheUpdateAndIsNamed() {
    gossipCluster("agent: {update: {timeout: 1s}}", Map.of("a", "z1", "b", "z1"));

    update("agent: {logLevel: Debug, update: {timeout: 1s}}");
    var first = awaitDying();
    fixture.fakeNodes.end(agents.remove(first));
    allAgentsSee(Set.of(first));

    var status = fixture.awaitStatus(SOON, now -> says(now, "Degraded", "UpdateStalled"));
    assertThat(status.condition("Degraded").orElseThrow().message())
        .contains(first, "was replaced and is not alive in the cluster again");
    assertThat(says(status, "Reconciling", "UpdateStalled")).isTrue();
    assertThat(fixture.fakeNodes.dying()).isEmpty();

    agents.put(first, fixture.fakeNodes.agent(first));
    allAgentsSee(Set.of());

    var second = awaitDying();
    assertThat(second).as("it goes on").isNotEqualTo(first);
    agents.put(second, comeBackAlone(second));
    allAgentsSee(Set.of());
    fixture.awaitStatus(SOON, now -> !says(now, "Degraded", "UpdateStalled"));
  }

  @Test
  void whereTheApiServerRefusesToDeletePodsMembersAreStillWatched() {
    gossipCluster("", Map.of("a", "z1", "b", "z1"));
    var rule = "{apiGroups: [''], apiVersions: [v1], operations: [DELETE], resources: [pods]}";
    try (var _ =
        new DenyPolicy(fixture, "pods", rule, "{expression: 'false', message: pods stay}")) {
      await().atMost(SOON).until(this::podsStay);

      update("agent: {logLevel: Debug}");

      var refused = fixture.awaitStatus(SOON, now -> says(now, "Degraded", "ObjectRejected"));
      assertThat(refused.condition("Degraded").orElseThrow().message()).contains("pods stay");
      allAgentsSee(Set.of(agents.keySet().iterator().next()));
      fixture.awaitStatus(SOON, now -> now.memberCounts().left() == 1);
      allAgentsSee(Set.of());
    }
    assertThat(awaitDying()).isNotEmpty();
  }

  private boolean podsStay() {
    return fixture
        .api
        .tryKubectl(
            "delete", "pods", "--all", "--dry-run=server", "--namespace=" + fixture.namespace)
        .isEmpty();
  }

  @Test
  void kubectlRolloutRestartReplacesTheAgentsOneByOne() {
    gossipCluster("", Map.of("a", "z1", "b", "z2"));

    fixture.api.kubectl(
        "rollout", "restart", "daemonset/fleet-agent", "--namespace=" + fixture.namespace);
    fixture.fakeNodes.controllerHasSeenTheDaemonSet();

    var first = awaitDying();
    assertThat(shortName(first)).isEqualTo("a");
    agents.put(first, comeBackAlone(first));
    allAgentsSee(Set.of());
    assertThat(shortName(awaitDying())).isEqualTo("b");
  }

  @Test
  void whileSuspendedNoAgentIsReplaced() {
    gossipCluster("", Map.of("a", "z1", "b", "z1"));
    update("agent: {logLevel: Debug}");
    var first = awaitDying();

    fixture.cluster("agent: {logLevel: Debug}\n  suspend: true");
    fixture.awaitStatus(SOON, now -> says(now, "Reconciling", "Suspended"));
    agents.put(first, comeBackAlone(first));
    allAgentsSee(Set.of());
    fixture.awaitStatus(
        SOON,
        now ->
            Optional.ofNullable(now.update())
                .filter(update -> update.updated() == 1 && update.waitingFor().isEmpty())
                .isPresent());

    assertThat(fixture.fakeNodes.dying()).isEmpty();

    fixture.cluster("agent: {logLevel: Debug}\n  suspend: false");

    assertThat(awaitDying()).isNotEqualTo(first);
  }

  /** Agents that see each other alive, made from the newest template. */
  private void gossipCluster(String spec, Map<String, String> zones) {
    new TreeMap<>(zones).forEach(fixture.fakeNodes::node);
    fixture.cluster(spec);
    zones.keySet().stream()
        .map(name -> fixture.namespace + "-" + name)
        .forEach(node -> agents.put(node, fixture.fakeNodes.agent(node)));
    allAgentsSee(Set.of());
    fixture.fakeNodes.controllerHasSeenTheDaemonSet();
    fixture.awaitStatus(
        SOON,
        status ->
            ClusterFixture.has(status, zones.size(), 0) && says(status, "Reconciling", "UpToDate"));
  }

  /**
   * Applies a spec that changes the pod template, and marks the change as seen by the controller.
   */
  private void update(String spec) {
    var before = mark();
    fixture.cluster(spec);
    await().atMost(SOON).until(() -> !mark().equals(before));
    fixture.fakeNodes.controllerHasSeenTheDaemonSet();
  }

  private String mark() {
    return fixture
        .client
        .apps()
        .daemonSets()
        .inNamespace(fixture.namespace)
        .withName("fleet-agent")
        .get()
        .getSpec()
        .getTemplate()
        .getMetadata()
        .getAnnotations()
        .get("kserf.io/template");
  }

  private String awaitDying() {
    return await().atMost(SOON).until(this::dyingAgents, list -> !list.isEmpty()).getFirst();
  }

  private List<String> dyingAgents() {
    return fixture.fakeNodes.dying();
  }

  /** Stops the old pod and starts a new one, which no agent has seen in the cluster yet. */
  private FakeAgent comeBackAlone(String node) {
    fixture.fakeNodes.end(agents.remove(node));
    allAgentsSee(Set.of(node));
    return fixture.fakeNodes.agent(node, view(Set.of(node)));
  }

  private void allAgentsSee(Set<String> left) {
    agents.values().forEach(agent -> agent.sees(view(left)));
  }

  private RpcMember[] view(Set<String> left) {
    return Stream.concat(agents.keySet().stream(), left.stream())
        .distinct()
        .map(name -> left.contains(name) ? member(name, "left", Map.of()) : alive(name))
        .toArray(RpcMember[]::new);
  }

  private UpdateStatus awaitUpdate(Predicate<UpdateStatus> wanted) {
    return fixture
        .awaitStatus(SOON, now -> Optional.ofNullable(now.update()).filter(wanted).isPresent())
        .update();
  }

  private String shortName(String node) {
    return node.substring(node.lastIndexOf('-') + 1);
  }

  private static boolean says(SerfClusterStatus status, String type, String reason) {
    return status.condition(type).filter(c -> c.reason().equals(reason)).isPresent();
  }
}
