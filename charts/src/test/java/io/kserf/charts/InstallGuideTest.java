package io.kserf.charts;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.binaries.Repository;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that the commands in docs/get-started/install.md use valid chart values and existing
 * files.
 */
class InstallGuideTest {
  private static final Pattern VALUE = Pattern.compile("--set '?([A-Za-z.]+)=([^ '`]+)");
  private static final Pattern FILE =
      Pattern.compile("\\b(?:charts|deploy)/[a-z0-9/-]+(?:\\.yaml)?");

  @ParameterizedTest
  @MethodSource("linesWithValues")
  void theChartTakesTheValuesOf(String line) {
    var values = new HashMap<String, Object>();
    for (var value : VALUE.matcher(line).results().toList()) {
      var name = value.group(1);
      var text = value.group(2);
      if (text.startsWith("{")) {
        var items = text.substring(1, text.length() - 1).split(",", -1);
        for (int i = 0; i < items.length; i++) {
          values.put(name + "[" + i + "]", items[i]);
        }
      } else {
        values.put(name, text);
      }
    }

    assertThat(Rendered.with(Map.copyOf(values)).names()).isNotEmpty();
  }

  @Test
  void filesThatItNamesAreThere() {
    var files = FILE.matcher(guide()).results().map(file -> file.group()).distinct().toList();

    assertThat(files)
        .contains("charts/kserf", "deploy/base")
        .allSatisfy(file -> assertThat(Repository.path(file)).exists());
  }

  private static List<String> linesWithValues() {
    return guide().replace("\\\n", "").lines().filter(line -> VALUE.matcher(line).find()).toList();
  }

  private static String guide() {
    return Repository.read(Repository.path("docs/get-started/install.md"));
  }
}
