package io.kserf.playground;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kserf.binaries.FetchedBinary;
import io.kserf.binaries.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** A Prometheus that scrapes a playground's agents and operator every second. */
final class Prometheus implements AutoCloseable {
  private static final HttpClient HTTP = HttpClient.newHttpClient();

  private final URI api;
  private final Process server;

  private Prometheus(URI api, Process server) {
    this.api = api;
    this.server = server;
  }

  /**
   * If Prometheus is not available, skips the calling test; in CI the test fails.
   *
   * @param folder an empty directory for its data
   */
  static Prometheus start(Playground playground, Path folder) {
    var program = FetchedBinary.PROMETHEUS.orSkip().toString();
    // With the labels that the PodMonitors of the operator and the chart bring.
    var config =
        """
        global: {scrape_interval: 1s, scrape_timeout: 1s}
        scrape_configs:
          - job_name: kserf-system/fleet-agent
            metrics_path: /metrics
            static_configs:
              - {targets: ["%1$s:9746", "%2$s:9746", "%3$s:9746"], labels: {namespace: kserf-system}}
          - job_name: kserf-system/kserf-operator
            metrics_path: /metrics
            static_configs:
              - {targets: ["%1$s:9745"], labels: {namespace: kserf-system}}
        """
            .formatted(playground.address(1), playground.address(2), playground.address(3));
    var address = "127.0.0.1:" + FreePorts.free();
    try {
      Files.writeString(folder.resolve("prometheus.yml"), config);
      var server =
          new ProcessBuilder(
                  program,
                  "--config.file=prometheus.yml",
                  "--storage.tsdb.path=data",
                  "--web.listen-address=" + address)
              .directory(folder.toFile())
              .redirectErrorStream(true)
              .redirectOutput(Path.of("target", "prometheus.log").toFile())
              .start();
      return new Prometheus(URI.create("http://" + address + "/api/v1/"), server);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Whether a PromQL expression has a value now, and none that is NaN. */
  boolean hasValue(String expression) {
    var result =
        get("query?query=" + URLEncoder.encode(expression, StandardCharsets.UTF_8)).path("result");
    return !result.isEmpty() && !result.toString().contains("\"NaN\"");
  }

  /** Name, kind and help text of each metric of each target. */
  JsonNode metadata() {
    return get("targets/metadata");
  }

  private JsonNode get(String path) {
    try {
      var request = HttpRequest.newBuilder(api.resolve(path)).timeout(Duration.ofSeconds(30));
      var response = HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
      assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
      return new ObjectMapper().readTree(response.body()).path("data");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  @Override
  public void close() {
    server.destroy();
    server.onExit().join();
  }
}
