package io.kserf.charts;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kserf.binaries.FetchedBinary;
import io.kserf.binaries.Repository;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Test;

/**
 * Helm and kustomize install the same. Where this fails after a change below deploy, charts/kserf
 * needs it too, in templates/operator.yaml. Roles and definitions are generated for both.
 */
class KustomizeAgreementTest {
  /** Helm makes it with --create-namespace, so the chart does not have it. */
  private static final String NAMESPACE = "Namespace /kserf-system";

  @Test
  void theChartByDefaultIsDeployBase() throws Exception {
    assertSame(Rendered.with(Map.of()), kustomize("deploy/base"));
  }

  @Test
  void theChartForOneNamespaceIsDeployNamespaced() throws Exception {
    assertSame(
        Rendered.with(Map.of("watchNamespaces[0]", "kserf-system")),
        kustomize("deploy/namespaced"));
  }

  @Test
  void healingAddsWhatDeployHealingHolds() throws Exception {
    var chart = Rendered.with(Map.of("healing.enabled", true));
    chart.names().removeAll(Rendered.with(Map.of()).names());

    assertSame(chart, kustomize("deploy/healing"));
  }

  private static void assertSame(ManifestObjects chart, ManifestObjects kustomization) {
    kustomization.names().remove(NAMESPACE);
    assertThat(chart.names()).isEqualTo(kustomization.names());
    for (var name : chart.names()) {
      assertThat(comparable(chart.get(name)).toPrettyString())
          .as(name)
          .isEqualTo(comparable(kustomization.get(name)).toPrettyString());
    }
  }

  private static ManifestObjects kustomize(String folder) throws IOException, InterruptedException {
    var kubectl = FetchedBinary.KUBERNETES.orSkip().resolve("kubectl").toString();
    var process =
        new ProcessBuilder(kubectl, "kustomize", Repository.path(folder).toString())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    var text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).isZero();
    return ManifestObjects.parse(text);
  }

  /** Without what Helm says of itself, and with fields and variables in one order. */
  private static JsonNode comparable(JsonNode object) {
    var copy = object.<ObjectNode>deepCopy();
    var metadata = (ObjectNode) copy.path("metadata");
    if (metadata.path("labels") instanceof ObjectNode labels) {
      labels.retain("app.kubernetes.io/name", "app.kubernetes.io/part-of");
    }
    if (metadata.path("annotations") instanceof ObjectNode annotations) {
      annotations.remove("helm.sh/resource-policy");
      if (annotations.isEmpty()) {
        metadata.remove("annotations");
      }
    }
    if (copy.at("/spec/template/spec/containers/0/env") instanceof ArrayNode variables) {
      var sorted =
          StreamSupport.stream(variables.spliterator(), false)
              .sorted(Comparator.comparing(variable -> variable.path("name").asText()))
              .toList();
      variables.removeAll().addAll(sorted);
    }
    return sorted(copy);
  }

  private static JsonNode sorted(JsonNode node) {
    if (node instanceof ObjectNode object) {
      var names = new TreeSet<String>();
      object.fieldNames().forEachRemaining(names::add);
      var result = object.objectNode();
      names.forEach(name -> result.set(name, sorted(object.get(name))));
      return result;
    }
    if (node instanceof ArrayNode array) {
      var result = array.arrayNode();
      array.forEach(item -> result.add(sorted(item)));
      return result;
    }
    // 1.0 is 1.
    return node.isNumber() && node.canConvertToLong() ? LongNode.valueOf(node.asLong()) : node;
  }
}
