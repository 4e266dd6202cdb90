package io.kserf.playground;

import static io.kserf.playground.Playground.awaitThat;
import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.operator.healing.fence.StubBmc;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * The main path of every custom resource, in the playground: a real API server with its
 * controllers, the packaged operator and real agents. {@link PlaygroundIT} has the long scenarios.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ResourceLock(Playground.LOCK)
@Order(1)
class MainPathIT {
  private static final String FENCING_POLICY =
      """
      apiVersion: kserf.io/v1alpha1
      kind: SerfHealingPolicy
      metadata: {name: fence}
      spec:
        clusterRef: {namespace: kserf-system, name: fleet}
        mode: Enforce
        recovery: {stableFor: 1s}
        steps:
          - taint: {}
          - after: 0s
            fence: {methods: [{redfish: {secretRef: {name: bmc-$(KSERF_NODE)}}}]}
      """;

  private static Playground playground;

  /** Failsafe does not count tests that are skipped in {@code @BeforeAll}. */
  @BeforeEach
  void up() {
    if (playground == null) {
      playground = Playground.startOnThisMachine("main-path");
    }
  }

  @AfterAll
  static void down() {
    if (playground != null) {
      playground.close();
    }
  }

  @Test
  @Order(1)
  void aSerfClusterStartsAgentsAndShowsTheirMembers() {
    String table = playground.kubectl("get", "serfclusters");

    assertThat(table.lines().findFirst().orElseThrow().split("\\s+"))
        .containsExactly("NAME", "READY", "ALIVE", "FAILED", "REASON", "UPDATED", "AGE");
    assertThat(table.lines().skip(1).findFirst().orElseThrow()).matches("fleet +\\S+ +3 +0 .*");
    awaitThat("it is ready", () -> playground.condition("Ready", "status").equals("True"));
    awaitThat("no reason is shown", () -> playground.status("reason").isEmpty());
    assertThat(playground.kubectl("describe", "serfcluster", "fleet"))
        .containsPattern("(?s)Members:.* node-1\n.* node-2\n.* node-3\n");
    playground.awaitField("serfmemberslices", "{.items[*].members[*].name}", "(node-\\d ?){3}");
  }

  @Test
  @Order(2)
  void aSerfEventIsBroadcastAndASerfQueryIsAnswered() {
    new Samples(playground).checkMessages();
  }

  @Test
  @Order(3)
  void aSerfHandlerDeliversAnEventAndAQueryToEveryPodAsTheGuideShows() {
    var guide = new EventGuide(playground);
    try {
      guide.sendAnEventAndAQuery();
    } finally {
      guide.cleanUp();
    }
  }

  @Test
  @Order(4)
  void aMemberOutsideKubernetesBecomesAnEndpointOfASerfService() {
    new Samples(playground).checkService();
  }

  @Test
  @Order(5)
  void aNodeThatDiesIsHealedAndFencedAndEverythingIsUndoneWhenItIsBack() throws IOException {
    try (var bmc = new StubBmc("localhost")) {
      List.of("node-1", "node-2", "node-3").forEach(node -> addMachine(bmc, node));
      playground.shell("kubectl apply -k deploy/healing");
      playground.shell("kubectl apply -f - <<'EOF'\n" + FENCING_POLICY + "EOF");
      playground.awaitCondition("serfhealingpolicy/fence", "FencingReady");
      playground.awaitCondition("serfhealingpolicy/fence", "HealingAllowed");

      playground.shell("deploy/local/node off node-2");

      playground.awaitField("serffences", "{.items[*].status.phase}", "On");
      assertThat(bmc.resets).containsExactly("node-2 ForceOff", "node-2 On");
      assertThat(taintsOf("node-2"))
          .contains(
              "status-taint.cluster-autoscaler.kubernetes.io/kserf-unreachable",
              "node.kubernetes.io/out-of-service");

      playground.shell("deploy/local/node on node-2");

      playground.awaitField("serfhealings", "{.items[*].status.outcome}", "Recovered");
      playground.awaitField("serffences", "{.items[*].status.phase}", "Done");
      awaitThat("the taints are removed", () -> taintsOf("node-2").isEmpty());
      assertThat(bmc.resets).hasSize(2);
    }
  }

  private static void addMachine(StubBmc bmc, String node) {
    bmc.uuids.put(node, "");
    var command = new ArrayList<>(List.of("create", "secret", "generic", "bmc-" + node));
    command.add("--from-literal=system=" + node);
    bmc.secret().forEach((key, value) -> command.add("--from-literal=" + key + "=" + value));
    playground.kubectl(command.toArray(String[]::new));
  }

  private static String taintsOf(String node) {
    return playground.kubectl("get", "node", node, "-o", "jsonpath={.spec.taints[*].key}");
  }
}
