package io.kserf.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Compares the memory of Kserf's native images and JVM images, one after the other on the same five
 * nodes. Run it with {@code kserf-bench native}.
 */
final class NativeMemoryBenchmark {
  private static final Duration IDLE = Duration.ofSeconds(Integer.getInteger("native.idle", 60));
  private static final String POLICY = "serfhealingpolicy/connections";
  private static final String AGENT = "kserf-agent";
  private static final String RESETS = "kserf-privileged";

  @Test
  void nativeImagesBesideJvmImages() throws InterruptedException {
    assertThat(jvmArchive("kserf")).as("build the images with -Dimages.native=true").exists();
    try (var fleet = Fleet.withoutKserf(5)) {
      fleet.installKserf();
      fleet.apply("reset-connections.yaml");
      fleet.patch(POLICY, "spec: {mode: Enforce}");
      var nativeSizes = measure(fleet, Images.TAG);
      switchToJvmImages(fleet);
      var jvmSizes = measure(fleet, "jvm");

      System.out.printf("%n| MiB | JVM | native | native ÷ JVM |%n|---|---|---|---|%n");
      jvmSizes.forEach(
          (what, jvm) ->
              System.out.printf(
                  "| %s | %.0f | %.0f | %.2f |%n",
                  what, jvm, nativeSizes.get(what), nativeSizes.get(what) / jvm));
    }
  }

  private static Path jvmArchive(String name) {
    var archive = Images.archive(name);
    return archive.resolveSibling("jvm").resolve(archive.getFileName());
  }

  private static void switchToJvmImages(Fleet fleet) {
    for (var name : List.of("kserf", "kserf-operator")) {
      var image = Images.REGISTRY + "/" + name;
      for (var node : fleet.nodes()) {
        fleet.cluster.ctr(node, "images", "import", jvmArchive(name).toString());
        fleet.cluster.ctr(node, "images", "tag", image + ":" + Images.TAG, image + ":jvm");
      }
    }
    fleet.installKserf(
        "--set=operator.image.repository=%s/kserf-operator".formatted(Images.REGISTRY),
        "--set=operator.image.tag=jvm",
        "--set=agent.image=%s/kserf:jvm".formatted(Images.REGISTRY));
  }

  private static Map<String, Double> measure(Fleet fleet, String tag) throws InterruptedException {
    await("all pods run the images with the tag " + tag)
        .atMost(Duration.ofMinutes(10))
        .pollInterval(Duration.ofSeconds(2))
        .until(
            () ->
                pods(fleet).size() == 2 * fleet.nodes().size() + 2
                    && pods(fleet).stream().allMatch(pod -> isReadyWith(pod, tag))
                    && fleet.isSettled());
    fleet.kubectl("wait", "--for=condition=ConnectionResetReady", "--timeout=2m", POLICY);
    Thread.sleep(IDLE);
    var sizes = new LinkedHashMap<String, Double>();
    sizes.put("PSS of all 12 processes", mebibytes(pods(fleet), "Pss:").sum());
    sizes.put("RSS of the larger operator", largestRss(fleet.operators()));
    sizes.put("RSS of the largest agent", largestRss(fleet.pods(AGENT)));
    sizes.put("RSS of the largest `reset-connections`", largestRss(fleet.pods(RESETS)));
    return sizes;
  }

  private static List<Pod> pods(Fleet fleet) {
    return Stream.of(Fleet.OPERATOR, AGENT, RESETS).flatMap(n -> fleet.pods(n).stream()).toList();
  }

  private static boolean isReadyWith(Pod pod, String tag) {
    return Readiness.isPodReady(pod)
        && pod.getSpec().getContainers().getFirst().getImage().endsWith(":" + tag);
  }

  private static double largestRss(List<Pod> pods) {
    return mebibytes(pods, "Rss:").max().orElseThrow();
  }

  private static DoubleStream mebibytes(List<Pod> pods, String field) {
    return pods.stream()
        .flatMap(pod -> procFile(processOf(pod), "smaps_rollup").lines())
        .filter(line -> line.startsWith(field))
        .mapToDouble(line -> Long.parseLong(line.replaceAll("\\D", "")) / 1024.0);
  }

  /** The nodes share this machine's kernel, and a container's cgroup is named after its ID. */
  private static ProcessHandle processOf(Pod pod) {
    var id = pod.getStatus().getContainerStatuses().getFirst().getContainerID();
    return ProcessHandle.allProcesses()
        .filter(process -> process.info().command().orElse("").contains("/opt/kserf/bin/"))
        .filter(process -> procFile(process, "cgroup").contains(id.replaceFirst(".*//", "")))
        .findFirst()
        .orElseThrow(() -> new AssertionError("no process runs in " + id));
  }

  private static String procFile(ProcessHandle process, String name) {
    try {
      return Files.readString(Path.of("/proc", String.valueOf(process.pid()), name));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
