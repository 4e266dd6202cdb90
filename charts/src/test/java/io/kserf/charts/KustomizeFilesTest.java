package io.kserf.charts;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.kserf.binaries.Repository;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The kustomize manifests in deploy are generated from the chart. To regenerate them:
 *
 * <pre>
 * ./mvnw -q -pl charts -am test -Dtest=KustomizeFilesTest -Dsurefire.failIfNoSpecifiedTests=false
 *     -Dkserf.charts.write=true</pre>
 */
class KustomizeFilesTest {
  private static final String HEADER = "# Generated from charts/kserf by KustomizeFilesTest.\n";
  private static final String DEPLOYMENT = "Deployment kserf-system/kserf-operator";
  private static final String HELM_HOOK = "uninstallCheck.enabled";
  private static final String ENVIRONMENT = "/spec/template/spec/containers/0/env";
  private static final List<String> HELM_LABELS =
      List.of(
          "app.kubernetes.io/instance",
          "app.kubernetes.io/managed-by",
          "app.kubernetes.io/version",
          "helm.sh/chart");
  private static final ObjectMapper YAML =
      YAMLMapper.builder()
          .enable(YAMLGenerator.Feature.MINIMIZE_QUOTES)
          .enable(YAMLGenerator.Feature.ALWAYS_QUOTE_NUMBERS_AS_STRINGS)
          .build();

  /** The chart's role files are copied instead of rendered, so that they keep their comments. */
  @ParameterizedTest
  @ValueSource(strings = {"base", "namespaced", "healing", "reload"})
  void theRolesAreCurrent(String name) throws IOException {
    var roles = Repository.read(Rendered.CHART.resolve("files/roles/" + name + ".yaml"));

    assertCurrent(name + "/rbac.yaml", roles);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"serfhealingpolicy.yaml", "failover.yaml", "gray-failures.yaml", "combined.yaml"})
  void theSamplePoliciesAreCurrent(String name) throws IOException {
    assertCurrent(
        "samples/" + name, Repository.read(Rendered.CHART.resolve("files/samples/" + name)));
  }

  @Test
  void theOperatorIsCurrent() throws IOException {
    var objects =
        Rendered.with(Map.of("rbac.create", false, "crds.install", false, HELM_HOOK, false));
    var text = new StringBuilder(HEADER);
    // In reverse order, the ServiceAccount precedes the Deployment that uses it.
    for (JsonNode object : objects.byName().descendingMap().values()) {
      ((ObjectNode) object.at("/metadata/labels")).remove(HELM_LABELS);
      text.append(YAML.writeValueAsString(object));
    }

    assertCurrent("base/operator.yaml", text.toString());
  }

  /** The overlay holds the difference between two renderings of the chart. */
  @Test
  void theNamespacedOverlayIsCurrent() throws IOException {
    var base = Rendered.with(Map.of(HELM_HOOK, false));
    var namespaced = Rendered.with(Map.of("watchNamespaces[0]", "kserf-system", HELM_HOOK, false));
    var text =
        new StringBuilder(HEADER)
            .append(
                """
        # An operator that manages only its own namespace: kubectl apply -k deploy/namespaced
        apiVersion: kustomize.config.k8s.io/v1beta1
        kind: Kustomization
        resources:
          - ../base
          - rbac.yaml
        patches:
        """);
    for (String name : base.names()) {
      if (!namespaced.names().contains(name)) {
        text.append(deletion(base.get(name)));
      } else if (!name.equals(DEPLOYMENT)) {
        assertThat(namespaced.get(name)).as("an object without a patch").isEqualTo(base.get(name));
      }
    }
    var inherited = base.get(DEPLOYMENT).at(ENVIRONMENT).valueStream().toList();
    for (JsonNode variable : namespaced.get(DEPLOYMENT).at(ENVIRONMENT)) {
      if (!inherited.contains(variable)) {
        text.append(addition(variable));
      }
    }

    assertCurrent("namespaced/kustomization.yaml", text.toString());
  }

  private static String deletion(JsonNode object) {
    return """
          - patch: |-
              $patch: delete
              apiVersion: %s
              kind: %s
              metadata: {name: %s}
        """
        .formatted(
            object.path("apiVersion").asText(),
            object.path("kind").asText(),
            object.at("/metadata/name").asText());
  }

  private static String addition(JsonNode variable) {
    return """
          - target: {kind: Deployment, name: kserf-operator}
            patch: |-
              - {op: add, path: %s/0, value: %s}
        """
        .formatted(ENVIRONMENT, variable);
  }

  private static void assertCurrent(String file, String content) throws IOException {
    GeneratedFile.assertCurrent(Repository.path("deploy/" + file), content);
  }
}
