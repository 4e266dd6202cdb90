package io.kserf.operator.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.api.v1alpha1.common.Condition;
import io.kserf.binaries.FetchedBinary;
import io.kserf.binaries.Patience;
import io.kserf.operator.fixtures.ClusterFixture;
import io.kserf.operator.fixtures.OperatorFixture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** {@code helm install --wait} of Helm 4, with a chart that contains a SerfCluster. */
@Tag("full")
class HelmIT {
  private static final Duration SOON = Patience.DEADLINE;

  private static Path helm;

  @RegisterExtension final OperatorFixture operatorFixture = new OperatorFixture();

  @TempDir private Path chart;

  private ClusterFixture fixture;

  @BeforeAll
  static void build() {
    helm = FetchedBinary.HELM.orSkip();
  }

  @BeforeEach
  void enter() {
    fixture = operatorFixture.clusterFixture();
  }

  @Test
  void itIsDeployedOnceTheClusterIsReady() throws IOException {
    var node = fixture.fakeNodes.node("a");
    writeChart("fleet");
    var release = CompletableFuture.supplyAsync(this::install, Thread::startVirtualThread);
    fixture.fakeNodes.agent(node);
    fixture.awaitStatus(SOON, now -> now.condition("Ready").filter(Condition::isTrue).isPresent());
    assertThat(release).as("the DaemonSet's controller may still start agents").isNotDone();

    fixture.fakeNodes.controllerHasSeenTheDaemonSet();

    await().atMost(SOON).until(release::isDone);
    assertThat(release.join()).get().asString().contains("STATUS: deployed");
  }

  @Test
  void itFailsIfTheClusterCannotStart() throws IOException {
    fixture.clusterOfOne(); // The older cluster holds the ports.
    writeChart("second");

    assertThat(install()).isEmpty();

    assertThat(helm("status r")).get().asString().contains("STATUS: failed");
  }

  private void writeChart(String cluster) throws IOException {
    Files.writeString(chart.resolve("Chart.yaml"), "{apiVersion: v2, name: c, version: 1.0.0}");
    Files.writeString(
        Files.createDirectory(chart.resolve("templates")).resolve("cluster.yaml"),
        """
        apiVersion: kserf.io/v1alpha1
        kind: SerfCluster
        metadata: {name: %s}
        spec: {nodeSelector: %s}
        """
            .formatted(cluster, fixture.fakeNodes.selector()));
  }

  private Optional<String> install() {
    return helm("install r . --wait --timeout=2m");
  }

  /** The output of Helm; empty if it fails. */
  private Optional<String> helm(String command) {
    return fixture.api.tryScript(
        "%s %s --namespace=%s".formatted(helm, command, fixture.namespace), chart);
  }
}
