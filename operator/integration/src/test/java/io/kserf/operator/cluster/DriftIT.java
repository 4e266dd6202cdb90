package io.kserf.operator.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import io.kserf.binaries.Repository;
import io.kserf.operator.fixtures.ClusterFixture;
import io.kserf.operator.fixtures.OperatorFixture;
import io.kserf.operator.fixtures.OwnOperator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Manifests that are applied again change nothing. Otherwise Argo CD, Flux and Terraform would
 * report a difference for ever.
 */
@OwnOperator
@Tag("full")
class DriftIT {

  @RegisterExtension final OperatorFixture operatorFixture = new OperatorFixture();

  private ClusterFixture fixture;

  @BeforeEach
  void enter() {
    fixture = operatorFixture.clusterFixture();
  }

  @Test
  void theDefinitionsAreStoredAsTheyAreWritten() throws IOException {
    var yaml = new ObjectMapper(new YAMLFactory());
    try (var files = Files.newDirectoryStream(Repository.path("crds/manifests"), "serf*.yaml")) {
      for (var file : files) {
        JsonNode stored = yaml.readTree(kubectl("get", "-f", file.toString(), "-o", "yaml"));

        assertThat(stored.path("spec")).isEqualTo(yaml.readTree(file.toFile()).path("spec"));
      }
    }
  }

  @Test
  void theOperatorsManifestsChangeNothingTheSecondTime() {
    assertUnchanged("-k", Repository.path("deploy/base").toString());
  }

  @Test
  void samplesChangeNothingTheSecondTimeAlsoAfterTheOperatorHasSeenThem(@TempDir Path folder)
      throws IOException {
    // This API server cannot delete the namespaces that some samples create.
    try (var samples =
        Files.newDirectoryStream(
            Repository.path("deploy/samples"),
            file -> !Files.readString(file).contains("kind: Namespace"))) {
      for (var sample : samples) {
        Files.writeString(
            folder.resolve(sample.getFileName()),
            Files.readString(sample)
                .replaceAll("namespace: (kserf-system|shop)", "namespace: " + fixture.namespace));
      }
    }
    kubectl("apply", "-f", folder.toString());
    try {
      await()
          .until(
              () ->
                  !kubectl(
                          "get",
                          "-f",
                          folder.toString(),
                          "-o",
                          "jsonpath={.items[*].status.observedGeneration}")
                      .contains("-1"));

      assertUnchanged("-f", folder.toString());
    } finally {
      kubectl("delete", "-f", folder.toString());
    }
  }

  /**
   * Checks client-side and server-side apply.
   *
   * @param option the kubectl option that selects the manifests, which were applied before
   */
  private void assertUnchanged(String option, String folder) {
    assertThat(kubectl("apply", option, folder).lines())
        .isNotEmpty()
        // kubectl always sends the selector of a budget again.
        .filteredOn(line -> !line.startsWith("poddisruptionbudget."))
        .allMatch(line -> line.endsWith(" unchanged"));

    kubectl("apply", "--server-side", option, folder);
    var versions = versions(option, folder);
    kubectl("apply", "--server-side", option, folder);
    assertThat(versions(option, folder)).isEqualTo(versions).contains("kubectl");
  }

  /** The fields that an apply can change, without the status. */
  private String versions(String option, String folder) {
    return kubectl(
        "get",
        option,
        folder,
        "--show-managed-fields",
        "-o",
        "jsonpath={range .items[*]}{.metadata.name} {.metadata.generation}"
            + " {.metadata.managedFields[?(@.manager==\"kubectl\")]}{\"\\n\"}{end}");
  }

  private String kubectl(String... args) {
    return fixture.api.kubectl(args);
  }
}
