package io.kserf.charts;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.kserf.binaries.GoProgram;
import io.kserf.binaries.ProcessResult;
import io.kserf.binaries.Repository;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the Grafana dashboards. PlaygroundIT checks that their queries return data. */
class DashboardsTest {
  private static final Path FOLDER = Rendered.CHART.resolve("files/dashboards");

  @Test
  @Tag("full")
  void grafanasOwnLibraryFindsNoMistake() throws Exception {
    var command =
        new ProcessBuilder(
                GoProgram.buildOrSkip("charts").toString(), "clusters.json", "healing.json")
            .directory(FOLDER.toFile());

    assertThat(ProcessResult.run(command).orFail()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"clusters", "healing"})
  void theChartInstallsItWhereGrafanasSidecarFindsIt(String name) {
    var configMap =
        Rendered.with(Map.of("monitoring.enabled", true))
            .get("ConfigMap kserf-system/kserf-dashboard-" + name);

    assertThat(configMap.at("/metadata/labels/grafana_dashboard").asText()).isEqualTo("1");
    assertThat(configMap.path("data").path("kserf-" + name + ".json").asText())
        .isEqualTo(Repository.read(FOLDER.resolve(name + ".json")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"clusters", "healing"})
  void eachPanelIsExplainedAndFollowsTheVariables(String name) throws Exception {
    var panels =
        new ObjectMapper().readTree(Repository.read(FOLDER.resolve(name + ".json"))).path("panels");

    assertThat(panels)
        .isNotEmpty()
        .allSatisfy(
            panel -> {
              assertThat(panel.path("title").asText()).isNotBlank();
              assertThat(panel.path("description").asText()).endsWith(".");
              assertThat(panel.at("/fieldConfig/defaults/unit").asText()).isNotBlank();
              assertThat(panel.at("/datasource/uid").asText()).isEqualTo("${datasource}");
              assertThat(panel.path("targets"))
                  .isNotEmpty()
                  .extracting(target -> target.path("expr").asText())
                  .allSatisfy(DashboardsTest::assertFollowsTheVariables);
            });
  }

  private static void assertFollowsTheVariables(String query) {
    assertThat(query.replaceAll("serf_\\w+\\{[^}]*namespace=~\"\\$namespace\"[^}]*}", ""))
        .as("metrics of all namespaces")
        .doesNotContain("serf_");
    assertThat(query.replace("[$__rate_interval]", "").replace("[$__range]", ""))
        .as("a fixed time range")
        .doesNotContain("[");
  }
}
