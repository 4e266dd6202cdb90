package io.kserf.images;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.kserf.binaries.GoProgram;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the bundle in its image with the validators of the operator framework. */
class OlmBundleIT {
  /** Only the operator creates SerfFences, SerfHealings and SerfMemberSlices. */
  private static final String NO_EXAMPLE =
      "Warning: Value kserf.io/v1alpha1, Kind=%s: provided API should have an example annotation";

  @TempDir Path folder;

  @Test
  void theBundleIsValid() throws Exception {
    var program = GoProgram.buildOrSkip("deploy/images");
    var image = UnpackedImage.of(OlmBundle.TITLE, folder);

    assertThat(ShellCommand.run(program, image.root).lines())
        .containsExactlyInAnyOrder(
            NO_EXAMPLE.formatted("SerfFence"),
            NO_EXAMPLE.formatted("SerfHealing"),
            NO_EXAMPLE.formatted("SerfMemberSlice"));
  }

  /** OLM rejects a bundle that contains kinds outside its allowlist. */
  @Test
  void itHoldsOnlyKindsThatOlmInstalls() throws Exception {
    var image = UnpackedImage.of(OlmBundle.TITLE, folder);

    try (var files = Files.list(image.root.resolve("manifests"))) {
      assertThat(files.map(file -> file.getFileName().toString().replaceFirst("-.*", "")))
          .isSubsetOf(
              "clusterrole",
              "clusterserviceversion",
              "customresourcedefinition",
              "poddisruptionbudget");
    }
  }

  /** OLM writes the namespaces into a pod annotation. */
  @Test
  void theOperatorWatchesTheNamespacesThatOlmNames() throws Exception {
    var image = UnpackedImage.of(OlmBundle.TITLE, folder);

    assertThat(image.root.resolve("manifests/clusterserviceversion-kserf.yaml"))
        .content()
        .containsPattern(
            "KSERF_WATCH_NAMESPACES\"\\s+valueFrom:\\s+fieldRef:\\s+fieldPath: .*olm.targetNamespaces");
  }

  @Test
  void theImageHasTheAnnotationsAsLabels() throws Exception {
    var image = UnpackedImage.of(OlmBundle.TITLE, folder);
    var annotations =
        new YAMLMapper().readTree(image.root.resolve("metadata/annotations.yaml").toFile());

    // The builder may add a label of its own.
    assertThat(image.config.at("/config/Labels").properties())
        .containsAll(annotations.path("annotations").properties());
  }
}
