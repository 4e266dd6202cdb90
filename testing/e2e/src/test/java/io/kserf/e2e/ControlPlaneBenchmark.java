package io.kserf.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.binaries.Repository;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Measures how soon the pods of a dead control plane node leave the EndpointSlices, first with
 * Kubernetes alone and then with Kserf on the same cluster. Run it with {@code kserf-bench
 * control-plane}.
 */
final class ControlPlaneBenchmark {
  private static final int CUTS = Integer.getInteger("control-plane.cuts", 10);
  private static final int BASELINE_CUTS = Integer.getInteger("control-plane.baseline", 5);

  /**
   * The components that the dead node leads: etcd, the controller-manager, the scheduler or the
   * operators.
   */
  private enum Role {
    NOTHING("nothing", 0.1),
    EVERYTHING("everything", 0.08);

    final String label;
    final double goal;

    Role(String label, double goal) {
      this.label = label;
      this.goal = goal;
    }
  }

  private final Fleet fleet = Fleet.withoutKserf(3);
  private final Map<Role, List<MeasuredCut>> alone = new EnumMap<>(Role.class);
  private final Map<Role, List<MeasuredCut>> withKserf = new EnumMap<>(Role.class);
  private String previousNode = "";

  @AfterEach
  void stopTheCluster() {
    fleet.close();
  }

  @Test
  void powerCuts() {
    assertThat(fleet.operators()).as("operators on a cluster that was kept").isEmpty();
    startTheApplication();
    for (var role : Role.values()) {
      alone.put(role, new ArrayList<>());
      withKserf.put(role, new ArrayList<>());
    }
    try {
      for (var role : Role.values()) {
        for (int i = 0; i < BASELINE_CUTS; i++) {
          cutWithKubernetesAlone(role);
        }
      }
      installKserf();
      for (var role : Role.values()) {
        for (int i = 0; i < CUTS; i++) {
          cutWithKserf(role);
        }
      }
    } finally {
      printSummary();
    }
    assertThat(failedCuts()).as("cuts without healing, or with an operator's exit").isZero();
  }

  private void startTheApplication() {
    var namespace = new NamespaceBuilder().withNewMetadata().withName(Fleet.NAMESPACE);
    fleet.api.resource(namespace.endMetadata().build()).serverSideApply();
    fleet.kubectl("apply", "-f", Repository.path("testing/e2e/hello.yaml").toString());
  }

  private void installKserf() {
    fleet.installKserf();
    fleet.apply("report-lost-nodes.yaml");
    fleet.patch(
        "serfhealingpolicy/report",
        "spec: {steps: [taint: {}], recovery: {stableFor: 1s}, limits: {cooldown: 0s}}");
    fleet.times.until("installed: all agents alive", fleet::isSettled);
  }

  private void cutWithKubernetesAlone(Role role) {
    awaitAllEndpoints();
    var node = assignRole(role);
    var cut = MeasuredCut.of(fleet, node, false);
    alone.get(role).add(cut);
    System.out.printf(
        "    Kubernetes alone, %s led %-10s  out of the EndpointSlices %5.1f s%n",
        node, role.label, cut.outOfService());
  }

  private void cutWithKserf(Role role) {
    await("all healings have ended")
        .atMost(Duration.ofMinutes(3))
        .pollInterval(Duration.ofMillis(500))
        .ignoreExceptions()
        .until(this::isKserfIdle);
    awaitAllEndpoints();
    var node = assignRole(role);
    var cut = MeasuredCut.of(fleet, node, true);
    withKserf.get(role).add(cut);
    System.out.printf(
        "    Kserf, %s led %-10s  out of the EndpointSlices %5.1f s (%.3f), taint %5.1f s,"
            + " %d connections lost%s%s%n",
        node,
        role.label,
        cut.outOfService(),
        ratio(role, cut),
        cut.taint(),
        cut.connections(),
        cut.isHealed() ? "" : ", NOT HEALED",
        cut.operatorExited() ? ", A LIVING OPERATOR EXITED" : "");
  }

  private boolean isKserfIdle() {
    return fleet.isWhole()
        && fleet.nodes().stream()
            .allMatch(
                node ->
                    !fleet.isTainted(node) && fleet.condition(node, "SerfReachable").equals("True"))
        && fleet.api.resources(SerfHealing.class).list().getItems().stream()
            .allMatch(healing -> healing.getStatus().outcome() != null);
  }

  private void awaitAllEndpoints() {
    await("a ready pod on each node")
        .atMost(Duration.ofMinutes(3))
        .until(() -> fleet.endpoints("hello").containsAll(fleet.nodes()));
  }

  /**
   * Returns the node to power off next. It is never the previous node, because no operator is
   * connected to that node's new API server yet.
   */
  private String assignRole(Role role) {
    var operatorLeader = fleet.leaseHolders().get(Fleet.OPERATOR);
    var candidate =
        fleet.nodes().stream()
            .filter(node -> !node.equals(previousNode) && !node.equals(operatorLeader))
            .findFirst()
            .orElseThrow();
    if (role == Role.NOTHING) {
      fleet.moveLeadersFrom(candidate);
      previousNode = candidate;
    } else {
      previousNode = operatorLeader == null ? candidate : operatorLeader;
      fleet.cluster.moveLeadersTo(previousNode);
    }
    assertThat(fleet.leaders().values())
        .as("%s leads %s", previousNode, role.label)
        .allMatch(leader -> leader.equals(previousNode) == (role == Role.EVERYTHING));
    return previousNode;
  }

  private void printSummary() {
    System.out.printf(
        "%ncuts in which healing did not happen, or a living operator exited: %d of %d"
            + " (the goal is 0)%n",
        failedCuts(), withKserf.values().stream().mapToInt(List::size).sum());
    for (var role : Role.values()) {
      var cuts = withKserf.get(role);
      System.out.printf("%nthe dead node led %s%n", role.label);
      printRow(
          "Kubernetes alone: EndpointSlices, s",
          "%.1f",
          alone.get(role),
          MeasuredCut::outOfService);
      printRow("Kserf: EndpointSlices, s", "%.1f", cuts, MeasuredCut::outOfService);
      printRow(
          "ratio (the goal is at most " + role.goal + ")", "%.3f", cuts, cut -> ratio(role, cut));
      printRow("Kserf: taint, s", "%.1f", cuts, MeasuredCut::taint);
    }
  }

  private static void printRow(
      String name, String format, List<MeasuredCut> cuts, ToDoubleFunction<MeasuredCut> value) {
    System.out.printf(
        "  %-36s median %6s, worst %6s; each cut: %s%n",
        name,
        format.formatted(Times.median(cuts, value)),
        format.formatted(cuts.stream().mapToDouble(value).max().orElse(Double.NaN)),
        cuts.stream()
            .map(cut -> format.formatted(value.applyAsDouble(cut)))
            .collect(Collectors.joining(" ")));
  }

  private long failedCuts() {
    return withKserf.values().stream()
        .flatMap(List::stream)
        .filter(cut -> !cut.isHealed() || cut.operatorExited())
        .count();
  }

  private double ratio(Role role, MeasuredCut cut) {
    return cut.outOfService() / Times.median(alone.get(role), MeasuredCut::outOfService);
  }
}
