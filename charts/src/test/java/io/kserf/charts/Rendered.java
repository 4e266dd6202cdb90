package io.kserf.charts;

import com.marcnuri.helm.Helm;
import io.kserf.binaries.Repository;
import java.nio.file.Path;
import java.util.Map;

/** Renders the chart like {@code helm template}, for a release named kserf. */
final class Rendered {
  static final Path CHART = Repository.path("charts/kserf");

  private Rendered() {}

  static ManifestObjects with(Map<String, Object> values) {
    return in("kserf-system", values);
  }

  static ManifestObjects in(String namespace, Map<String, Object> values) {
    var template =
        new Helm(CHART)
            .template()
            .withName("kserf")
            .withNamespace(namespace)
            .withKubeVersion("1.35.0");
    values.forEach(template::set);
    return ManifestObjects.parse(template.call());
  }
}
