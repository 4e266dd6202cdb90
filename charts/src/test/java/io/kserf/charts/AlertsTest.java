package io.kserf.charts;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kserf.binaries.FetchedBinary;
import io.kserf.binaries.ProcessResult;
import io.kserf.binaries.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Evaluates the chart's alert rules with Prometheus's promtool. */
class AlertsTest {
  private static final Path CASES = Repository.path("charts/src/test/resources/alerts.yaml");

  private final JsonNode rules =
      Rendered.with(Map.of("monitoring.enabled", true))
          .get("PrometheusRule kserf-system/kserf")
          .path("spec");

  @Test
  @Tag("full")
  void alertsFireWhenTheyShouldAndNotBefore(@TempDir Path folder) throws Exception {
    var promtool = FetchedBinary.PROMETHEUS.orSkip().resolveSibling("promtool").toString();
    Files.writeString(folder.resolve("rules.yaml"), rules.toString());
    Files.copy(CASES, folder.resolve("cases.yaml"));

    var command =
        new ProcessBuilder(promtool, "test", "rules", "cases.yaml").directory(folder.toFile());
    ProcessResult.run(command).orFail();
  }

  @Test
  void eachAlertIsTestedAndExplained() throws IOException {
    var alerts =
        StreamSupport.stream(rules.at("/groups/0/rules").spliterator(), false)
            .map(rule -> rule.path("alert").asText())
            .toList();

    assertThat(alerts).isNotEmpty();
    assertThat(Files.readString(CASES)).contains(alerts);
    assertThat(Files.readString(Repository.path("docs/reference/metrics.md"))).contains(alerts);
  }

  /** Other tests compare that page with the metrics that agents and operators serve. */
  @Test
  void theirMetricsAreThoseOfTheGuide() throws IOException {
    var metrics =
        Pattern.compile("serf_[a-z_]+")
            .matcher(rules.findValuesAsText("expr").toString())
            .results()
            .map(found -> found.group().replaceFirst("_count$", ""))
            .toList();

    assertThat(metrics).isNotEmpty();
    assertThat(Files.readString(Repository.path("docs/reference/metrics.md"))).contains(metrics);
  }
}
