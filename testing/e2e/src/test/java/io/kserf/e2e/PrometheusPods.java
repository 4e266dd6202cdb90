package io.kserf.e2e;

import io.fabric8.kubernetes.api.model.Pod;
import io.kserf.binaries.FetchedBinary;
import io.kserf.binaries.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The sample reload-prometheus.yaml, with an image that has Debian's Prometheus. */
final class PrometheusPods implements AutoCloseable {
  private static final String NAMESPACE = "metrics";
  private static final Pattern RELEASE = Pattern.compile("release: (\\w+)");

  private final Fleet fleet;
  private final Path directory;
  final List<Pod> pods;

  /** Returns when all pods have accepted their first call. */
  PrometheusPods(Fleet fleet, Path directory) {
    this.fleet = fleet;
    this.directory = directory;
    pushImage();
    fleet.patch("serfcluster/fleet", "spec: {allowedNamespaces: {from: All}}");
    kubectl("apply", "-f", Repository.path("deploy/samples/reload-prometheus.yaml").toString());
    kubectl(
        "wait",
        "--for=jsonpath={.status.config.results.summary}=3/3",
        "serfhandler/prometheus",
        "--timeout=3m");
    pods = fleet.api.pods().inNamespace(NAMESPACE).list().getItems();
  }

  /** The image also has {@code cat}, with which the tests read a pod's file. */
  private void pushImage() {
    var image = fleet.cluster.registry() + "/prom/prometheus:v2.42.0";
    var fetched = FetchedBinary.PROMETHEUS.orSkip();
    var unpacked = fetched.resolveSibling("root/usr/bin/prometheus");
    var binary = (Files.exists(unpacked) ? unpacked : fetched).toString();
    var layer = directory.resolve("layer.tar").toString();
    var script =
        """
    { printf '%s\\n' "$1" /bin/cat; ldd "$1" /bin/cat | grep -o '/[^ :]*'; } | sort -u | cut -c2- | tar -C / -chf "$2" -T - &&
    "$3" append --new_layer "$2" --new_tag "$4" &&
    "$3" mutate "$4" --set-platform "linux/$(go env GOARCH)" --workdir / --entrypoint "$1"
    """;
    new Program(Path.of("sh"), fleet.cluster.kubeconfig())
        .run(
            List.of(
                "-c", script, "sh", binary, layer, FetchedBinary.CRANE.orSkip().toString(), image));
  }

  /** Runs {@code kubectl apply} for a configuration with this release as an external label. */
  void apply(String release) throws IOException {
    var manifest =
        """
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: prometheus}
    data: {prometheus.yml: "global: {external_labels: {release: %s}}"}
    """;
    kubectl(
        "apply",
        "-f",
        Files.writeString(directory.resolve("config.yaml"), manifest.formatted(release))
            .toString());
  }

  /** The release in the configuration that a Prometheus server has loaded. */
  String loaded(Pod pod) {
    return releaseIn(
        fleet.api.raw(
            "/api/v1/namespaces/%s/pods/%s:9090/proxy/api/v1/status/config"
                .formatted(NAMESPACE, pod.getMetadata().getName())));
  }

  /** The release in a pod's file. */
  String mounted(Pod pod) {
    return releaseIn(
        kubectl("exec", pod.getMetadata().getName(), "--", "/bin/cat", "/config/prometheus.yml"));
  }

  private static String releaseIn(String text) {
    return RELEASE.matcher(text).results().findFirst().orElseThrow().group(1);
  }

  /**
   * Applies a release, and returns the seconds from the start of kubectl until all pods have it.
   */
  double secondsUntil(String what, Function<Pod, String> releaseOf, String release)
      throws IOException {
    var race = fleet.times.after("ConfigMap applied");
    apply(release);
    race.expect(what, () -> pods.stream().map(releaseOf).allMatch(release::equals)).await();
    return race.seconds(what);
  }

  String kubectl(String... words) {
    return fleet.kubectl.run(
        Stream.concat(Stream.of("--namespace=" + NAMESPACE), Stream.of(words)).toList());
  }

  @Override
  public void close() {
    kubectl("delete", "namespace", NAMESPACE);
  }
}
