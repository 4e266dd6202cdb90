package io.kserf.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.kserf.binaries.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Twelve plain HTTP servers in another namespace receive events and answer queries through a
 * SerfHandler. The pods log when they receive something; they share this machine's clock.
 */
@ExtendWith(OnCluster.class)
@Order(12)
final class PodHandlersIT {
  private static final String SHOP = "shop";
  private static final String OPERATOR = "deployment/kserf-operator";
  private static final int REPLICAS = 12;
  private static final int EVENTS = 7;
  private static final Duration DEADLINE = Duration.ofMinutes(3);

  @TempDir Path folder;
  private final Fleet fleet;
  private List<Pod> replicas;

  PodHandlersIT(Fleet fleet) {
    this.fleet = fleet;
  }

  @BeforeEach
  void startTheApplication() {
    // Use the kubelet's default, so that a ConfigMap propagates as slowly as on a user's cluster.
    fleet.nodes().forEach(node -> fleet.cluster.setSyncFrequency(node, "1m"));
    fleet.patch("serfcluster/fleet", "spec: {allowedNamespaces: {from: All}}");
    shop("apply", "-f", Repository.path("testing/e2e/shop.yaml").toString());
    shop("apply", "-f", Repository.path("deploy/samples/serfhandler.yaml").toString());
    awaitReachable(REPLICAS);
    replicas = fleet.api.pods().inNamespace(SHOP).list().getItems();
    assertThat(replicas).hasSize(REPLICAS);
  }

  @AfterEach
  void deleteTheApplication() {
    fleet.nodes().forEach(node -> fleet.cluster.setSyncFrequency(node, "10s"));
    fleet.api.namespaces().withName(SHOP).delete();
  }

  @Test
  void everyReplicaReceivesEventsAndAnswersQueries() throws IOException {
    var eventSeconds = new ArrayList<Double>();
    for (int i = 1; i <= EVENTS; i++) {
      eventSeconds.add(secondsToDeliver("v" + i));
    }
    everyReplicaAnswersAQuery();

    // The next steps run while the ConfigMap propagates. They must not change the replicas,
    // because a kubelet refreshes the volumes of a changed pod at once.
    var changed = Instant.now();
    shop("patch", "configmap/web", "--type=merge", "--patch", "data: {config: changed}");
    var deleted = startPod("deleted", Map.of("app", "web"));
    awaitReachable(REPLICAS + 1);
    Pod successor;
    try (var outsider = Outsider.join(fleet, folder)) {
      var operators = fleet.kubectl("get", OPERATOR, "--output=jsonpath={.spec.replicas}");
      try {
        fleet.kubectl("scale", OPERATOR, "--replicas=0");
        fleet.times.until("operator scaled to 0", () -> fleet.operators().isEmpty());
        sendFromOutside(
            outsider, "before", Stream.concat(replicas.stream(), Stream.of(deleted)).toList());
        successor = takeOverTheAddressOf(deleted);
        sendFromOutside(outsider, "after", replicas);

        report(eventSeconds, secondsUntilAllLog(replicas, "file changed", changed));
        theOtherReplicasHearOfAPowerCut(fleet.nodes().getLast());
      } finally {
        fleet.kubectl("scale", OPERATOR, "--replicas=" + operators);
        fleet.kubectl("rollout", "status", OPERATOR);
      }
    }
    awaitReachable(REPLICAS);
    assertThat(log(successor)).as("what the pod with a reused address received").isEmpty();
  }

  /** Measures from the start of kubectl until the last replica has the event. */
  private double secondsToDeliver(String version) throws IOException {
    var event = manifest("SerfEvent", version, "name: config-update, payload: " + version);
    var created = Instant.now();
    shop("create", "-f", event);
    shop("wait", "--for=condition=Delivered", "serfevent/" + version);

    assertThat(shop("get", "serfevent", version, "--output=jsonpath={.status.handlers.summary}"))
        .isEqualTo("12/12");
    return secondsUntilAllLog(replicas, "io.kserf.user " + version, created);
  }

  private void everyReplicaAnswersAQuery() throws IOException {
    var query = manifest("SerfQuery", "state", "name: state");
    fleet.times.measure(
        "SerfQuery created, answered by 12 pods",
        () -> {
          shop("create", "-f", query);
          shop("wait", "--for=condition=Ready", "serfquery/state");
        });

    var answers = "{range .status.responses[*]}{.from} {.pod} {.payload}{'\\n'}{end}";
    assertThat(shop("get", "serfquery/state", "--output=jsonpath=" + answers).lines())
        .containsExactlyInAnyOrderElementsOf(
            replicas.stream()
                .map(pod -> "%s shop/%s %s".formatted(node(pod), name(pod), name(pod)))
                .toList());
  }

  private void sendFromOutside(Outsider outsider, String payload, List<Pod> receivers) {
    var sent = Instant.now();
    outsider.run("event", "-coalesce=false", "config-update", payload);
    note(
        "no operator: serf event from outside, until the last of %d pods"
            .formatted(receivers.size()),
        secondsUntilAllLog(receivers, "io.kserf.user " + payload, sent));
  }

  /**
   * Replaces the pod with a pod that has the same address and port, but that no handler selects.
   */
  private Pod takeOverTheAddressOf(Pod pod) {
    var address = pod.getStatus().getPodIP();
    shop("delete", "pod", name(pod));
    fleet.cluster.setNextPodAddress(node(pod), address);
    var successor = startPod("successor", Map.of());
    assertThat(successor.getStatus().getPodIP()).isEqualTo(address);
    return successor;
  }

  private void theOtherReplicasHearOfAPowerCut(String node) {
    var others = replicas.stream().filter(pod -> !node(pod).equals(node)).toList();
    var cut = Instant.now();
    fleet.cluster.cutPower(node);
    try {
      note(
          "no operator: power cut, until the last of %d pods has member-failed"
              .formatted(others.size()),
          secondsUntilAllLog(others, "io.kserf.member.failed " + node, cut));
    } finally {
      fleet.cluster.boot(node);
    }
  }

  private void report(List<Double> eventSeconds, double configMapSeconds) {
    double first = eventSeconds.getFirst();
    double median = eventSeconds.stream().sorted().toList().get(EVENTS / 2);
    note("SerfEvent created, until the last of 12 pods: first event", first);
    note("SerfEvent created, until the last of 12 pods: median of " + EVENTS, median);
    note(
        "ConfigMap changed, until the last of 12 pods (kubelet's syncFrequency: %s)"
            .formatted(syncFrequency()),
        configMapSeconds);
    fleet.times.note(
        "SerfEvent / ConfigMap (the goal is at most 0.01)",
        "first %.4f, median %.4f".formatted(first / configMapSeconds, median / configMapSeconds));
  }

  /** The value that a running kubelet reports. */
  private String syncFrequency() {
    var path = "/api/v1/nodes/%s/proxy/configz".formatted(fleet.nodes().getFirst());
    return fleet.api.raw(path).replaceFirst("(?s).*\"syncFrequency\":\"(\\w+)\".*", "$1");
  }

  private void note(String what, double seconds) {
    fleet.times.note(what, "%6.2f s".formatted(seconds));
  }

  /** Waits until every pod has logged this line, and returns when the last pod did. */
  private double secondsUntilAllLog(List<Pod> pods, String line, Instant since) {
    var times = new ArrayList<Instant>();
    for (var pod : pods) {
      times.add(
          Awaitility.await(name(pod) + " logs " + line)
              .atMost(DEADLINE)
              .pollDelay(Duration.ZERO)
              .pollInterval(Duration.ofMillis(500))
              .until(() -> timeOf(line, pod), Optional::isPresent)
              .orElseThrow());
    }
    return Duration.between(since, Collections.max(times)).toMillis() / 1000.0;
  }

  private Optional<Instant> timeOf(String line, Pod pod) {
    return log(pod).stream()
        .map(logged -> logged.split(" ", 2))
        .filter(logged -> logged[1].equals(line))
        .map(logged -> Instant.parse(logged[0]))
        .findFirst();
  }

  private List<String> log(Pod pod) {
    return fleet.api.pods().inNamespace(SHOP).withName(name(pod)).getLog().lines().toList();
  }

  /** Starts the replicas' server on the first node, without a ConfigMap. */
  private Pod startPod(String name, Map<String, String> labels) {
    var container = replicas.getFirst().getSpec().getContainers().getFirst();
    var pod =
        new PodBuilder()
            .withNewMetadata()
            .withName(name)
            .withNamespace(SHOP)
            .withLabels(labels)
            .endMetadata()
            .withNewSpec()
            .withNodeName(fleet.nodes().getFirst())
            .addNewContainerLike(container)
            .withVolumeMounts()
            .endContainer()
            .endSpec()
            .build();
    fleet.api.resource(pod).create();
    return fleet.api.resource(pod).waitUntilReady(2, TimeUnit.MINUTES);
  }

  /** Writes this object to a file, and returns the file's name. */
  private String manifest(String kind, String name, String spec) throws IOException {
    var text =
        """
        apiVersion: kserf.io/v1alpha1
        kind: %s
        metadata: {name: %s}
        spec: {clusterRef: {namespace: kserf-system, name: fleet}, %s}
        """
            .formatted(kind, name, spec);
    return Files.writeString(folder.resolve(name + ".yaml"), text).toString();
  }

  private void awaitReachable(int pods) {
    Awaitility.await(pods + " reachable pods")
        .atMost(DEADLINE)
        .until(() -> fleet.isWhole() && reachable() == pods);
  }

  /** The number of pods that the SerfHandler reports as reachable. */
  private int reachable() {
    var handlers = fleet.api.genericKubernetesResources("kserf.io/v1alpha1", "SerfHandler");
    Integer count =
        handlers.inNamespace(SHOP).withName("web").get().get("status", "pods", "reachable");
    return count == null ? 0 : count;
  }

  /** Runs kubectl in the application's namespace. */
  private String shop(String... words) {
    return fleet.kubectl.run(
        Stream.concat(Stream.of("--namespace=" + SHOP), Stream.of(words)).toList());
  }

  private static String name(Pod pod) {
    return pod.getMetadata().getName();
  }

  private static String node(Pod pod) {
    return pod.getSpec().getNodeName();
  }
}
