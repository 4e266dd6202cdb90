package io.kserf.charts;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.marcnuri.helm.Helm;
import io.kserf.binaries.Repository;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Checks the objects that the chart renders from its values. */
class ChartTest {
  private static final String OPERATOR = "Deployment kserf-system/kserf-operator";

  @Test
  void helmHasNothingToSayAgainstIt() {
    var result = new Helm(Rendered.CHART).lint().strict().call();

    assertThat(result.isFailed()).as(String.join("\n", result.getMessages())).isFalse();
  }

  @Test
  void itInstallsTheVersionThatTheBuildMakes() {
    var version =
        Repository.read(Repository.path("pom.xml")).replaceAll("(?s).*<revision>(.*?)<.*", "$1");

    assertThat(Repository.read(Rendered.CHART.resolve("Chart.yaml")))
        .contains("\nversion: " + version + "\n", "\nappVersion: " + version + "\n");
  }

  @Test
  void customResourceDefinitionsStayWhenTheReleaseGoes() {
    var crds =
        Rendered.with(Map.of()).byName().values().stream()
            .filter(object -> "CustomResourceDefinition".equals(object.path("kind").asText()))
            .toList();

    assertThat(crds)
        .hasSize(9)
        .allSatisfy(
            crd ->
                assertThat(crd.at("/metadata/annotations/helm.sh~1resource-policy").asText())
                    .isEqualTo("keep"));
  }

  @Test
  void labelsAndPlacementOfTheOperatorCanBeSet() {
    var pod =
        Rendered.with(
                Map.of(
                    "operator.podLabels.team", "platform",
                    "operator.affinity.nodeAffinity.x", "y",
                    "operator.topologySpreadConstraints[0].topologyKey", "zone"))
            .get(OPERATOR)
            .at("/spec/template");

    assertThat(pod.at("/metadata/labels/team").asText()).isEqualTo("platform");
    assertThat(pod.at("/spec/affinity/nodeAffinity/x").asText()).isEqualTo("y");
    assertThat(pod.at("/spec/affinity").has("podAntiAffinity")).isFalse();
    assertThat(pod.at("/spec/topologySpreadConstraints/0/topologyKey").asText()).isEqualTo("zone");
  }

  @Test
  void aUsersHostnameConstraintReplacesTheDefault() {
    var key = "operator.topologySpreadConstraints[0].topologyKey";
    var path = "/spec/template/spec/topologySpreadConstraints";

    assertThat(Rendered.with(Map.of(key, "zone")).get(OPERATOR).at(path)).hasSize(2);
    assertThat(Rendered.with(Map.of(key, "kubernetes.io/hostname")).get(OPERATOR).at(path))
        .hasSize(1);
  }

  @Test
  void theNetworkPolicyIsOptionalAndAllowsTheOperatorsPorts() {
    assertThat(Rendered.with(Map.of()).names()).noneMatch(name -> name.startsWith("NetworkPolicy"));

    var policy =
        Rendered.with(
                Map.of(
                    "networkPolicy.enabled",
                    true,
                    "networkPolicy.extraEgress[0].ports[0].port",
                    623))
            .get("NetworkPolicy kserf-system/kserf-operator");

    assertThat(policy.at("/spec/egress").findValuesAsText("port"))
        .containsExactly("53", "53", "443", "6443", "7373", "9748", "9749", "623");
    assertThat(policy.at("/spec/ingress").findValuesAsText("port")).containsExactly("8080");
  }

  @Test
  void anotherReleaseLeavesThemToTheFirst() {
    assertThat(Rendered.with(Map.of("crds.install", false)).names())
        .isNotEmpty()
        .noneMatch(name -> name.startsWith("CustomResourceDefinition"));
  }

  @Test
  void releasesOfTwoNamespacesHaveNoObjectInCommon() {
    var one = Rendered.in("team-a", values("team-a")).names();
    var other = Rendered.in("team-b", values("team-b")).names();

    assertThat(one).doesNotContainAnyElementsOf(other);
  }

  private static Map<String, Object> values(String namespace) {
    return Map.of("crds.install", false, "healing.enabled", true, "watchNamespaces[0]", namespace);
  }

  @Test
  void bindingsLeadFromTheReleasesAccountToRolesThatAreThere() {
    var objects = Rendered.in("team-a", values("team-b"));

    for (var entry : objects.byName().entrySet()) {
      var binding = entry.getValue();
      if (entry.getKey().contains("RoleBinding ")) {
        var role = binding.path("roleRef");
        assertThat(objects.names())
            .contains(
                "%s %s/%s"
                    .formatted(
                        role.path("kind").asText(),
                        binding.at("/metadata/namespace").asText(),
                        role.path("name").asText()));
        assertThat(binding.at("/subjects/0/namespace").asText()).isEqualTo("team-a");
      }
    }
    assertThat(objects.names())
        .contains("ServiceAccount team-a/kserf-operator", "Role team-b/kserf-operator-clusters");
  }

  @Test
  void namespacesToWatchAreTheOnlyOnesWithRights() {
    var objects =
        Rendered.with(Map.of("watchNamespaces[0]", "team-a", "watchNamespaces[1]", "team-b"));

    assertThat(objects.names())
        .contains("Role team-a/kserf-operator-clusters", "Role team-b/kserf-operator-clusters")
        .doesNotContain("ClusterRole /kserf-operator", "ClusterRoleBinding /kserf-operator");
    assertThat(variable(objects, "KSERF_WATCH_NAMESPACES")).isEqualTo("team-a,team-b");
  }

  @Test
  void healingHasNoRightsUnlessItIsEnabled() {
    assertThat(Rendered.with(Map.of()).names()).noneMatch(name -> name.endsWith("/kserf-healing"));
    assertThat(Rendered.with(Map.of("healing.enabled", true)).names())
        .contains("ClusterRole /kserf-healing", "ClusterRoleBinding /kserf-healing");
  }

  @Test
  void imagesAreThoseOfTheValues() {
    var objects =
        Rendered.with(
            Map.of(
                "operator.image.repository",
                "mirror.example:5000/kserf-operator",
                "operator.image.tag",
                "1.2.3@sha256:" + "0f".repeat(32),
                "agent.image",
                "mirror.example:5000/kserf:1.2.3"));

    assertThat(container(objects).path("image").asText())
        .isEqualTo("mirror.example:5000/kserf-operator:1.2.3@sha256:" + "0f".repeat(32));
    assertThat(variable(objects, "KSERF_AGENT_IMAGE")).isEqualTo("mirror.example:5000/kserf:1.2.3");
  }

  @Test
  void aSingleOperatorMayBeDrained() {
    assertThat(Rendered.with(Map.of("operator.replicas", 1)).names())
        .noneMatch(name -> name.startsWith("PodDisruptionBudget"));
  }

  @Test
  void namesLabelsAndAnnotationsCanBeSet() {
    var objects =
        Rendered.with(
            Map.of(
                "fullnameOverride", "platform-serf",
                "serviceAccount.annotations.a", "b",
                "commonLabels.team", "platform",
                "commonAnnotations.owner", "me",
                "operator.annotations.reload", "yes"));

    var operator = objects.get("Deployment kserf-system/platform-serf");
    assertThat(operator.at("/metadata/annotations").toString())
        .isEqualTo("{\"owner\":\"me\",\"reload\":\"yes\"}");
    assertThat(operator.at("/spec/template/metadata/labels/team").asText()).isEqualTo("platform");
    assertThat(objects.get("ServiceAccount kserf-system/platform-serf").at("/metadata/annotations"))
        .hasSize(2);
    assertThat(objects.get("ClusterRoleBinding /kserf-operator").at("/subjects/0/name").asText())
        .isEqualTo("platform-serf");
    assertThat(objects.get("ValidatingAdmissionPolicy /kserf-operator-writes").toString())
        .contains("system:serviceaccount:kserf-system:platform-serf");
    assertThat(objects.byName().values())
        .filteredOn(object -> !"CustomResourceDefinition".equals(object.path("kind").asText()))
        .allSatisfy(
            object -> {
              assertThat(object.at("/metadata/labels/team").asText()).isEqualTo("platform");
              assertThat(object.at("/metadata/annotations/owner").asText()).isEqualTo("me");
            });
  }

  @Test
  void anAccountWithItsRightsMayComeFromElsewhere() {
    var objects =
        Rendered.with(
            Map.of(
                "serviceAccount.create", false, "serviceAccount.name", "x", "rbac.create", false));

    assertThat(objects.get(OPERATOR).at("/spec/template/spec/serviceAccountName").asText())
        .isEqualTo("x");
    assertThat(objects.names())
        .filteredOn(name -> !name.matches("(CustomResourceDefinition|Job) .*"))
        .containsExactly(OPERATOR, "PodDisruptionBudget kserf-system/kserf-operator");
  }

  @Test
  void variablesAndFilesCanComeFromSecrets() {
    var objects =
        Rendered.with(
            Map.of(
                "operator.env.PROXY.valueFrom.secretKeyRef.name", "proxy",
                "operator.volumes[0].name", "ca",
                "operator.volumes[0].secret.secretName", "ca",
                "operator.volumeMounts[0].name", "ca",
                "operator.volumeMounts[0].mountPath", "/ca"));

    assertThat(container(objects).at("/env").toString())
        .contains("{\"name\":\"PROXY\",\"valueFrom\":{\"secretKeyRef\":{\"name\":\"proxy\"}}}");
    assertThat(container(objects).at("/volumeMounts/1/mountPath").asText()).isEqualTo("/ca");
    assertThat(objects.get(OPERATOR).at("/spec/template/spec/volumes/1/secret/secretName").asText())
        .isEqualTo("ca");
  }

  @Test
  void artifactHubShowsDefinitionsOfTheChartAndSamplesOfTheRepository() {
    var chart = ValuesTable.parse(Repository.read(Rendered.CHART.resolve("Chart.yaml")));
    var annotations = chart.path("annotations");

    assertThat(ValuesTable.parse(annotations.path("artifacthub.io/crds").asText()))
        .hasSize(6)
        .extracting(crd -> "CustomResourceDefinition /" + crd.path("name").asText())
        .isSubsetOf(Rendered.with(Map.of()).names());
    assertThat(ValuesTable.parse(annotations.path("artifacthub.io/crdsExamples").asText()))
        .hasSize(6)
        .allSatisfy(
            example -> {
              var file = example.path("kind").asText().toLowerCase(Locale.ROOT) + ".yaml";
              var sample = Repository.read(Repository.path("deploy/samples").resolve(file));
              assertThat(example).isEqualTo(ValuesTable.parse(sample));
            });
  }

  private static JsonNode container(ManifestObjects objects) {
    return objects.get(OPERATOR).at("/spec/template/spec/containers/0");
  }

  private static String variable(ManifestObjects objects, String name) {
    for (var variable : container(objects).path("env")) {
      if (name.equals(variable.path("name").asText())) {
        return variable.path("value").asText();
      }
    }
    throw new AssertionError("the operator has no variable " + name);
  }
}
