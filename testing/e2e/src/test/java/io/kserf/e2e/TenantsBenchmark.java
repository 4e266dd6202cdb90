package io.kserf.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.GenericKubernetesResourceBuilder;
import io.kserf.api.v1alpha1.messages.HandlerResults;
import io.kserf.api.v1alpha1.messages.SerfEvent;
import io.kserf.binaries.Repository;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Measures how soon a ConfigMap takes effect, and what a namespace that floods the operator costs
 * the others. Run it with {@code kserf-bench tenants}.
 */
@TestMethodOrder(MethodOrderer.MethodName.class)
final class TenantsBenchmark {
  private static final int RUNS = Integer.getInteger("tenants.runs", 3);
  private static final String WORKER = "node-4";
  private static final String FLOOD = "flood";

  private static Fleet fleet;

  @BeforeAll
  static void install() {
    fleet = Fleet.withoutKserf(4);
    fleet.nodes().forEach(node -> fleet.cluster.setSyncFrequency(node, "1m"));
    fleet.installKserf(
        "--set-json=operator.nodeSelector={\"node-role.kubernetes.io/control-plane\": \"\"}");
    Reloads.enableReloader(fleet);
    fleet.kubectl("apply", "-f", Repository.path("testing/e2e/hello.yaml").toString());
    fleet.times.until("installed: all agents alive", fleet::isSettled);
  }

  @AfterAll
  static void stopTheCluster() {
    fleet.close();
  }

  @Test
  void configMap() {
    try (var reloads = new Reloads(fleet)) {
      var prometheus = reloads.start(Server.PROMETHEUS);
      double withKserf = reloadTime(prometheus);

      prometheus.kubectl("delete", "serfhandler/prometheus");
      var alone = new ArrayList<Double>();
      for (int run = 0; run < RUNS; run++) {
        alone.add(
            prometheus.secondsUntil(
                "without Kserf: in all volumes", prometheus::mounted, "alone" + run));
      }
      noteRatio(
          "loaded with Kserf / mounted without (the goal is at most 0.05)",
          withKserf,
          median(alone));
    }
  }

  @Test
  void eventsWhileANodeHangs() {
    var cluster = Map.of("name", "fleet");
    create(
        Fleet.NAMESPACE,
        1,
        "kserf.io/v1alpha1",
        "SerfHandler",
        "spec",
        _ ->
            Map.of(
                "clusterRef",
                cluster,
                "events",
                List.of(Map.of("type", "User")),
                "podSelector",
                Map.of("matchLabels", Map.of("app", "hello")),
                "http",
                Map.of("port", 8080)));
    fleet.kubectl("wait", "--for=jsonpath={.status.pods.reachable}=4", "serfhandler/n0");
    fleet.cluster.command("node", "pause", WORKER);
    try {
      var race = fleet.times.after("50 events while a node hangs");
      create(
          Fleet.NAMESPACE,
          50,
          "kserf.io/v1alpha1",
          "SerfEvent",
          "spec",
          _ -> Map.of("clusterRef", cluster, "name", "deploy"));
      var events = fleet.api.resources(SerfEvent.class).inNamespace(Fleet.NAMESPACE);
      race.expect(
              "accepted by the other pods",
              () ->
                  events.list().getItems().stream()
                      .allMatch(
                          event ->
                              event.getStatus().handlers() instanceof HandlerResults results
                                  && results.accepted() == 3))
          .await();
    } finally {
      fleet.cluster.command("node", "resume", WORKER);
      fleet.kubectl("delete", "serfevents,serfhandlers", "--all");
    }
  }

  @Test
  void flood() {
    double usual = endpointTime("usual");
    var operators = fleet.operatorContainersExceptOn(WORKER);
    fleet.times.measure("flood created", TenantsBenchmark::createFlood);
    noteRatio(
        "out of the Service with / without the flood (the goal is at most 1.2)",
        endpointTime("flood"),
        usual);
    try (var reloads = new Reloads(fleet)) {
      var prometheus = reloads.start(Server.PROMETHEUS);
      reloadTime(prometheus);
    }
    assertThat(fleet.operatorContainersExceptOn(WORKER))
        .as("operators that have kept running")
        .isEqualTo(operators);

    fleet.kubectl("rollout", "restart", "deployment/" + Fleet.OPERATOR);
    fleet.times.measure(
        "operators replaced during the flood",
        () -> fleet.kubectl("rollout", "status", "deployment/" + Fleet.OPERATOR, "--timeout=5m"));
    cut("flood, new operators");
    for (var kind : List.of("serfevents", "serfhandlers")) {
      var reasons =
          fleet.kubectl.run(
              List.of(
                  "get",
                  kind,
                  "-n",
                  FLOOD,
                  "--no-headers",
                  "-o=custom-columns=:.status.conditions[0].reason"));
      fleet.times.note(
          kind + " by reason",
          reasons
              .lines()
              .collect(Collectors.groupingBy(String::strip, Collectors.counting()))
              .toString());
    }
    assertThat(fleet.operators())
        .flatMap(pod -> pod.getStatus().getContainerStatuses())
        .allMatch(container -> container.getRestartCount() == 0);
  }

  private static double reloadTime(ServerPods prometheus) {
    var seconds = new ArrayList<Double>();
    for (int run = 0; run < RUNS; run++) {
      seconds.add(
          prometheus.secondsUntil(
              "with Kserf: loaded by all pods", prometheus::served, "run" + run));
    }
    return median(seconds);
  }

  private static double endpointTime(String label) {
    return median(IntStream.range(0, RUNS).mapToObj(_ -> cut(label)).toList());
  }

  /** Each cut has a new policy, because a policy remembers the failures of its nodes. */
  private static double cut(String label) {
    await()
        .atMost(Duration.ofMinutes(3))
        .until(() -> fleet.isWhole() && fleet.endpoints("hello").contains(WORKER));
    var policy = "serfhealingpolicy/" + fleet.apply("serfhealingpolicy.yaml");
    fleet.patch(policy, "spec: {mode: Enforce}");
    fleet.kubectl("wait", "--for=condition=HealingAllowed", "--timeout=2m", policy);
    double seconds = MeasuredCut.of(fleet, WORKER, false).outOfService();
    fleet.kubectl("delete", "serfhealingpolicies,serfhealings", "--all");
    fleet.times.note("power cut, out of the Service: " + label, "%6.2f s".formatted(seconds));
    return seconds;
  }

  /** The handlers name the large ConfigMaps, and the events stay unfinished. */
  private static void createFlood() {
    fleet.kubectl("create", "namespace", FLOOD);
    var megabyte = "x".repeat(1_000_000);
    var cluster = Map.of("namespace", Fleet.NAMESPACE, "name", "fleet");
    create(FLOOD, 200, "v1", "ConfigMap", "data", _ -> Map.of("file", megabyte));
    create(
        FLOOD,
        1_000,
        "kserf.io/v1alpha1",
        "SerfHandler",
        "spec",
        i ->
            Map.of(
                "clusterRef",
                cluster,
                "events",
                List.of(Map.of("type", "User")),
                "podSelector",
                Map.of(),
                "http",
                Map.of("port", 80),
                "reload",
                Map.of(
                    "http",
                    Map.of("port", 80),
                    "configMaps",
                    IntStream.range(i, i + 4).mapToObj(n -> "n" + n % 200).toList())));
    create(
        FLOOD,
        20_000,
        "kserf.io/v1alpha1",
        "SerfEvent",
        "spec",
        i -> Map.of("clusterRef", cluster, "name", "event-" + i, "expireAfter", "24h"));
  }

  private static void create(
      String namespace,
      int count,
      String apiVersion,
      String kind,
      String field,
      IntFunction<Object> content) {
    var objects = fleet.api.genericKubernetesResources(apiVersion, kind).inNamespace(namespace);
    IntStream.range(0, count)
        .mapToObj(
            i ->
                new GenericKubernetesResourceBuilder()
                    .withApiVersion(apiVersion)
                    .withKind(kind)
                    .withNewMetadata()
                    .withName("n" + i)
                    .addToLabels("app.kubernetes.io/managed-by", "kserf-operator")
                    .endMetadata()
                    .addToAdditionalProperties(field, content.apply(i))
                    .build())
        .gather(Gatherers.mapConcurrent(4, object -> objects.resource(object).create()))
        .forEach(_ -> {});
  }

  private static double median(List<Double> seconds) {
    return Times.median(seconds, Double::doubleValue);
  }

  private static void noteRatio(String what, double seconds, double baseline) {
    fleet.times.note(
        what, "%.2f s / %.2f s = %.3f".formatted(seconds, baseline, seconds / baseline));
  }
}
