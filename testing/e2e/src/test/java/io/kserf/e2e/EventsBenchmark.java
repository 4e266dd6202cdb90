package io.kserf.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.kserf.binaries.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.assertj.core.api.SoftAssertions;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures bursts of SerfEvents, each from one {@code kubectl create}, on five nodes with one
 * receiving pod each. Run it with {@code kserf-bench events}.
 */
final class EventsBenchmark {
  private static final int RUNS = Integer.getInteger("events.runs", 3);
  private static final int COUNT = Integer.getInteger("events.count", 150);
  private static final String BASELINE = System.getProperty("events.baseline", "");
  private static final int NODES = 5;
  private static final String SILENT_NODE = "node-5";
  private static final String SHOP = "shop";
  private static final String ON_CONTROL_PLANE =
      "--set-json=operator.nodeSelector={\"node-role.kubernetes.io/control-plane\": \"\"}";

  private static final List<Burst> BURSTS =
      List.of(
          new Burst("gossiped, with different names", Fleet.NAMESPACE, false),
          new Burst("gossiped, with one name", Fleet.NAMESPACE, true),
          new Burst("to five pods, with one name", SHOP, true));

  @TempDir Path directory;
  @AutoClose private final Fleet fleet = Fleet.withoutKserf(NODES);
  private final SoftAssertions checks = new SoftAssertions();
  private int burstNumber;

  private record Burst(String description, String namespace, boolean hasOneName) {}

  /**
   * The times are seconds since the start of kubectl.
   *
   * @param changes the mean number of changes of a SerfEvent, including its creation
   */
  private record Result(double created, double finished, double received, double changes) {}

  @Test
  void burstsOfEvents() throws IOException {
    var application = Repository.read(Repository.path("testing/e2e/shop.yaml"));
    apply(application.replaceFirst("replicas: \\d+", "replicas: " + NODES));

    Map<Burst, Result> baseline = Map.of();
    if (!BASELINE.isEmpty()) {
      fleet.installBaseline(Repository.path(BASELINE), ON_CONTROL_PLANE);
      createHandler();
      baseline = measureAll("baseline", false);
      fleet.uninstallBaseline();
    }
    fleet.installKserf(ON_CONTROL_PLANE);
    createHandler();
    var current = measureAll("current", false);
    var silent = measureAll("silent node", true);

    for (var burst : BURSTS) {
      var result = current.get(burst);
      if (baseline.get(burst) instanceof Result before) {
        noteRatio(burst, "finished / baseline (goal: 0.2)", result.finished, before.finished);
        noteRatio(burst, "received / baseline", result.received, before.received);
        noteRatio(burst, "changes / baseline", result.changes, before.changes);
      }
      noteRatio(burst, "finished / created (goal: 1.25)", result.finished, result.created);
      noteRatio(
          burst,
          "received, silent node / no fault (goal: 1.5)",
          silent.get(burst).received,
          result.received);
    }
    checks.assertAll();
  }

  private void createHandler() throws IOException {
    fleet.patch("serfcluster/fleet", "spec: {allowedNamespaces: {from: All}}");
    apply(
        """
        apiVersion: kserf.io/v1alpha1
        kind: SerfHandler
        metadata: {name: web, namespace: shop}
        spec:
          clusterRef: {namespace: kserf-system, name: fleet}
          events: [{type: User}]
          podSelector: {matchLabels: {app: web}}
          http: {port: http}
        """);
  }

  /** Returns the medians of each burst. */
  private Map<Burst, Result> measureAll(String label, boolean isNodeSilent) throws IOException {
    var medians = new HashMap<Burst, Result>();
    for (var burst : BURSTS) {
      var runs = new ArrayList<Result>();
      for (int run = 1; run <= RUNS; run++) {
        var title = "%s: %s, run %d".formatted(label, burst.description, run);
        runs.add(measure(title, burst, isNodeSilent));
        System.out.println("  " + title + ": " + format(runs.getLast(), isNodeSilent));
      }
      var median =
          new Result(
              Times.median(runs, Result::created),
              Times.median(runs, Result::finished),
              Times.median(runs, Result::received),
              Times.median(runs, Result::changes));
      fleet.times.note(
          "%s: %s, median of %d".formatted(label, burst.description, RUNS),
          format(median, isNodeSilent));
      medians.put(burst, median);
    }
    return medians;
  }

  private Result measure(String title, Burst burst, boolean isNodeSilent) throws IOException {
    await("all agents and pods are reachable").until(() -> fleet.isSettled() && arePodsReachable());
    var pods = new ArrayList<>(fleet.api.pods().inNamespace(SHOP).list().getItems());
    assertThat(pods).map(pod -> pod.getSpec().getNodeName()).hasSameElementsAs(fleet.nodes());
    var prefix = "burst-%d-".formatted(++burstNumber);
    var file = writeEvents(burst, prefix);
    var events =
        fleet
            .api
            .genericKubernetesResources("kserf.io/v1alpha1", "SerfEvent")
            .inNamespace(burst.namespace);
    var watch = new EventWatch();
    Result result;
    try (var _ = events.inform(watch)) {
      if (isNodeSilent) {
        pods.removeIf(pod -> pod.getSpec().getNodeName().equals(SILENT_NODE));
        fleet.cluster.command("node", "pause", SILENT_NODE);
      }
      var start = Instant.now();
      fleet.kubectl.run(List.of("create", "-f", file.toString()));
      var created = Instant.now();
      if (!isNodeSilent) {
        // The logs have timestamps, so they are read afterwards, when that delays no event.
        await(title + ": all events are finished").until(watch::isOver);
        checks.assertThat(watch.phases()).as(title).containsOnly("Delivered");
      }
      var received = new ArrayList<Instant>();
      for (var pod : pods) {
        var what = title + ": the events at " + pod.getSpec().getNodeName();
        var arrivals =
            await(what).until(() -> arrivals(pod, prefix, start), all -> all.size() == COUNT);
        received.addAll(arrivals.values());
        if (burst.hasOneName) {
          checks.assertThat(List.copyOf(arrivals.keySet())).as(what).isSorted();
        }
      }
      if (isNodeSilent) {
        fleet.cluster.command("node", "resume", SILENT_NODE);
        await(title + ": all events are finished").until(watch::isOver);
      }
      result =
          new Result(
              seconds(start, created),
              seconds(start, watch.finishedAt()),
              seconds(start, Collections.max(received)),
              watch.changesPerEvent());
    }
    events.delete();
    await("the events are deleted").until(() -> events.list().getItems().isEmpty());
    return result;
  }

  /** The payloads sort in the order in which kubectl creates the events. */
  private Path writeEvents(Burst burst, String prefix) throws IOException {
    var manifests = new StringBuilder();
    for (int i = 0; i < COUNT; i++) {
      var id = "%s%05d".formatted(prefix, i);
      manifests.append(
          """
          ---
          apiVersion: kserf.io/v1alpha1
          kind: SerfEvent
          metadata: {name: %s, namespace: %s}
          spec: {clusterRef: {namespace: kserf-system, name: fleet}, name: %s, payload: %s}
          """
              .formatted(id, burst.namespace, burst.hasOneName ? "purge" : id, id));
    }
    return Files.writeString(directory.resolve("events.yaml"), manifests);
  }

  /** Returns when each payload first arrived, in that order. Pods share this machine's clock. */
  private Map<String, Instant> arrivals(Pod pod, String prefix, Instant start) {
    var since = start.truncatedTo(ChronoUnit.SECONDS).toString();
    var log = fleet.api.pods().inNamespace(SHOP).resource(pod).sinceTime(since).getLog();
    var arrivals = new LinkedHashMap<String, Instant>();
    for (var line : log.lines().toList()) {
      var words = line.split(" ", 3);
      if (words[2].startsWith(prefix)) {
        var earlier = arrivals.putIfAbsent(words[2], Instant.parse(words[0]));
        checks.assertThat(earlier).as("an earlier arrival of " + words[2]).isNull();
      }
    }
    return arrivals;
  }

  private boolean arePodsReachable() {
    var handlers = fleet.api.genericKubernetesResources("kserf.io/v1alpha1", "SerfHandler");
    Integer count =
        handlers.inNamespace(SHOP).withName("web").get().get("status", "pods", "reachable");
    return count != null && count == NODES;
  }

  private void apply(String manifest) throws IOException {
    var file = Files.writeString(directory.resolve("manifest.yaml"), manifest);
    fleet.kubectl.run(List.of("apply", "-f", file.toString()));
  }

  private void noteRatio(Burst burst, String what, double value, double reference) {
    fleet.times.note(
        burst.description + ": " + what,
        "%.2f / %.2f = %.2f".formatted(value, reference, value / reference));
  }

  /** Events cannot finish before the silent node is resumed, so that time is left out. */
  private static String format(Result result, boolean isNodeSilent) {
    var times = "created %.2f s, received %.2f s".formatted(result.created, result.received);
    return isNodeSilent
        ? times
        : "%s, finished %.2f s, %.1f changes each"
            .formatted(times, result.finished, result.changes);
  }

  private static double seconds(Instant start, Instant end) {
    return Duration.between(start, end).toMillis() / 1000.0;
  }

  private static ConditionFactory await(String what) {
    return Awaitility.await(what)
        .atMost(Duration.ofMinutes(6))
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofSeconds(1))
        .ignoreExceptionsInstanceOf(KubernetesClientException.class);
  }

  /** Follows the SerfEvents of one burst. It uses no Java type, because a baseline's may differ. */
  private static final class EventWatch implements ResourceEventHandler<GenericKubernetesResource> {
    private static final Set<String> FINAL = Set.of("Delivered", "Broadcast", "Failed", "Skipped");

    private final Map<String, String> finalPhases = new HashMap<>();
    private Instant finishedAt = Instant.EPOCH;
    private Instant changedAt = Instant.EPOCH;
    private int changes;

    @Override
    public synchronized void onAdd(GenericKubernetesResource event) {
      changes++;
      changedAt = Instant.now();
      String phase = event.get("status", "phase");
      if (phase != null
          && FINAL.contains(phase)
          && finalPhases.put(event.getMetadata().getName(), phase) == null) {
        finishedAt = changedAt;
      }
    }

    @Override
    public void onUpdate(GenericKubernetesResource before, GenericKubernetesResource event) {
      onAdd(event);
    }

    @Override
    public void onDelete(GenericKubernetesResource event, boolean isFinalStateUnknown) {}

    /** Writes after the final phase also count, so the watch must have been quiet for a second. */
    synchronized boolean isOver() {
      return finalPhases.size() == COUNT && Instant.now().isAfter(changedAt.plusSeconds(1));
    }

    synchronized Set<String> phases() {
      return Set.copyOf(finalPhases.values());
    }

    synchronized Instant finishedAt() {
      return finishedAt;
    }

    synchronized double changesPerEvent() {
      return (double) changes / COUNT;
    }
  }
}
