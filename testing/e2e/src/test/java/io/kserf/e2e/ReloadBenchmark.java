package io.kserf.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.binaries.Repository;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Measures how often and how soon real servers reload. Run it with {@code kserf-bench reload}. */
final class ReloadBenchmark {
  private static final int MINUTES = Integer.getInteger("reload.minutes", 10);
  private static final int RUNS = Integer.getInteger("reload.runs", 7);
  private static final String BASELINE = System.getProperty("reload.baseline", "");

  private final Fleet fleet = Fleet.withoutKserf(3);
  @RegisterExtension private final Reloads reloads = new Reloads(fleet);

  @BeforeEach
  void useTheDefaultSyncFrequency() {
    fleet.nodes().forEach(node -> fleet.cluster.setSyncFrequency(node, "1m"));
  }

  @AfterEach
  void stop() {
    try (fleet) {
      reloads.close();
    }
  }

  /** Other pods get the certificates, so that each pod sees exactly one change. */
  @Test
  void servers() {
    install();
    var configured = reloads.startAll(Server.values());
    var renewed = reloads.startAll(Server.NGINX, Server.HAPROXY);
    Reloads.changeLabels(configured, "before");
    Reloads.assertReloads(configured, 0, Duration.ofSeconds(10));
    noteReloads("a start and a label", configured);

    for (var pods : configured) {
      pods.secondsUntil("served by all pods", pods::served, "v1");
    }
    for (var pods : renewed) {
      pods.renewCertificate();
      fleet.times.measure(
          pods.server + ": new certificate served by all pods",
          () -> pods.awaitServedWithCertificate("v0", 8443));
    }
    Reloads.changeLabels(configured, "after");
    Reloads.changeLabels(renewed, "after");
    idle(Duration.ofMinutes(MINUTES));
    noteReloads("a ConfigMap, a label and %d minutes".formatted(MINUTES), configured);
    noteReloads("a certificate, a label and %d minutes".formatted(MINUTES), renewed);

    reloads.changeNginxFiftyTimesUnderRequests();
    assertThat(configured).flatMap(ServerPods::reloads).containsOnly(1);
    assertThat(renewed).flatMap(ServerPods::reloads).containsOnly(1);
  }

  @Test
  void latency() {
    var manifest = Server.PROMETHEUS.manifest().replace("replicas: 3", "replicas: 5");
    if (!BASELINE.isEmpty()) {
      measureBaseline(manifest);
    }
    install();
    var prometheus = reloads.start(Server.PROMETHEUS, manifest);
    measure(prometheus, "default minReadyTime", "short");
    prometheus.kubectl(
        "patch",
        "serfhandler/prometheus",
        "--type=merge",
        "--patch=spec: {reload: {minReadyTime: 5s}}");
    measure(prometheus, "minReadyTime 5s", "long");
  }

  /** The baseline has the fields of {@code spec.reload} directly in {@code spec}. */
  private void measureBaseline(String manifest) {
    fleet.installBaseline(Repository.path(BASELINE), "--set=configMapRefresh.enabled=true");
    fleet.patch("serfcluster/fleet", "spec: {allowedNamespaces: {from: All}}");
    fleet.times.until("baseline installed: all agents alive", fleet::isSettled);
    var parts = manifest.split("  reload:\n", 2);
    var prometheus = reloads.create(Server.PROMETHEUS, parts[0] + parts[1].indent(-2));
    prometheus.awaitPods();
    prometheus
        .await("all pods have accepted their first call")
        .atMost(Duration.ofMinutes(3))
        .until(() -> prometheus.status("config.results.summary").equals("5/5"));
    measure(prometheus, "baseline", "baseline");
    reloads.close();
    fleet.uninstallBaseline();
  }

  private void install() {
    fleet.installKserf();
    Reloads.enableReloader(fleet);
    fleet.times.until("installed: all agents alive", fleet::isSettled);
  }

  /** The pause outlasts the baseline's first repeated call, which would delay the next change. */
  private void measure(ServerPods pods, String label, String releasePrefix) {
    var seconds = new ArrayList<Double>();
    for (int run = 0; run < RUNS; run++) {
      idle(Duration.ofSeconds(6));
      seconds.add(pods.secondsUntil(label, pods::served, releasePrefix + run));
    }
    fleet.times.note(
        "%s: served by five pods, median of %d".formatted(label, RUNS),
        "%.2f s (%.2f to %.2f s)"
            .formatted(
                Times.median(seconds, Double::doubleValue),
                Collections.min(seconds),
                Collections.max(seconds)));
  }

  private void noteReloads(String after, List<ServerPods> servers) {
    for (var pods : servers) {
      fleet.times.note(
          pods.server + ": reloads of each pod after " + after, pods.reloads().toString());
    }
  }

  private static void idle(Duration time) {
    await().forever().pollDelay(time).until(() -> true);
  }
}
