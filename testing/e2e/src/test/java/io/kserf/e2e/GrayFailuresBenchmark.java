package io.kserf.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Test;

/**
 * Measures the sample gray-failures.yaml beside Kubernetes alone. Run it with {@code kserf-bench
 * faults}.
 */
final class GrayFailuresBenchmark {
  static final Optional<String> SAMPLE = Optional.of("gray-failures.yaml");
  private static final String FAILING = FaultsBenchmark.NODES.failing();
  private static final Duration FAULT_TIME = Duration.ofMinutes(2);
  private static final Duration IDLE_TIME = Duration.ofMinutes(1);
  private static final Duration CHURN_TIME =
      Duration.ofMinutes(Integer.getInteger("faults.churn-minutes", 30));
  private static final String DEFAULT_DENY =
      "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny}, spec: {podSelector: {}}}";

  private Fleet fleet;
  private Drill drill;

  /** Most cases are kinds of {@code cluster degrade}. */
  private enum Case {
    NO_FORWARDING,
    CUT_FROM,
    NO_NEW_CONNECTIONS,
    ONLY_API_SERVER,
    PACKET_LOSS,
    HUNG_KUBELET,
    ALL_NODES,
    FIREWALL,
    HOST_FIREWALL,
    LARGE_PACKETS,
    STOPPED_KUBE_PROXY,
    HUNG_RUNTIME,
    IDLE,
    CHURN;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  @Test
  void grayFailuresAreNamedAndHealthyNodesAreLeftAlone() throws InterruptedException {
    var cases = FaultsBenchmark.selected(Case.values(), "faults.gray");
    assumeFalse(cases.isEmpty());
    try (var started = Fleet.withoutKserf(5)) {
      fleet = started;
      FaultsBenchmark.installKserf(fleet);
      try (var running =
          new Drill(fleet, FaultsBenchmark.NODES, List.of(Workload.REPLICAS, Workload.SINGLE))) {
        drill = running;
        for (var each : cases) {
          run(each);
        }
      }
    }
  }

  private void run(Case each) throws InterruptedException {
    switch (each) {
      case NO_FORWARDING -> compare(each, "reach node-5, but none reaches its pods");
      case CUT_FROM -> compare(each, "node-1 cannot reach the pods of node-5");
      case NO_NEW_CONNECTIONS, ONLY_API_SERVER -> compare(each, "node-5 is running, but none");
      case PACKET_LOSS -> compare(each, "packets to node-5");
      case HUNG_KUBELET -> compare(each, "agent of node-5 answers, but its kubelet");
      case ALL_NODES -> drill.measure(SAMPLE, this::breakAllNodes);
      case FIREWALL -> drill.measure(SAMPLE, this::blockUnusedPorts);
      case HOST_FIREWALL -> blockAllProbes();
      case LARGE_PACKETS -> drill.measure(SAMPLE, () -> timeHealing(each, "LargePacketsLost"));
      case STOPPED_KUBE_PROXY ->
          drill.measure(SAMPLE, () -> timeHealing(each, "ServicesUnreachable"));
      case HUNG_RUNTIME -> drill.measure(SAMPLE, () -> timeHealing(each, "NotReady"));
      case IDLE -> compareIdleAgents();
      case CHURN -> drill.measure(SAMPLE, this::churn);
    }
  }

  private void compare(Case fault, String sentence) throws InterruptedException {
    for (var sample : List.of(SAMPLE, Optional.<String>empty())) {
      drill
          .measure(sample, () -> degrade(fault, sample.map(_ -> sentence)))
          .forEach(
              (workload, losses) ->
                  fleet.times.note(
                      "%s, %s, %s"
                          .formatted(
                              fault, workload.description, sample.orElse("Kubernetes alone")),
                      "of %d requests, %d failed and %d were slow"
                          .formatted(losses.requests(), losses.failed(), losses.slow())));
    }
  }

  private void degrade(Case fault, Optional<String> sentence) throws InterruptedException {
    var command = "degrade FAILING " + fault + (fault == Case.CUT_FROM ? " CLIENT" : "");
    fleet.cluster.command(FaultsBenchmark.NODES.fillIn(command).split(" ", -1));
    var end = Instant.now().plus(FAULT_TIME);
    try {
      sentence.ifPresent(
          it -> fleet.times.until(fault + ": named", () -> fleet.grayFailure().contains(it)));
      Thread.sleep(Duration.between(Instant.now(), end));
    } finally {
      fleet.cluster.command("degrade", FAILING, "none");
    }
  }

  /** The drill's clients send small requests from another node, so only times are measured. */
  private void timeHealing(Case fault, String reason) {
    fleet.times.until(
        fault + ": all probes pass", () -> fleet.grayFailure().endsWith("nodes are probed"));
    fleet.cluster.command("degrade", FAILING, fault.toString());
    try {
      var race =
          fleet
              .times
              .after(fault.toString())
              .expect("named", () -> fleet.grayFailure().matches(reason + ": .*" + FAILING + ".*"))
              .expect("tainted", this::isTainted);
      if (fault == Case.STOPPED_KUBE_PROXY) {
        fleet.kubectl.run(
            List.of("-n", Drill.NAMESPACE, "rollout", "restart", "deployment/single"));
      } else if (fault == Case.HUNG_RUNTIME) {
        race.expect("not Ready", () -> !fleet.condition(FAILING, "Ready").equals("True"));
      }
      race.await();
      if (fault == Case.HUNG_RUNTIME) {
        fleet.times.note(
            fault + ": named after the condition Ready changed",
            String.format(
                Locale.ROOT, "%.1f s", race.seconds("named") - race.seconds("not Ready")));
      }
      assertThat(fleet.nodes())
          .filteredOn(node -> !fleet.condition(node, "SerfDegraded").isEmpty())
          .containsExactly(FAILING);
    } finally {
      fleet.cluster.command("degrade", FAILING, "none");
    }
    fleet.times.until(fault + ": repaired, taint removed", () -> !isTainted());
  }

  private boolean isTainted() {
    return fleet.api.nodes().withName(FAILING).require().getSpec().getTaints().stream()
        .anyMatch(taint -> taint.getKey().endsWith("degraded"));
  }

  /**
   * The operator's pods keep their connections to the API server and the agents, or it could not
   * report.
   */
  private void breakAllNodes() throws InterruptedException {
    var start = Instant.now();
    degradeAll("no-new-pod-connections");
    try {
      fleet.times.until(
          "all nodes: warned", () -> fleet.grayFailure().startsWith("WidespreadFailure"));
      Thread.sleep(FAULT_TIME);
    } finally {
      degradeAll("none");
    }
    assertThat(warningsSince(start)).singleElement().asString().startsWith("WidespreadFailure");
    assertThat(fleet.api.resources(SerfHealing.class).list().getItems()).isEmpty();
  }

  /** The node's canary falls silent, but its applications work. */
  private void blockUnusedPorts() throws InterruptedException {
    var start = Instant.now();
    degrade(Case.FIREWALL, Optional.empty());
    var warnings = warningsSince(start);
    fleet.times.note("firewall", "warnings: " + warnings);
    assertThat(warnings).isEmpty();
  }

  /** The node looks degraded, but its applications work, and must lose nothing. */
  private void blockAllProbes() throws InterruptedException {
    var losses =
        drill.measure(
            SAMPLE, () -> degrade(Case.HOST_FIREWALL, Optional.of("none reaches its pods")));
    fleet.times.note("host-firewall", losses.toString());
    assertThat(losses.values()).allMatch(it -> it.failed() == 0 && it.slow() == 0);
  }

  private void degradeAll(String kind) {
    fleet.nodes().forEach(node -> fleet.cluster.command("degrade", node, kind));
  }

  private List<String> warningsSince(Instant start) {
    return fleet.api.events().v1().events().inAnyNamespace().list().getItems().stream()
        .filter(
            it ->
                it.getRegarding().getKind().startsWith("SerfHealing")
                    && it.getType().equals("Warning"))
        .filter(it -> Instant.parse(it.getEventTime().getTime()).isAfter(start))
        .map(it -> it.getReason() + ": " + it.getNote())
        .toList();
  }

  /** The setting alternates, because the agents' CPU time falls as their code is compiled. */
  private void compareIdleAgents() throws InterruptedException {
    drill.measure(
        SAMPLE,
        () -> {
          long with = idleMillis(true);
          long without = idleMillis(false) + idleMillis(false);
          with += idleMillis(true);
          fleet.times.note(
              "CPU time of idle agents",
              "%d ms with grayFailures, %d ms without: %.2f"
                  .formatted(with, without, with / (double) without));
        });
  }

  private long idleMillis(boolean isEnabled) throws InterruptedException {
    fleet.patch(
        "serfhealingpolicy/gray-failures",
        "spec: {grayFailures: {enabled: %b}}".formatted(isEnabled));
    await()
        .atMost(FAULT_TIME)
        .until(
            () ->
                fleet.pods("kserf-canary").isEmpty() != isEnabled
                    && fleet.grayFailure().startsWith("NoneFound") == isEnabled);
    long before = agentCpuMillis();
    Thread.sleep(IDLE_TIME);
    return agentCpuMillis() - before;
  }

  private static long agentCpuMillis() {
    return ProcessHandle.allProcesses()
        .map(ProcessHandle::info)
        .filter(it -> it.commandLine().orElse("").contains(" agent -config-dir /etc/kserf/"))
        .mapToLong(it -> it.totalCpuDuration().orElseThrow().toMillis())
        .sum();
  }

  /** The NetworkPolicy has an effect only if a policy controller runs. */
  private void churn() {
    var start = Instant.now();
    var end = start.plus(CHURN_TIME);
    var deny = new KubernetesSerialization().unmarshal("---\n" + DEFAULT_DENY, NetworkPolicy.class);
    var namespaces = List.of(Drill.NAMESPACE, Fleet.NAMESPACE);
    degradeAll("light-loss");
    for (int i = 0; i < Runtime.getRuntime().availableProcessors(); i++) {
      Thread.ofPlatform().daemon().start(() -> spinUntil(end));
    }
    int rounds = 0;
    for (; Instant.now().isBefore(end); rounds++) {
      retry(() -> fleet.cluster.command("up", "6"));
      namespaces.forEach(it -> retry(fleet.api.resource(deny).inNamespace(it)::serverSideApply));
      restart(Drill.NAMESPACE, "deployments");
      namespaces.forEach(it -> retry(fleet.api.resource(deny).inNamespace(it)::delete));
      restart(Fleet.NAMESPACE, "daemonsets", "--selector=app.kubernetes.io/name=kserf-canary");
      retry(
          () -> fleet.kubectl("drain", "node-6", "--ignore-daemonsets", "--delete-emptydir-data"));
      fleet.cluster.command("node", "shutdown", "node-6");
      retry(() -> fleet.kubectl("delete", "--ignore-not-found", "node/node-6"));
    }
    degradeAll("none");
    var warnings = warningsSince(start);
    fleet.times.note(
        "%d rounds of churn in %d minutes"
            .formatted(rounds, Duration.between(start, Instant.now()).toMinutes()),
        "warnings: " + warnings);
    assertThat(warnings).noneMatch(it -> it.matches(".*: node node-[1-5]:.*"));
  }

  private void restart(String namespace, String... objects) {
    for (var verb : List.of("restart", "status")) {
      var words =
          Stream.concat(Stream.of("-n", namespace, "rollout", verb), Stream.of(objects)).toList();
      retry(() -> fleet.kubectl.run(words));
    }
  }

  /** The overloaded control plane may fail some requests. */
  private static void retry(ThrowingRunnable request) {
    await().atMost(Duration.ofMinutes(10)).ignoreExceptions().untilAsserted(request);
  }

  private static void spinUntil(Instant end) {
    while (Instant.now().isBefore(end)) {
      Thread.onSpinWait();
    }
  }
}
