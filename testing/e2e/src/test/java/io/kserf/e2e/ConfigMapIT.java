package io.kserf.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Real Prometheus servers follow their ConfigMap, as docs/guides/reload-configuration.md shows. */
@ExtendWith(OnCluster.class)
@Order(12)
final class ConfigMapIT {
  @Test
  void everyPodEndsWithTheLastOfFiftyChangesAlthoughAKubeletIsPaused(
      Fleet fleet, @TempDir Path directory) throws IOException {
    try (var prometheus = new PrometheusPods(fleet, directory)) {
      prometheus.secondsUntil("loaded by all pods", prometheus::loaded, "first");

      changeFiftyTimes(fleet, prometheus);

      prometheus.apply("[invalid");
      var statuses = "-o=jsonpath={.status.config.results.failures[*].httpStatus}";
      fleet.times.until(
          "invalid file: refused by all pods",
          () ->
              prometheus.kubectl("get", "serfhandler/prometheus", statuses).equals("500 500 500"));
      assertThat(prometheus.pods).map(prometheus::loaded).containsOnly("v50");
    }
  }

  /** The kubelet stays paused until its pod has accepted the last call with an old file. */
  static void changeFiftyTimes(Fleet fleet, PrometheusPods prometheus) throws IOException {
    var late = prometheus.pods.getFirst();
    var node = late.getSpec().getNodeName();
    try {
      for (int i = 1; i <= 50; i++) {
        if (i % 20 == 0 || i == 30) {
          fleet.cluster.command("degrade", node, i == 30 ? "none" : "hung-kubelet");
        }
        prometheus.apply("v" + i);
      }
      var version =
          prometheus.kubectl(
              "get", "configmap/prometheus", "-o=jsonpath={.metadata.resourceVersion}");
      prometheus.kubectl(
          "wait",
          "--for=jsonpath={.status.config.version}=prometheus@" + version,
          "serfhandler/prometheus");
      prometheus.kubectl("wait", "--for=condition=ConfigAnnounced", "serfhandler/prometheus");
      assertThat(prometheus.loaded(late)).isNotEqualTo("v50");
    } finally {
      fleet.cluster.command("degrade", node, "none");
    }
    fleet.times.until(
        "kubelet resumed: all pods have the 50th change",
        () -> prometheus.pods.stream().map(prometheus::loaded).allMatch("v50"::equals));
  }
}
