package io.kserf.operator.healing.policy.connections;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.NodeAddress;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.kserf.api.v1alpha1.healing.Diagnosis;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.connections.sync.WatchedNode;
import io.kserf.healing.Healings;
import io.kserf.healing.diagnosis.NodeHealth;
import io.kserf.healing.permission.Permissions;
import io.kserf.swim.Address;
import io.kserf.swim.Cidr;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class WatchedNodesTest {
  private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");
  private static final Permissions PERMISSIONS = Healings.permissionsAt(NOW);
  private static final SerfHealingPolicy POLICY = Healings.policy("mode: Enforce");

  private static NodeHealth withAddresses(NodeHealth health, int number) {
    health.node().getSpec().setPodCIDRs(List.of("10.244.%d.0/24".formatted(number)));
    health
        .node()
        .getStatus()
        .setAddresses(
            List.of(
                new NodeAddress("10.0.0." + number, "InternalIP"),
                new NodeAddress("192.0.2.1", "ExternalIP")));
    return health;
  }

  private static NodeHealth alive(int number) {
    return withAddresses(Healings.alive("n" + number, NOW), number);
  }

  private static NodeHealth lost(int number, Diagnosis diagnosis) {
    return withAddresses(Healings.lost("n" + number, diagnosis, NOW), number);
  }

  private static Pod pod(String node, String ip, String phase, boolean hostNetwork) {
    return new PodBuilder()
        .withNewSpec()
        .withNodeName(node)
        .withHostNetwork(hostNetwork)
        .endSpec()
        .withNewStatus()
        .withPhase(phase)
        .addNewPodIP(ip)
        .endStatus()
        .build();
  }

  @Test
  void aNodeIsListedInAdvanceWithItsPortsAndRanges() {
    assertThat(
            WatchedNodes.of(POLICY, List.of(alive(1)), Set.of(), 7946, null, PERMISSIONS, NOW)
                .values())
        .containsExactly(
            new WatchedNode(
                "n1",
                List.of(Address.parse("10.0.0.1:7946"), Address.parse("10.0.0.1:10250")),
                List.of(Cidr.parse("10.244.1.0/24")),
                true,
                false,
                List.of(25672)));
  }

  @Test
  void nodesThatArePausedExemptOrKnownToBeAliveAreNotWatched() {
    var paused = alive(1);
    paused.node().getMetadata().setAnnotations(Map.of("kserf.io/paused", "true"));
    var exempt = alive(2);
    exempt
        .node()
        .getMetadata()
        .setLabels(Map.of("remediation.medik8s.io/exclude-from-remediation", "true"));
    var nodes =
        List.of(
            paused,
            exempt,
            lost(3, Diagnosis.AGENT_DOWN),
            lost(4, Diagnosis.PARTITIONED),
            lost(5, Diagnosis.NODE_DOWN));
    var pausedPolicy = Healings.policy("{suspend: true}");

    assertThat(WatchedNodes.of(POLICY, nodes, Set.of(), 7946, null, PERMISSIONS, NOW))
        .containsOnlyKeys("n5");
    assertThat(WatchedNodes.of(pausedPolicy, nodes, Set.of(), 7946, null, PERMISSIONS, NOW))
        .isEmpty();
  }

  @Test
  void aNodeThatIsNotWatchedIsListedAsSpared() {
    var watched =
        WatchedNodes.of(
            POLICY, List.of(alive(1)), Set.of("n1", "n2"), 7946, null, PERMISSIONS, NOW);

    assertThat(watched.get("n1").isSpared()).isFalse();
    assertThat(watched.get("n2")).isEqualTo(WatchedNode.spared("n2"));
  }

  @Test
  void withAddressTagsANodeIsProbedOnEveryNetworkOrNotWatched() {
    var policy = Healings.policy("evidence: {addressTags: [storage]}");
    var labelled = alive(1);
    labelled.node().getMetadata().setLabels(Map.of("storage", "172.16.0.1"));

    var watched =
        WatchedNodes.of(
            policy, List.of(labelled, alive(2)), Set.of(), 7946, null, PERMISSIONS, NOW);

    assertThat(watched).containsOnlyKeys("n1");
    assertThat(watched.get("n1").probes()).contains(Address.parse("172.16.0.1:10250"));
  }

  @Test
  void withoutRangesOnlyTheRunningPodsOfASilentNodeAreListed() {
    var pods =
        List.of(
            pod("n", "10.9.0.1", "Running", false),
            pod("n", "10.9.0.2", "Succeeded", false),
            pod("n", "10.0.0.2", "Running", true));

    var watched =
        WatchedNodes.of(
            POLICY,
            List.of(alive(1), lost(2, Diagnosis.UNREACHABLE)),
            Set.of(),
            7946,
            _ -> pods,
            PERMISSIONS,
            NOW);

    assertThat(watched.get("n1").pods()).isEmpty();
    assertThat(watched.get("n2").pods()).containsExactly(Cidr.parse("10.9.0.1"));
  }

  @Test
  void rangesAreTrustedOnlyIfEveryPodIsInTheRangeOfItsOwnNode() {
    var nodes = Map.of("n1", alive(1).node(), "n2", alive(2).node());
    var inRange = pod("n1", "10.244.1.7", "Running", false);

    assertThat(
            WatchedNodes.followsPodCidrs(
                List.of(inRange, pod("n2", "10.0.0.2", "Running", true)), nodes))
        .isTrue();
    assertThat(
            WatchedNodes.followsPodCidrs(
                List.of(inRange, pod("n2", "10.244.1.8", "Running", false)), nodes))
        .isFalse();
    assertThat(WatchedNodes.followsPodCidrs(List.of(), nodes)).isFalse();
  }

  @Test
  void addressesOutsideThePodNetworkAreLeftOut() {
    var policy = Healings.policy("traffic: {resetConnections: {podNetworks: [10.9.0.0/16]}}");
    var nodes = List.of(lost(2, Diagnosis.UNREACHABLE));
    var pods =
        List.of(
            pod("n2", "10.9.0.1", "Running", false), pod("n2", "192.168.0.1", "Running", false));

    assertThat(
            WatchedNodes.of(policy, nodes, Set.of(), 7946, _ -> pods, PERMISSIONS, NOW)
                .get("n2")
                .pods())
        .containsExactly(Cidr.parse("10.9.0.1"));
    assertThat(
            WatchedNodes.of(policy, nodes, Set.of(), 7946, null, PERMISSIONS, NOW).get("n2").pods())
        .isEmpty();
  }

  private static Map<String, WatchedNode> sparing(String mode, List<Integer> ports, int node) {
    var policy =
        Healings.policy(
            "{mode: %s, traffic: {resetConnections: {sparedPorts: %s}}}".formatted(mode, ports));
    return WatchedNodes.of(
        policy, List.of(alive(node)), Set.of("n1", "n2"), 7946, null, PERMISSIONS, NOW);
  }

  @Test
  void aPortIsSparedIfAnyPolicyInTheNodesStrongestModeSparesIt() {
    var lists =
        List.of(
            sparing("Enforce", List.of(2), 1),
            sparing("Observe", List.of(3), 1),
            sparing("Enforce", List.of(1), 1),
            sparing("Enforce", List.of(), 2));

    var merged = WatchedNodes.merge(lists);

    assertThat(merged.get("n1").sparedPorts()).containsExactly(1, 2);
    assertThat(merged.get("n2").sparedPorts()).isEmpty();
    assertThat(WatchedNodes.merge(lists.reversed())).isEqualTo(merged);
  }

  @Test
  void aNodeWithMoreSparedPortsThanFitIntoARuleIsSparedEntirely() {
    var lists = new ArrayList<Map<String, WatchedNode>>();
    for (int port = 1; port <= WatchedNode.MAX_SPARED_PORTS + 2; port++) {
      lists.add(sparing("Enforce", List.of(port), 1));
    }

    assertThat(WatchedNodes.merge(lists).get("n1").isSpared()).isTrue();
  }

  @Test
  void eachNodeGetsTheStrongestModeOfThePoliciesThatWatchIt() {
    var all = Set.of("n1", "n2", "n3");
    var enforced = WatchedNodes.of(POLICY, List.of(alive(1)), all, 7946, null, PERMISSIONS, NOW);
    var observed =
        WatchedNodes.of(
            Healings.policy("mode: Observe"),
            List.of(alive(1), alive(2)),
            all,
            7946,
            null,
            PERMISSIONS,
            NOW);

    assertThat(observed.values()).noneMatch(WatchedNode::isEnforced);
    assertThat(WatchedNodes.merge(List.of(enforced, observed)))
        .isEqualTo(WatchedNodes.merge(List.of(observed, enforced)))
        .containsValues(enforced.get("n1"), observed.get("n2"), WatchedNode.spared("n3"));
  }
}
