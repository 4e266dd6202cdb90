package io.kserf.e2e;

import io.kserf.binaries.FetchedBinary;
import io.kserf.binaries.Repository;
import java.util.List;
import java.util.Locale;

/** A real server that reloads its configuration, in which it has the text {@code release: v0}. */
enum Server {
  NGINX("deploy/samples/reload-certificate.yaml", "library/nginx:stable", "nginx.conf", 8080, "/"),
  HAPROXY("testing/e2e/servers/haproxy.yaml", "haproxy:1", "haproxy.cfg", 8080, "/"),
  ALERTMANAGER(
      "testing/e2e/servers/alertmanager.yaml",
      "alertmanager:1",
      "alertmanager.yml",
      9093,
      "/api/v2/status"),
  PROMETHEUS(
      "deploy/samples/reload-prometheus.yaml",
      "prom/prometheus:v2.42.0",
      "prometheus.yml",
      9090,
      "/api/v1/status/config"),
  SPRING("testing/e2e/servers/spring.yaml", "spring:1", "application.yaml", 8080, "/");

  private final String manifest;
  private final String image;
  final String configFile;
  final int port;

  /** The page that shows the release in the loaded configuration. */
  final String page;

  Server(String manifest, String image, String configFile, int port, String page) {
    this.manifest = manifest;
    this.image = image;
    this.configFile = configFile;
    this.port = port;
    this.page = page;
  }

  String manifest() {
    return Repository.read(Repository.path(manifest));
  }

  /** Counts the reloads in the server's log, including those that failed. */
  int reloadsIn(String log) {
    return switch (this) {
      case NGINX -> count(log, "(SIGHUP) received");
      case HAPROXY -> count(log, "Reloading HAProxy");
      // These servers log the same line when they start.
      case ALERTMANAGER, PROMETHEUS -> count(log, "Loading configuration file") - 1;
      case SPRING -> count(log, "The configuration was refreshed.");
    };
  }

  private static int count(String log, String text) {
    return (int) log.lines().filter(line -> line.contains(text)).count();
  }

  /** Pushes Debian's build, or our application, under the name that the manifest uses. */
  void pushImage(Cluster cluster) {
    var tag = cluster.registry() + "/" + image;
    var layer = FetchedBinary.SERVERS.orSkip().resolve(this + ".tar.gz");
    var entrypoint = this == SPRING ? "/java/bin/java" : "/bin/" + this;
    var crane = new Program(FetchedBinary.CRANE.orSkip(), cluster.kubeconfig());
    crane.run(List.of("append", "--new_layer=" + layer, "--new_tag=" + tag));
    crane.run(
        List.of(
            "mutate",
            tag,
            "--set-platform=linux/" + Images.ARCHITECTURE,
            "--workdir=/",
            "--env=PATH=/bin",
            "--entrypoint=" + entrypoint));
  }

  /** The name of the ConfigMap, the Deployment and the SerfHandler. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
