package io.kserf.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;

/**
 * The servers of one test, and the scenarios that {@link ReloadIT} and {@link ReloadBenchmark}
 * share. As an extension, it prints the servers' state when the test fails.
 */
final class Reloads implements AutoCloseable, TestExecutionExceptionHandler {
  static final String PRIVILEGED = "kserf-privileged";

  private final Fleet fleet;
  private final List<ServerPods> created = new ArrayList<>();

  Reloads(Fleet fleet) {
    this.fleet = fleet;
  }

  /** Returns when every node has a reloader with the right directory. */
  static void enableReloader(Fleet fleet) {
    fleet.patch(
        "serfcluster/fleet",
        "spec: {allowedNamespaces: {from: All}, reloader: {enabled: true, signals: true, kubeletDirectory: /var/lib/kubelet}}");
    awaitPrivilegedPods(
        fleet,
        pod ->
            pod.getSpec().getVolumes().stream()
                .anyMatch(
                    volume ->
                        volume.getHostPath() != null
                            && volume.getHostPath().getPath().equals("/var/lib/kubelet/pods")));
  }

  static void awaitPrivilegedPods(Fleet fleet, Predicate<Pod> isExpected) {
    await("each node has one ready privileged pod")
        .atMost(Duration.ofMinutes(2))
        .pollInterval(Duration.ofMillis(500))
        .untilAsserted(
            () ->
                assertThat(fleet.pods(PRIVILEGED))
                    .hasSameSizeAs(fleet.nodes())
                    .allMatch(pod -> !pod.isMarkedForDeletion() && Readiness.isPodReady(pod))
                    .allMatch(isExpected));
  }

  /** Applies a manifest, and does not wait. */
  ServerPods create(Server server, String manifest) {
    var pods = new ServerPods(fleet, server, manifest);
    created.add(pods);
    pods.create();
    return pods;
  }

  ServerPods start(Server server) {
    return start(server, server.manifest());
  }

  /** Returns when the pods are ready, and the SerfHandler knows them. */
  ServerPods start(Server server, String manifest) {
    var pods = create(server, manifest);
    pods.awaitPods();
    pods.awaitSummary();
    return pods;
  }

  List<ServerPods> startAll(Server... servers) {
    var all = new ArrayList<ServerPods>();
    for (var server : servers) {
      all.add(create(server, server.manifest()));
    }
    all.forEach(ServerPods::awaitPods);
    all.forEach(ServerPods::awaitSummary);
    return all;
  }

  /** A changed pod also makes its kubelet update the volumes at once. */
  static void changeLabels(List<ServerPods> servers, String value) {
    for (var pods : servers) {
      pods.kubectl("label", "configmaps,secrets,pods", "--all", "--overwrite", "test=" + value);
    }
  }

  /** Checks that every pod has reloaded this often, and does not reload again for some time. */
  static void assertReloads(List<ServerPods> servers, int count, Duration time) {
    await("the number of reloads")
        .during(time)
        .atMost(time.plusSeconds(30))
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofSeconds(2))
        .untilAsserted(
            () -> {
              for (var pods : servers) {
                assertThat(pods.reloads()).as("reloads of %s", pods.server).containsOnly(count);
              }
            });
  }

  /** Each pod gets ten requests per second, each on a new connection. */
  void changeNginxFiftyTimesUnderRequests() {
    var nginx = start(Server.NGINX);
    var clients = new ArrayList<Process>();
    var logs = new ArrayList<RequestLog>();
    try {
      for (var pod : nginx.pods()) {
        var address = pod.getStatus().getPodIP();
        var log = new RequestLog(nginx.file(address));
        var call =
            List.of(
                fleet.cluster.helper().toString(),
                "call",
                "http",
                address + ":8080",
                log.file().toString());
        clients.add(fleet.cluster.startOn("node-1", nginx.file(address + ".log"), call));
        logs.add(log);
      }
      nginx.await("the clients run").until(() -> logs.stream().allMatch(RequestLog::isSteady));
      var start = Instant.now();
      changeFiftyTimes(nginx);
      var end = Instant.now();

      var requests = logs.stream().flatMap(log -> log.between(start, end).stream()).toList();
      long failed = requests.stream().filter(request -> !request.succeeded()).count();
      fleet.times.note("50 changes of nginx: failed requests", failed + " of " + requests.size());
      fleet.times.note("50 changes of nginx: reloads of each pod", nginx.reloads().toString());
      assertThat(clients).allMatch(Process::isAlive);
      assertThat(failed).as("failed requests").isZero();
    } finally {
      clients.forEach(client -> client.destroyForcibly().onExit().join());
    }
  }

  /**
   * Change 10 is invalid, and a kubelet is paused for the changes 20 to 29 and 40 to 50. Every
   * fifth change is awaited, because the kubelets would otherwise merge nearly all changes.
   */
  private void changeFiftyTimes(ServerPods nginx) {
    var pods = nginx.pods();
    var late = pods.getFirst();
    var node = late.getSpec().getNodeName();
    var others = pods.stream().filter(pod -> !pod.getSpec().getNodeName().equals(node)).toList();
    assertThat(others).as("pods on other nodes than " + node).isNotEmpty();
    try {
      for (int i = 1; i <= 50; i++) {
        if (i == 20 || i == 30 || i == 40) {
          fleet.cluster.command("degrade", node, i == 30 ? "none" : "hung-kubelet");
        }
        if (i == 10) {
          nginx.apply(nginx.configMap("invalid").replace("access_log", "misspelled"));
          nginx
              .await("a pod has read the invalid file")
              .until(() -> pods.stream().anyMatch(pod -> nginx.log(pod).contains("misspelled")));
          continue;
        }
        nginx.change("v" + i);
        if (i % 5 == 0) {
          nginx.awaitServed("v" + i, others);
        }
      }
      assertThat(nginx.served(late)).isNotEqualTo("v50");
    } finally {
      fleet.cluster.command("degrade", node, "none");
    }
    fleet.times.measure(
        "kubelet resumed: all pods serve change 50", () -> nginx.awaitServed("v50"));
  }

  @Override
  public void handleTestExecutionException(ExtensionContext context, Throwable failure)
      throws Throwable {
    try {
      System.out.println(context.getDisplayName() + " failed: " + failure);
      System.out.println(fleet.kubectl("get", "pods", "--all-namespaces", "--output=wide"));
      for (var pods : created) {
        System.out.println(pods.kubectl("get", "serfhandlers", "--output=yaml"));
        for (var pod : pods.pods()) {
          System.out.println(
              pod.getMetadata().getName() + " " + pod.getMetadata().getAnnotations());
        }
        System.out.println(pods.kubectl("events", "--types=Warning"));
      }
      for (var pods : created) {
        System.out.println(pods.kubectl("logs", "--selector=app", "--prefix"));
      }
      for (var name : List.of(Fleet.OPERATOR, PRIVILEGED)) {
        System.out.println(
            fleet.kubectl(
                "logs",
                "--selector=app.kubernetes.io/name=" + name,
                "--prefix",
                "--all-containers",
                "--tail=30"));
      }
    } catch (RuntimeException | AssertionError e) {
      failure.addSuppressed(e);
    }
    throw failure;
  }

  /** Deletes the servers. Their namespaces take some seconds longer, which no test waits for. */
  @Override
  public void close() {
    for (var pods : created) {
      pods.kubectl("delete", "serfhandlers,deployments", "--all");
      pods.kubectl("delete", "namespace", pods.namespace, "--ignore-not-found", "--wait=false");
    }
    created.clear();
  }
}
